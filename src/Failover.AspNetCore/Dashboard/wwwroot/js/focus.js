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

// The ancestors of `origin`, nearest first. A range does not follow a row that moves, but they do.
let ancestors = [];

// Whether the latest input was a click or a tap.
let usesPointer = false;

const isUsable = element => !element.disabled && element.getClientRects().length > 0;

const controlsIn = container => [...container.querySelectorAll(CONTROLS)].filter(isUsable);

function remember(event) {
  const { target } = event;
  focused = target;
  if (!target.closest('#dialog, #toasts')) {
    origin = target;
    place.setStartBefore(target);
    place.collapse(true);
    ancestors = event.composedPath().filter(node => node !== target && node instanceof Element);
  }
}

function followMovedRow() {
  const ancestor = ancestors.find(element => element.isConnected);
  if (ancestor && !ancestor.contains(place.startContainer)) {
    place.setStart(ancestor, 0);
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

/** After a click, the focus has no outline, and Space must scroll the page instead of pressing a button that the user never chose. */
function containerOf(control) {
  control.parentElement.tabIndex = -1;
  return control.parentElement;
}

function findSuccessor() {
  if (dialog.open) {
    // A dialog disables its controls only during a request, and then restores the focus itself.
    return focused.isConnected ? null : controlsIn(dialog)[0];
  }
  if (isUsable(origin)) {
    return origin;
  }
  followMovedRow();
  const control = findNearest();
  return control && usesPointer ? containerOf(control) : control;
}

function restore() {
  if (focused && !isUsable(focused)) {
    findSuccessor()?.focus({ preventScroll: true });
  }
}

/** Starts to watch the page. */
export function keepFocus() {
  document.addEventListener('focusin', remember);
  document.addEventListener('pointerdown', () => { usesPointer = true; });
  document.addEventListener('keydown', () => { usesPointer = false; });
  new MutationObserver(restore).observe(document.body, { subtree: true, childList: true, attributeFilter: ['disabled', 'hidden', 'open'] });
}
