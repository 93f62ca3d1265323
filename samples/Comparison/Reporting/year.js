// Draws the year again when the reader chooses another price, reaction time or length of freezes. "figures" stands before this. Opened from
// the lesson's page, the report also has the reaction times of the class.
const SVG = 'http://www.w3.org/2000/svg';
const LEFT = 56, RIGHT = 706, TOP = 16, BOTTOM = 256, LINES = 4, MOST_PRICE = 3600, MOST_REACTION = 14400;
const $ = id => document.getElementById(id);
const plot = document.querySelector('#year > svg');
const { reactions, freezes } = figures;
let modes, automatic, approval;

function chooseFreezes(index) {
  modes = freezes[index].modes;
  [automatic, approval] = ['automatic', 'approval'].map(key => modes.find(mode => mode.key === key));
}

chooseFreezes(0);

const answers = JSON.parse($('class')?.textContent ?? '[]').sort((one, other) => one - other);
const median = answers[Math.floor((answers.length - 1) / 2)];

const short = value => value >= 10 ? value.toFixed(0) : String(Number(value.toFixed(1)));
const words = seconds => seconds < 60 ? `${short(seconds)} s` : seconds < 3600 ? `${short(seconds / 60)} min` : `${short(seconds / 3600)} h`;
const xOf = reaction => LEFT + (RIGHT - LEFT) * Math.log(Math.max(1, reaction)) / Math.log(MOST_REACTION);

// Both sliders are logarithmic: a second matters at the left, and an hour at the right.
const priceOf = at => at === 0 ? 0 : MOST_PRICE ** (at / 100);
const reactionOf = at => MOST_REACTION ** (at / 100);
const placeOf = (value, most) => value <= 1 ? 0 : Math.round(100 * Math.log(value) / Math.log(most));

function at(values, reaction) {
  const index = reactions.findIndex(value => value >= reaction);
  if (index <= 0) return values[index === 0 ? 0 : values.length - 1];
  const share = (reaction - reactions[index - 1]) / (reactions[index] - reactions[index - 1]);
  return values[index - 1] + share * (values[index] - values[index - 1]);
}

function element(name, attributes, text) {
  const made = document.createElementNS(SVG, name);
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, value);
  if (text !== undefined) made.textContent = text;
  plot.append(made);
}

function roundStep(least) {
  const power = 10 ** Math.floor(Math.log10(least));
  return [1, 2, 2.5, 5, 10].map(factor => factor * power).find(step => step >= least * (1 - 1e-9));
}

const lossAt = (mode, seconds, price) => at(mode.minutes, seconds) + at(mode.mistakes, seconds) * price / 60;

function draw(price, reaction, delay) {
  const loss = (mode, index) => mode.minutes[index] + mode.mistakes[index] * price / 60;
  const step = roundStep(Math.max(1, 2 * loss(automatic, 0)) / LINES), most = step * LINES;
  const yOf = value => BOTTOM - (BOTTOM - TOP) * value / most;
  plot.querySelectorAll('.line, .mark, .marktext, .grid, .level, .answer').forEach(old => old.remove());
  for (let line = 0; line <= LINES; line++) {
    element('line', { class: 'grid', x1: LEFT, x2: RIGHT, y1: yOf(line * step), y2: yOf(line * step) });
    element('text', { class: 'label level', x: LEFT - 6, y: yOf(line * step) + 4, 'text-anchor': 'end' }, Number((line * step).toFixed(3)));
  }
  for (const mode of modes) {
    const inside = reactions.map((value, index) => [xOf(value), yOf(loss(mode, index))]).filter(([, y]) => y >= TOP - 1);
    element('polyline', { class: `line ${mode.key}`, points: inside.map(point => point.map(value => value.toFixed(1)).join(',')).join(' ') });
  }
  const delayed = yOf(lossAt(approval, delay, price));
  if (delayed >= TOP) element('polyline', { class: 'line delay', points: `${LEFT},${delayed} ${RIGHT},${delayed}` });
  for (const answer of answers) element('line', { class: 'answer', x1: xOf(answer), x2: xOf(answer), y1: BOTTOM - 16, y2: BOTTOM });
  if (answers.length) element('text', { class: 'marktext median', x: xOf(median), y: BOTTOM - 20 }, `class median: ${words(median)}`);
  element('line', { class: 'mark', x1: xOf(reaction), x2: xOf(reaction), y1: TOP, y2: BOTTOM });
  const isRight = xOf(reaction) < (LEFT + RIGHT) / 2;
  element('text', { class: 'marktext', x: xOf(reaction) + (isRight ? 5 : -5), y: TOP + 12, 'text-anchor': isRight ? 'start' : 'end' }, `reaction time: ${words(reaction)}`);
}

