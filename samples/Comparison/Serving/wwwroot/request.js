// The card of a promotion request: the question, a summary of the evidence, the votes and the buttons.
import { evidenceOf, questionOf, summaryOf } from './evidence.js';
import { currentView, hint, openView } from './views.js';
import { $, describeTally, post, replace, say } from './words.js';

const cards = new Map();

// The cluster whose evidence was opened last.
let inspected = null;

const votesOf = ({ rejections, tally }) => [rejections, tally?.voters && `Phones: ${describeTally(tally)}`].filter(Boolean).join(' ');

/** Sends an operator's command, shows its outcome, and returns whether it took effect. */
export async function command(path, content, success) {
  hint('Waiting for the cluster …');
  const { body, error } = await post(path, content);
  hint(error ?? (body.done ? success : `Nothing changed: ${body.message}.`));
  return !error && body.done;
}

function create({ mode, title }) {
  const card = $('request').content.firstElementChild.cloneNode(true);
  const view = { card, request: null, decided: null };
  card.classList.add(mode);
  card.querySelector('.asks').textContent = title;
  for (const [verb, success] of [['approve', 'The request was approved.'], ['reject', 'The request was rejected.']])
    card.querySelector(`.${verb}`).addEventListener('click', async () => {
      // The card stays until the next snapshot, so a second click would decide the same request again.
      const { number, revision } = view.request, key = `${number}.${revision}`;
      if (view.decided === key) return;
      view.decided = key;
      if (!await command(`columns/${mode}/${verb}`, { request: number, revision }, success)) view.decided = null;
    });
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
