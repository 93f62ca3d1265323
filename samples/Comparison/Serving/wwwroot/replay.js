// Replays a Raft election from the members' records. It plays slowly by itself, and the teacher can pause it and step through it.
import { showPager } from './accessibility.js';
import { drawCluster } from './cluster.js';
import { currentView, openView } from './views.js';
import { $, group, make, replace, say } from './words.js';

// A frame is shown for as long as it takes to read it.
const BASE_MS = 1500, MS_PER_CHARACTER = 25;

// The clusters with an election in the current experiment, and those that the open replay was taken from.
let available = [], columns = [];
let shown = null, index = 0, timer = null;

const timeOf = milliseconds => milliseconds === null ? 'Before the failure'
  : `${milliseconds < 1000 ? `${milliseconds.toFixed(1)} ms` : `${(milliseconds / 1000).toFixed(3)} s`} after the failure`;

function raftOf({ nodes }) {
  const term = Math.max(...nodes.map(node => node.raftTerm));
  const coordinator = nodes.find(node => node.role === 'coordinator' && !node.fault && node.raftTerm === term);
  const pending = Math.max(...nodes.map(node => node.pendingTerm ?? 0));
  return [
    group('p', 'number', make('span', 'Raft term'), make('b', pending > term ? `${term}→${pending}` : term)),
    make('p', coordinator ? `${coordinator.name} is the coordinator` : 'No coordinator'),
  ];
}

function votesOf({ votes, nodes, round }) {
  const seat = (name, style) => make('span', name, style);
  const seats = [...votes?.isOwnPending ? [seat(`${votes.candidate} …`, 'pending')] : [], ...(votes?.granted ?? []).map(name => seat(`${name} ✓`, 'yes')), ...(votes?.denied ?? []).map(name => seat(`${name} ✗`, 'no'))];
  while (seats.length < nodes.length) seats.push(seat('–', ''));
  if (!votes) return [make('p', 'Votes', 'name'), group('p', 'seats', ...seats), make('p', 'None yet')];
  const { candidate, isPreVote, granted, needed } = votes, count = `${granted.length} of ${nodes.length}`;
  return [
    group('p', 'name', make('span', `${isPreVote ? 'Pre-votes' : 'Votes'} for ${candidate}`), round > 1 && make('small', `round ${round}`)),
    group('p', 'seats', ...seats),
    granted.length >= needed ? make('p', `${count}: a majority`, 'good') : make('p', votes.isOwnPending ? `${count}; own vote pending` : `${count}, needs ${needed}`),
  ];
}

/** Lists the phases. Each has one button per frame. */
function phasesOf(frames) {
  const phases = [];
  frames.forEach(({ phase, title }, number) => {
    if (phase !== frames[number - 1]?.phase) phases.push({ phase, buttons: [], isCurrent: false });
    phases.at(-1).buttons.push(Object.assign(make('button', '', number <= index ? 'seen' : ''), { type: 'button', value: number, ariaLabel: title, title }));
    phases.at(-1).isCurrent ||= number === index;
  });
  const isCrowded = phases.length > 10;
  $('phases').classList.toggle('crowded', isCrowded);
  return phases.map(({ phase, buttons, isCurrent }) => {
    const item = group('li', isCurrent ? 'current' : '', group('p', '', ...buttons), make('span', phase));
    if (isCrowded) item.style.flexGrow = buttons.length;
    return item;
  });
}

function show(number, isPlaying) {
  const { frames } = shown.replay;
  index = Math.max(0, Math.min(frames.length - 1, number));
  const frame = frames[index], isLast = index === frames.length - 1;
  clearTimeout(timer);
  timer = isPlaying && !isLast
    ? setTimeout(() => show(index + 1, currentView() === 'replay'), BASE_MS + MS_PER_CHARACTER * frame.text.length)
    : null;

  say($('replay-about'), `Replay of the real election · Step ${index + 1} of ${frames.length} · ${timeOf(frame.milliseconds)}`);
  say($('replay-title'), frame.title);
  say($('replay-text'), frame.text);
  drawCluster($('cluster'), frame);
  replace($('raft-fact'), raftOf(frame));
  replace($('vote-fact'), votesOf(frame));
  replace($('application-fact'), [make('p', 'Application', 'name'), make('p', frame.leader ? `${frame.leader} leads and keeps working` : 'No leader, so no work')]);
  const focusedStep = $('phases').querySelector(':focus');
  replace($('phases'), phasesOf(frames));
  if (focusedStep) $('phases').querySelector(`[value="${focusedStep.value}"]`).focus();
  for (const button of $('replay-clusters').children) button.setAttribute('aria-current', button.value === shown.mode);
  $('cluster').parentElement.className = `scene ${shown.mode}`;
  say($('play'), isLast ? 'Play again' : timer === null ? 'Play' : 'Pause');
  showPager($('back'), index === 0, $('step'), isLast);
}

const toggle = () => index === shown.replay.frames.length - 1 ? show(0, true) : show(index, timer === null);

function listClusters() {
  columns = available;
  replace($('replay-clusters'), columns.map(({ mode, title }) => Object.assign(make('button', title), { type: 'button', value: mode })));
  for (const button of $('replay-clusters').children) button.setAttribute('aria-current', button.value === shown.mode);
}

function open() {
  [shown] = available;
  listClusters();
  openView('replay');
  show(0, true);
  $('play').focus();
}

export function offerReplay(snapshot, { result }) {
  available = result ? snapshot.columns.filter(column => column.replay) : [];
  $('replay').hidden = !available.length;

  // The other cluster's election can end after the replay was opened.
  if (shown && currentView() === 'replay' && available.length > columns.length) listClusters();
}

$('replay').addEventListener('click', open);
$('play').addEventListener('click', toggle);
$('back').addEventListener('click', () => show(index - 1, false));
$('step').addEventListener('click', () => show(index + 1, false));
$('close').addEventListener('click', () => openView('experiment'));
$('phases').addEventListener('click', ({ target }) => { if (target.matches('button')) show(Number(target.value), false); });
$('replay-clusters').addEventListener('click', ({ target }) => {
  shown = columns.find(column => column.mode === target.value) ?? shown;
  show(0, timer !== null);
});

// A presenter's remote control sends Page Up and Page Down.
addEventListener('keydown', event => {
  const distance = { ArrowLeft: -1, PageUp: -1, ArrowRight: 1, PageDown: 1 }[event.key];
  if (currentView() !== 'replay' || !distance || event.altKey || event.metaKey) return;
  event.preventDefault();
  show(index + distance, false);
});
