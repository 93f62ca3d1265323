// Lets a phone predict the next experiment, and afterwards shows its prediction beside the outcome.
import { warn, warnUntilNextExperiment, withdrawWarning } from './warnings.js';
import { $, group, guessNames, make, post, replace, seconds } from './words.js';

function choicesOf({ mode, title }) {
  const buttons = guessNames.map((name, index) =>
    Object.assign(make('button', name), { type: 'button', name: mode, value: index }));
  return group('fieldset', 'guess', make('legend', title), ...buttons);
}

function yesOrNoOf() {
  const buttons = [true, false].map(value =>
    Object.assign(make('button', value ? 'Yes' : 'No'), { type: 'button', name: 'answer', value }));
  return Object.assign(group('fieldset', 'guess', ...buttons), { ariaLabel: 'Your answer' });
}

const half = (name, text) => group('div', '', make('p', name, 'name'), make('p', text));

function outcomeOf({ isYesOrNo, isDisturbed, conclusion, columns }, own) {
  const waiting = 'Watch the projector.';
  if (isYesOrNo) return [group('div', 'outcome', half('Your answer', own.isYes === null ? 'None' : own.isYes ? 'Yes' : 'No'), half('What happened', conclusion ?? waiting))];
  const figures = columns.flatMap(({ title, withoutLeaderSeconds }, index) => [make('h3', title), group('div', 'outcome',
    half('Your answer', guessNames[own.columns[index].guess] ?? 'None'),
    half('What happened', withoutLeaderSeconds === null ? waiting : `${seconds(withoutLeaderSeconds)} without a leader`))]);
  return [isDisturbed && conclusion && make('p', conclusion, 'against'), ...figures];
}

function cardOf(lesson, own) {
  const { isOpen, title, setup, asks, isYesOrNo, isDisturbed, columns } = lesson;
  const content = !isOpen ? outcomeOf(lesson, own)
    : [make('p', setup), ...isYesOrNo ? [yesOrNoOf()] : columns.map(choicesOf)];
  return group('article', '', make('p', title, 'asks'), make('h2', asks), isDisturbed && make('p', 'Disturbed', 'badge'), ...content);
}

/** Returns the value of the button that the server has recorded for a group of choices. */
const chosenOf = (lesson, own, index) => String(lesson.isYesOrNo ? own.isYes : own.columns[index].guess);

/** Marks the chosen buttons in place, because a new card would lose the focus. */
function markChoices(lesson, own) {
  $('prediction').querySelectorAll('.guess').forEach((choices, index) => {
    const chosen = chosenOf(lesson, own, index);
    for (const button of choices.elements) button.setAttribute('aria-pressed', button.value === chosen);
  });
}

/** Shows the projector's experiment. Shows nothing if the lesson is null. */
export function showPrediction(lesson, own, phone) {
  replace($('prediction'), lesson ? [cardOf(lesson, own)] : []);
  markChoices(lesson, own);
  $('prediction').onclick = async ({ target }) => {
    if (!target.matches('button')) return;
    const choice = lesson.isYesOrNo ? { isYes: target.value === 'true' } : { mode: target.name, guess: Number(target.value) };
    const { status, error } = await post('predict', { phone, key: lesson.key, ...choice });
    const index = lesson.columns.findIndex(column => column.mode === target.name);
    const isOver = now => !now.lesson.isOpen || now.lesson.key !== lesson.key || chosenOf(now.lesson, now.own, index) === target.value;
    withdrawWarning(target.name);
    if (status === 409) warnUntilNextExperiment(target.name, 'Your prediction was too late: the experiment has started.', lesson);
    else if (error) warn(target.name, `Your prediction failed, so try again. ${error}`, isOver);
  };
}
