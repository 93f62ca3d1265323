// Keeps the keyboard focus near a control that is removed, hidden or disabled. A browser would move it to the page's body.

// Fields are excluded, because focusing one opens a phone's keyboard.
const CONTROLS = 'button, a[href], summary';

const dialog = document.getElementById('dialog');

// The element that was focused last.
let focused = null;

// The element that was focused last outside the dialog and the toasts. The focus returns to it when they close.
let origin = document.getElementById('main');

// The position of `origin`. The browser adjusts a range when the elements around it are removed.
const place = document.createRange();

const isUsable = element => !element.disabled && element.getClientRects().length > 0;

const controlsIn = container => [...container.querySelectorAll(CONTROLS)].filter(isUsable);

function remember({ target }) {
  focused = target;
  if (!target.closest('#dialog, #toasts')) {
    origin = target;
    place.setStartBefore(target);
    place.collapse(true);
  }
}

/** Returns the next control, or else the previous one, in the smallest container around `place` that has any. */
function findNearest() {
  for (let container = place.startContainer; container; container = container.parentElement) {
    const controls = controlsIn(container);
    if (controls.length > 0) {
      return controls.find(control => place.comparePoint(control, 0) > 0) ?? controls.at(-1);
    }
  }
  return null;
}

function findSuccessor() {
  if (dialog.open) {
    // A dialog disables its controls only during a request, and then restores the focus itself.
    return focused.isConnected ? null : controlsIn(dialog)[0];
  }
  return isUsable(origin) ? origin : findNearest();
}

function restore() {
  if (focused && !isUsable(focused)) {
    findSuccessor()?.focus({ preventScroll: true });
  }
}

/** Starts to watch the page. */
export function keepFocus() {
  document.addEventListener('focusin', remember);
  new MutationObserver(restore).observe(document.body, { subtree: true, childList: true, attributeFilter: ['disabled', 'hidden', 'open'] });
}
