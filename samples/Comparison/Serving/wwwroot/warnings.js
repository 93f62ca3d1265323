// A phone's warnings about votes and predictions that failed. Each outlasts the states that other students' actions cause.
import { $, say } from './words.js';

const warnings = new Map();
let latest = null;

/** Takes the newest state, and shows the warnings that still apply. */
export function showWarnings(state) {
  latest = state;
  for (const [subject, { isOver }] of warnings) {
    if (isOver(state)) warnings.delete(subject);
  }
  const texts = new Set([...warnings.values()].map(warning => warning.text));
  say($('state'), [...texts].join(' '));
}

/** Shows a warning until `isOver` is true of a state, or the warning is withdrawn. */
export function warn(subject, text, isOver) {
  warnings.set(subject, { text, isOver });
  showWarnings(latest);
}

/** Shows a warning until the teacher offers another question or repeats the experiment, or the warning is withdrawn. */
export function warnUntilNextExperiment(subject, text, lesson = latest.lesson) {
  let before = lesson;
  warn(subject, text, ({ lesson: now }) => {
    const isNext = now.key !== before.key || (now.isOpen && !before.isOpen) || (!now.conclusion && !!before.conclusion);
    before = now;
    return isNext;
  });
}

export function withdrawWarning(subject) {
  if (warnings.delete(subject)) showWarnings(latest);
}

export function forgetWarnings() {
  warnings.clear();
}
