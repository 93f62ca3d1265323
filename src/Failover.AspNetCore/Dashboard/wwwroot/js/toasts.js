// What came of commands, at the edge of the page.

import { h, bdi } from './dom.js';

const SHOWN_MS = 12_000;
const MOST = 4;

/** Shows a message, and what to do next; a problem stays until it is dismissed, unless it `expires`. */
export function toast(kind, headline, detail, { actions = [], more = [], expires = kind === 'good' } = {}) {
  const close = h('button', { type: 'button', class: 'quiet', 'aria-label': 'Dismiss' }, '×');
  const box = h('div', { class: `toast ${kind}` }, h('div', null, h('strong', null, headline), detail ? h('p', null, bdi(detail)) : null, more, actions.length > 0 ? h('div', { class: 'actions' }, actions) : null), close);
  close.addEventListener('click', () => box.remove());
  box.addEventListener('click', event => event.target.closest('[data-act], [data-do]') && box.remove());
  const host = document.getElementById('toasts');
  host.append(box);
  while (host.children.length > MOST) {
    host.firstElementChild.remove();
  }
  box.scrollIntoView({ block: 'nearest' });
  if (expires) {
    setTimeout(() => box.remove(), SHOWN_MS);
  }
}
