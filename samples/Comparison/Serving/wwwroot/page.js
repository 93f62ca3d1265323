// Renders each snapshot that the server sends.
import { announce, keepFocus, markTicking } from './accessibility.js';
import { loadControls, showControls } from './controls.js';
import { questionOf, summaryOf } from './evidence.js';
import { guardDecisions } from './guard.js';
import { showLanes } from './lanes.js';
import { faults, focusOf, showLesson } from './lesson.js';
import { offerReplay } from './replay.js';
import { showRequest } from './request.js';
import { showResults } from './results.js';
import { showSeat } from './seat.js';
import { subscribe } from './stream.js';
import { currentView } from './views.js';
import { $, count, group, make, replace, say, seconds } from './words.js';

const LOG_LINES = 20;
let snapshot = null;

/** Shows the events of all clusters, the newest first. */
function showLog({ columns }, isSecret) {
  const events = columns
    .flatMap(column => column.story.map(event => ({ ...event, column })))
    .sort((one, other) => other.at - one.at)
    .slice(0, LOG_LINES);
  replace($('story'), events.map(({ at, text, column }) =>
    group('li', column.mode, make('time', `${at.toFixed(1)} s`), make('b', column.title), make('span', text))));
  say($('story-note'), isSecret ? 'New events are hidden until the class has decided' : '');

  // Long events and a wrapped footer leave room for fewer lines.
  const sheet = $('story').parentElement, lines = [...$('story').children];
  for (const line of lines) line.hidden = false;
  while (lines.length > 1 && sheet.scrollHeight > sheet.clientHeight) lines.pop().hidden = true;
}

function warningOf({ isBusy, unasked, columns }) {
  if (columns.some(column => column.lost || column.recordedTwice)) return 'A task was lost or recorded twice. This is a bug: please report it.';
  return unasked ? `This machine is busy: ${count(unasked, 'leader')} lost without a fault.` : isBusy && 'This machine is busy, so timings are inaccurate.';
}

function totalsOf({ columns }) {
  const sum = name => columns.reduce((total, column) => total + column[name], 0);
  return `${count(sum('done'), 'task')} done, ${sum('lost')} lost`;
}

function showState(isSecret) {
  const isOnExperiment = ['experiment', 'evidence'].includes(currentView());
  const isWaiting = snapshot.columns.some(column => column.request || column.seat) && !isOnExperiment;
  const warning = isWaiting ? 'A cluster is waiting for a decision on the Experiment tab.' : snapshot.waitsFor ? '' : warningOf(snapshot);
  const obstacle = isOnExperiment && snapshot.obstacle || '';

  // The rate at which the total grows would distinguish a freeze from a partition.
  say($('state'), warning || (isSecret || snapshot.waitsFor || obstacle ? '' : totalsOf(snapshot)));
  say($('obstacle'), obstacle);
  $('state').classList.toggle('bad', !!warning);
  markTicking($('state'), !warning);
  $('tabs').firstElementChild.classList.toggle('waiting', isWaiting);
}

function showPhones({ address, code, present, medianSeconds }) {
  const host = address?.replace('http://', '') ?? 'No network';
  $('tabs').lastElementChild.hidden = false;
  if (address && $('qr').hidden) Object.assign($('qr'), { hidden: false, src: 'phones.svg' });
  say($('address'), host);
  say($('code'), code);
  replace($('phones'), [
    make('b', `${host} · code ${code}`),
    make('span', `${count(present, 'phone')}${medianSeconds === null ? '' : `, median reaction ${seconds(medianSeconds)}`}`),
  ]);
}

/** The tally is omitted, because in a full room it changes faster than a screen reader speaks. */
function announcementsOf({ title, leader, term, isCovered, request, rejections, seat, tally }, isSecret) {
  if (isCovered || !term) return [];
  const state = leader ? `${title}: ${leader} leads.` : `${title}: no leader.`;
  const advice = 'Promote one, or wait: the old leader may still return, unless it has exited.';
  if (!request) return [state, rejections, seat && `${title}: all candidates were rejected. ${advice}`];
  return [
    state,
    rejections,
    `${title}: a request is open. ${questionOf(request)}`,
    summaryOf(request, isSecret),
    tally?.isTie && `${title}: the class is tied, so the teacher decides.`,
  ];
}

function showSnapshot() {
  const focus = focusOf(snapshot), isSecret = !!snapshot.results.at(-1)?.isSecret;
  document.body.dataset.lanes = snapshot.columns.length;
  for (const column of snapshot.columns) {
    showRequest(column, isSecret);
    showSeat(column);
  }
  guardDecisions(snapshot.columns);
  if (snapshot.phones) showPhones(snapshot.phones);
  showState(isSecret);
  showLesson(snapshot, focus);
  offerReplay(snapshot, focus);
  showControls(snapshot, focus);
  showResults(snapshot);
  showLog(snapshot, isSecret);
  showLanes(snapshot, focus);
  announce([$('question').textContent, ...snapshot.columns.flatMap(column => announcementsOf(column, isSecret))]);
}

function render() {
  if (snapshot) keepFocus($('question'), showSnapshot);
}

faults.push(...await (await fetch('faults')).json());
loadControls();

// A click on a checkbox is rendered by its change event, because rendering it earlier would undo the click.
addEventListener('click', event => { if (event.target.closest('button')) render(); });
addEventListener('change', render);
addEventListener('resize', render);
matchMedia('print').addEventListener('change', render);

const close = subscribe('events', {
  onState(state) {
    // A restarted server has another QR code, may have other clusters, and reuses the numbers of decided requests.
    if (snapshot && state.serverId !== snapshot.serverId) {
      close();
      location.reload();
      return;
    }
    say($('connection'), '');
    snapshot = state;
    render();
  },
  onLost: () => say($('connection'), 'The lesson’s server does not respond. Reconnecting …'),
});
