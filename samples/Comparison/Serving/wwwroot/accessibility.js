// Announcements and focus for screen readers and keyboards, shared by the projector's page and the phones' page.
import { $, make } from './words.js';

/** Takes all sentences that are currently true, omitting those that are absent. A screen reader speaks only the new ones. */
export function announce(sentences) {
  const added = new Set(sentences.filter(Boolean).map(sentence => `${sentence} `));
  for (const line of [...$('announcer').children]) {
    const isStillTrue = added.delete(line.textContent);
    if (!isStillTrue) line.remove();
  }

  // The elements are inline, because Orca can mistake a new paragraph for a repetition of the previous one.
  for (const sentence of added) $('announcer').append(make('span', sentence));
}

/** Updates the page. If that removes or hides the focused element, the fallback gets the focus. */
export function keepFocus(fallback, update) {
  const focused = document.activeElement;
  update();
  if (focused.getClientRects().length === 0) fallback.focus({ preventScroll: true });
}

/** Disables the buttons of a pager at its ends. If that disables the focused one, the other gets the focus. */
export function showPager(back, isFirst, forward, isLast) {
  const focused = document.activeElement;
  back.disabled = isFirst;
  forward.disabled = isLast;
  if (focused === back && isFirst) forward.focus();
  if (focused === forward && isLast) back.focus();
}

/** Hides a running counter from screen readers. Each change is an event, and Orca drops announcements while many events are queued. */
export function markTicking(element, isTicking) {
  if (element.ariaHidden !== String(isTicking)) element.ariaHidden = isTicking;
}
