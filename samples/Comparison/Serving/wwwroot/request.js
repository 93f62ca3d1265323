// The card of a promotion request: the question, a summary of the evidence, the votes and the buttons.
import { evidenceOf, questionOf, summaryOf } from './evidence.js';
import { currentView, hint, openView } from './views.js';
import { $, describeTally, post, replace, say, seconds } from './words.js';

const cards = new Map();

// The cluster whose evidence was opened last.
let inspected = null;

function votesOf({ tally, votes }) {
  if (!tally?.voters) return '';
  const times = votes.filter(vote => vote.isOpen && !vote.waits).map(vote => vote.reactionSeconds).sort((one, other) => one - other);
  const median = times.length && !tally.isTie ? ` Median ${seconds(times[Math.floor((times.length - 1) / 2)])}.` : '';
  return `Phones: ${describeTally(tally)}${median}`;
}

/** Sends an operator's command, and shows its outcome. */
export async function command(path, content, success) {
  hint('Waiting for the cluster …');
  const { body, error } = await post(path, content);
  hint(error ?? (body.done ? success : `Nothing changed: ${body.message}.`));
}

function create({ mode, title }) {
  const card = $('request').content.firstElementChild.cloneNode(true);
  const view = { card, request: null };
  card.classList.add(mode);
  card.querySelector('.asks').textContent = title;
  for (const [verb, success] of [['approve', 'The request was approved.'], ['reject', 'The request was rejected.']])
    card.querySelector(`.${verb}`).addEventListener('click', () =>
      command(`columns/${mode}/${verb}`, { request: view.request.number, revision: view.request.revision }, success));
  card.querySelector('.details').addEventListener('click', () => {
    openView(currentView() === 'evidence' && inspected === mode ? 'experiment' : 'evidence');
    inspected = mode;
  });
  cards.set(mode, view);
  return view;
}

export function showRequest(column, isSecret) {
  const { mode, request } = column;
  const view = cards.get(mode) ?? create(column);
  const isInspected = currentView() === 'evidence' && inspected === mode;
  if (!request) {
    view.card.remove();
    if (isInspected) openView('experiment');
    return;
  }
  view.request = request;
  const find = selector => view.card.querySelector(selector);
  say(find('h3'), questionOf(request));
  say(find('.verdict'), summaryOf(request, isSecret));
  say(find('.votes'), votesOf(column));
  find('.votes').classList.toggle('tie', !!column.tally?.isTie);
  find('.approve').disabled = !request.candidate;
  find('.details').setAttribute('aria-expanded', isInspected);
  if (isInspected) {
    say($('evidence-title'), `Evidence: ${column.title}`);
    replace($('evidence'), evidenceOf(request, isSecret));
  }
  if (!view.card.isConnected) $('requests').append(view.card);
}
