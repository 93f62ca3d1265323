// One lane per cluster: its state, its plot, and the prediction or result of the current experiment.
import { markTicking } from './accessibility.js';
import { draw, drawAxis, element, scaleOf } from './plot.js';
import { figureOf, notesOf } from './results.js';
import { $, group, guessNames, make, replace, say, seconds } from './words.js';

const LIVE_SECONDS = 30, HISTORY_SECONDS = 90;
const lanes = new Map();
const inputs = () => [...lanes].map(([mode, lane]) => [mode, lane.querySelector('input')]).filter(([, input]) => input.offsetParent);

/** Returns the predictions by mode, or null if one is invalid. */
export function readPredictions() {
  if (inputs().some(([, input]) => !input.reportValidity())) return null;
  return Object.fromEntries(inputs().filter(([, input]) => input.value !== '').map(([mode, input]) => [mode, input.valueAsNumber]));
}

export function clearPredictions() {
  for (const lane of lanes.values()) lane.querySelector('input').value = '';
}

function laneOf({ mode, title, says }) {
  if (!lanes.has(mode)) {
    const lane = $('lane').content.firstElementChild.cloneNode(true);
    lane.classList.add(mode);
    Object.assign(lane.querySelector('.title'), { textContent: title, title: says });
    lane.querySelector('.plot').dataset.mode = mode;
    lane.querySelector('input').setAttribute('aria-label', `${title}: predicted time without a leader, in seconds`);
    $('answers').before(lane);
    lanes.set(mode, lane);
  }
  return lanes.get(mode);
}

function showState(lane, { leader, term, isCovered, members }) {
  const status = lane.querySelector('.leader');
  say(status, isCovered ? '' : leader ? `${leader} leads` : term ? 'No leader' : 'Starting …');
  status.classList.toggle('nobody', !leader);
  lane.classList.toggle('covered', isCovered);
  replace(lane.querySelector('.members'), members.map(({ name, state, leads, coordinates }) => state !== 'running'
    ? make('span', `${name} ${state}`, 'hurt')
    : make('span', coordinates ? `${name} coordinator` : name, leads ? 'leads' : '')));
}

/** Shows how many phones have made each prediction. */
function guessesOf(counts) {
  const most = Math.max(1, ...counts);
  return [make('p', 'Predicted time without a leader'), ...counts.flatMap((count, index) => {
    const bar = element('svg', { 'aria-hidden': 'true' });
    bar.append(element('rect', { width: `${100 * count / most}%`, height: '100%', rx: 3 }));
    return [make('span', guessNames[index]), bar, make('b', count)];
  })];
}

/** Shows the phones' answers to a yes-or-no question as two bars. */
function answersOf({ yes, no }) {
  return [make('p', 'The class predicts'), ...[['Yes', yes], ['No', no]].map(([name, count]) => {
    const share = 100 * count / Math.max(1, yes, no), bar = element('svg', { 'aria-hidden': 'true' });
    bar.append(element('rect', { y: `${100 - share}%`, width: '100%', height: `${share}%`, rx: 6 }));
    return group('div', '', make('b', count), bar, make('span', name));
  })];
}

function showCountdown(part, { member, seconds: left, duration }) {
  say(part.querySelector('.figure'), `${left.toFixed(1)} s`);
  say(part.querySelector('.caption'), `left on ${member}’s\u00a0lease`);
  Object.assign(part.querySelector('progress'), { max: duration, value: left });
}

/** Shows one of four things: the teacher's prediction, those of the phones, the expiring lease, or the result. */
function showResult(lane, column, { result }, { question, phones }) {
  const counts = question.guesses[column.mode];
  const shown = result ? column.countdown ? 'countdown' : 'result' : phones?.present || counts.some(Boolean) ? 'guesses' : 'predict';
  for (const part of lane.querySelector('.outcome').children) part.hidden = part.className !== shown;
  markTicking(lane.querySelector('.outcome'), !!result && !result.conclusion);
  if (shown === 'guesses') replace(lane.querySelector('.guesses'), guessesOf(counts));
  if (shown === 'countdown') showCountdown(lane.querySelector('.countdown'), column.countdown);
  const figures = result?.modes.find(({ mode }) => mode === column.mode);
  if (!figures) return;
  const isWaiting = result.isSecret && column.vacantSeconds > 0;
  replace(lane.querySelector('.result'), isWaiting
    ? [make('p', seconds(column.vacantSeconds), 'figure'), make('p', 'since detection', 'caption'), notesOf(figures, result)]
    : [figureOf(figures, result), make('p', 'without a\u00a0leader', 'caption'), notesOf(figures, result)]);
}

/** Returns the time axis in seconds: relative to the start of the fault for an experiment, and otherwise relative to now. */
function axisOf({ window, faults }, result) {
  if (result && window && !$('history').checked)
    return { from: window.from, to: window.to, end: window.elapsed, faults: [[0, window.faultUntil]], isLive: false };
  const from = $('history').checked ? -HISTORY_SECONDS : -LIVE_SECONDS;
  return { from, to: 0, end: 0, faults: faults.map(([began, ended]) => [-began, -ended]), isLive: true };
}

export function showLanes(snapshot, focus) {
  const { fault, result } = focus;
  for (const column of snapshot.columns) {
    showState(laneOf(column), column);
    showResult(laneOf(column), column, focus, snapshot);
  }
  const asksYesOrNo = !result && fault.isYesOrNo;
  $('lanes').classList.toggle('asking', asksYesOrNo);
  $('answers').hidden = !asksYesOrNo || !snapshot.phones?.present;
  replace($('answers'), answersOf(snapshot.question));

  // The plots are drawn last, because their size depends on the text around them.
  const axis = axisOf(snapshot, result);
  const timelines = snapshot.columns.map(column => axis.isLive ? column.live : column.experiment);
  const max = scaleOf(timelines, axis);
  snapshot.columns.forEach((column, index) => draw(laneOf(column).querySelector('.plot'), timelines[index], axis, max, fault.isAboutRaft));
  drawAxis($('axis'), axis);
}
