// The card of a vacancy in which all candidates were rejected. It has a button to promote each member.
import { command } from './request.js';
import { $, make, replace, say } from './words.js';

const cards = new Map();

function create({ mode, title }) {
  const card = $('seat').content.firstElementChild.cloneNode(true);
  card.classList.add(mode);
  card.querySelector('.asks').textContent = title;
  card.querySelector('.buttons').addEventListener('click', ({ target, detail }) => {
    if (target.matches('button') && detail <= 1) command(`columns/${mode}/promote/${target.value}`, {}, `${target.value} was promoted.`);
  });
  cards.set(mode, card);
  return card;
}

export function showSeat(column) {
  const { seat } = column;
  const card = cards.get(column.mode) ?? create(column);
  if (!seat || column.request) {
    card.remove();
    return;
  }
  replace(card.querySelector('.buttons'), seat.map(member =>
    Object.assign(make('button', member), { type: 'button', value: member, ariaLabel: `Promote ${member}` })));
  say(card.querySelector('.votes'), column.rejections ?? '');
  if (!card.isConnected) $('requests').append(card);
}