function verdictOf(price, reaction, delay) {
  const [now, approved, delayed] = [lossAt(automatic, reaction, price), lossAt(approval, reaction, price), lossAt(approval, delay, price)];
  const limited = lossAt(modes.find(mode => mode.key === 'limits'), reaction, price);
  return now <= Math.min(limited, approved, delayed) ? 'Immediate automatic promotion loses least.'
    : limited <= Math.min(approved, delayed) ? 'Automatic within limits loses least.'
    : short(approved) === short(delayed) ? `Waiting pays off, but a delay of ${words(delay)} does as well as an operator.`
    : delayed < approved ? `Automatic promotion after ${words(delay)} loses least.`
    : `Approval loses least, but only by its timing: a delay of ${words(reaction)} would do the same.`;
}

function drawBars(price, reaction, delay) {
  const bars = [...modes.map(mode => [mode.key, mode, reaction]), ['delay', approval, delay]];
  const most = Math.max(1, ...bars.map(([, mode, seconds]) => lossAt(mode, seconds, price)));
  for (const [key, mode, seconds] of bars) {
    const find = selector => document.querySelector(`.policy.${key} ${selector}`);
    const downtime = at(mode.minutes, seconds), loss = lossAt(mode, seconds, price);
    find('.downtime').style.width = `${100 * downtime / most}%`;
    find('.mistakes').style.width = `${100 * (loss - downtime) / most}%`;
    find('.minutes').textContent = short(loss);
  }
}

// A screen reader would otherwise speak the slider's position, which is not its value.
function describeSlider(slider, text) {
  const [number, symbol] = text.split(' ');
  const unit = { s: 'second', min: 'minute', h: 'hour' }[symbol];
  slider.setAttribute('aria-valuetext', unit ? `${number} ${unit}${number === '1' ? '' : 's'}` : text);
}

// There is no verdict until the reader has chosen a cost.
function show({ price, reaction, delay }, hasVerdict = true) {
  for (const [name, value] of Object.entries({ price, reaction, delay })) {
    describeSlider($(name), words(value));
    for (const output of document.querySelectorAll(`.${name}-words`)) output.textContent = words(value);
  }
  if ($('freeze')) describeSlider($('freeze'), $('freeze-words').textContent);
  const verdict = verdictOf(price, reaction, delay);
  if (hasVerdict && $('pays').textContent !== verdict) $('pays').textContent = verdict;
  drawBars(price, reaction, delay);
  draw(price, reaction, delay);
}

if (plot && automatic && approval) {
  const chosen = { price: 0, reaction: figures.reaction, delay: figures.delay };
  for (const [name, valueOf, most] of [['price', priceOf, MOST_PRICE], ['reaction', reactionOf, MOST_REACTION], ['delay', reactionOf, MOST_REACTION]]) {
    $(name).value = placeOf(chosen[name], most);
    $(name).addEventListener('input', event => show(Object.assign(chosen, { [name]: valueOf(Number(event.target.value)) })));
  }
  $('freeze')?.addEventListener('input', event => {
    chooseFreezes(Number(event.target.value));
    $('freeze-words').textContent = freezes[event.target.value].words;
    show(chosen);
  });
  show(chosen, false);
}
