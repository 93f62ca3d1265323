// Selects, starts and ends experiments.
import { clearPredictions, readPredictions } from './lanes.js';
import { faults, select } from './lesson.js';
import { hint, openView } from './views.js';
import { $, make, post, say } from './words.js';

let shown = null;

async function run() {
  const predictions = readPredictions();
  if (!predictions) return;
  const { error } = await post(`faults/${shown.key}`, { seconds: shown.seconds, predictions });
  hint(error ?? '');
  if (!error) clearPredictions();
}

async function startOver() {
  if (!confirm('Start over? This deletes all results, predictions and votes.')) return;
  const { status, error } = await post('start-over', {});
  hint(status === 409 ? 'Wait until the experiment has finished.' : error ?? 'The results, the report and the promotion limit were reset.');
  if (error) return;
  clearPredictions();
  openView('experiment');
}

function buttonOf(text, key, title) {
  const button = Object.assign(make('button', text), { type: 'button', value: key, title });
  button.addEventListener('click', () => select(key));
  return button;
}

export function loadControls() {
  for (const { key, title, label, variant, isInLesson } of faults) {
    if (!isInLesson) $('more').add(new Option(title, key));
    else if ($('faults').lastChild?.textContent !== label) $('faults').append(buttonOf(label, key, title));
    if (variant) $('variants').append(buttonOf(variant, key, title));
  }
  $('more').addEventListener('change', () => {
    if ($('more').value) select($('more').value);
  });
  $('run').addEventListener('click', event => {
    // The second click of a double click would end the fault that the first one started.
    if (event.detail > 1) return;
    if ($('run').getAttribute('aria-pressed') === 'true') post('end-fault', {});
    else run();
  });
  for (const button of $('seconds').children) button.addEventListener('click', () => select(shown.key, Number(button.value)));
  $('over').addEventListener('click', startOver);
}

export function showControls({ playing, waitsFor, obstacle, question }, { fault, result }) {
  shown = question;
  const isPlaying = playing !== null, isLocked = isPlaying || waitsFor !== null;
  for (const button of $('seconds').children) button.setAttribute('aria-current', Number(button.value) === question.seconds);
  for (const button of $('faults').children) button.setAttribute('aria-current', button.textContent === fault.label);
  for (const button of $('variants').children) button.setAttribute('aria-current', button.value === fault.key);
  $('more').setAttribute('aria-current', !fault.isInLesson);

  // The arrow keys continue from the selected option, so the list shows its name again only after it has lost the focus.
  if ($('more').value && document.activeElement !== $('more')) $('more').value = '';
  for (const control of [...$('faults').children, ...$('variants').children, $('more'), $('over'), ...$('seconds').children]) control.disabled = isLocked;
  $('seconds').hidden = !fault.hasChoice;
  $('variants').hidden = !fault.variant;
  $('run').disabled = !isPlaying && (isLocked || obstacle !== null);
  $('run').setAttribute('aria-pressed', isPlaying);
  say($('run'), isPlaying ? 'End fault' : result ? 'Run again' : 'Run');
}
