// Selects, starts and ends experiments.
import { clearPredictions, readPredictions } from './lanes.js';
import { faults, select } from './lesson.js';
import { hint, openView } from './views.js';
import { $, make, post, say } from './words.js';

let shown = null, hasResult = false;

// The state of the fence that was clicked, until the server confirms it.
let pendingFence = null;

async function run() {
  const predictions = readPredictions();
  if (!predictions) return;
  const seconds = shown.hasChoice ? Number(document.querySelector('#seconds :checked').value) : shown.seconds;
  const { error } = await post(`faults/${shown.key}`, { seconds, predictions });
  hint(error ?? '');
  if (!error) clearPredictions();
}

async function switchFence() {
  const isOn = pendingFence = $('fence').checked;
  const { error } = await post('fence', { isOn });
  if (error) pendingFence = null;
  hint(error ?? (isOn ? 'The fence is on again.' : 'Freeze the leader to see a task done twice.'));
}

async function startOver() {
  const { status, error } = await post('start-over', {});
  hint(status === 409 ? 'Wait until the experiment has finished.' : error ?? 'The results, the counters and the promotion limit were reset.');
  if (!error) openView('experiment');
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
    $('more').value = '';
  });
  $('run').addEventListener('click', event => {
    // The second click of a double click would end the fault that the first one started.
    if (event.detail > 1) return;
    if ($('run').getAttribute('aria-pressed') === 'true') post('end-fault', {});
    else run();
  });
  $('seconds').addEventListener('change', () => { if (!hasResult) select(shown.key); });
  $('fence').addEventListener('input', switchFence);
  $('over').addEventListener('click', startOver);
}

export function showControls({ playing, waitsFor, undecided, hasFence }, { fault, result }) {
  shown = fault;
  hasResult = !!result;
  const isPlaying = playing !== null, isLocked = isPlaying || waitsFor !== null;
  if (hasFence === pendingFence) pendingFence = null;
  $('fence').checked = pendingFence ?? hasFence;
  $('fence').disabled = waitsFor !== null;
  for (const button of $('faults').children) button.setAttribute('aria-current', button.textContent === fault.label);
  for (const button of $('variants').children) button.setAttribute('aria-current', button.value === fault.key);
  $('more').setAttribute('aria-current', !fault.isInLesson);
  for (const control of [...$('faults').children, ...$('variants').children, $('more'), $('over'), ...$('seconds').querySelectorAll('input')]) control.disabled = isLocked;
  $('seconds').hidden = !fault.hasChoice;
  $('variants').hidden = !fault.variant;

  // A cluster without a leader cannot lose one, but it can still be restarted.
  $('run').disabled = !isPlaying && (isLocked || (undecided !== null && fault.key !== 'restart-all'));
  $('run').setAttribute('aria-pressed', isPlaying);
  say($('run'), isPlaying ? 'End fault' : result ? 'Run again' : 'Run');
}
