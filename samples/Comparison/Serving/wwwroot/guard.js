// Ignores decisions for a moment after the candidates on offer have changed, because such a click was meant for the previous ones.
// It covers all cards, because a card that closes moves another one under the pointer.
const GUARD_MS = 1000;
const DECISIONS = '.approve, .wait, .reject, .seat button';

let offered = null;
let timer = null;

/** Call this after the cards of the columns have been rendered. */
export function guardDecisions(columns) {
  const offers = JSON.stringify(columns.map(({ request, seat }) => [request?.number, request?.candidate?.member, seat]));
  if (offers === offered) return;
  offered = offers;

  // Unlike the disabled attribute, this keeps the focus on the button.
  const buttons = document.querySelectorAll(DECISIONS);
  for (const button of buttons) button.setAttribute('aria-disabled', true);
  clearTimeout(timer);
  timer = setTimeout(() => {
    for (const button of buttons) button.removeAttribute('aria-disabled');
  }, GUARD_MS);
}

addEventListener('click', event => {
  if (event.target.closest('[aria-disabled]')) event.stopPropagation();
}, { capture: true });
