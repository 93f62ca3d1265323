// Formatting and DOM helpers, shared by the projector's page and the phones' page.

export const $ = id => document.getElementById(id);

/** Formats a duration. It is always in seconds, so that any two can be compared at a glance. */
export const seconds = value => value === 0 ? '0 s' : `${value < .095 ? Math.max(.01, value).toFixed(2) : value.toFixed(value < 9.95 ? 1 : 0)} s`;

export const count = (number, noun) => `${number} ${noun}${number === 1 ? '' : 's'}`;

/** The predictions that a phone can make of the time without a leader, in the order of the server's Guess. */
export const guessNames = ['0 s', 'Under 1 s', '1 to 5 s', 'Over 5 s'];

/** Describes the votes on a request, and what is still needed for a decision. */
export function describeTally({ approve, reject, wait, voters, needed, isTie }) {
  return isTie ? `The vote is tied, ${approve} to ${reject}. The teacher decides.`
    : wait >= needed ? `The class waits, ${wait} of ${voters}.`
    : `${approve} approve, ${reject} reject${wait ? `, ${wait} wait` : ''}; ${needed} of ${voters} needed.`;
}

/** Creates an element. The text is never parsed as markup. */
export function make(name, text, className) {
  const made = document.createElement(name);
  if (text !== undefined) made.textContent = text;
  if (className) made.className = className;
  return made;
}

/** Creates an element from its children, omitting those that are absent. */
export function group(name, className, ...children) {
  const made = make(name, undefined, className);
  made.append(...children.filter(Boolean));
  return made;
}

/** Sets a text only if it has changed, to preserve selections and avoid repeated screen reader announcements. */
export function say(element, text) {
  if (element.textContent !== text) element.textContent = text;
}

/** Replaces an element's children only if they have changed. */
export function replace(parent, items) {
  const key = items.map(item => item.outerHTML).join('\n');
  if (parent.dataset.key === key) return;
  parent.dataset.key = key;
  parent.replaceChildren(...items);
}

/** Posts JSON. Returns the response's body, and a message if the request failed. */
export async function post(path, content) {
  try {
    const response = await fetch(path, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(content) });
    const body = await response.json().catch(() => null);
    return { status: response.status, body, error: response.ok ? null : body?.detail ?? `The request failed with status ${response.status}.` };
  } catch {
    return { status: 0, body: null, error: 'The lesson’s server does not respond.' };
  }
}
