// Lets a phone predict the next experiment, and shows afterwards whether the prediction was right.
import { $, group, guessNames, make, post, replace, say, seconds } from './words.js';

function choicesOf({ mode, title, guess }) {
  const buttons = guessNames.map((name, index) =>
    Object.assign(make('button', name), { type: 'button', name: mode, value: index, ariaPressed: String(index === guess) }));
  return group('fieldset', 'guess', make('legend', title), ...buttons);
}

function scoreOf({ title, guess, withoutLeaderSeconds, isRight }) {
  const predicted = `You predicted ${guessNames[guess].toLowerCase()}.`;
  return withoutLeaderSeconds === null ? [make('p', `${title}. ${predicted}`)] : [
    make('h2', `${title}: ${seconds(withoutLeaderSeconds)}`),
    make('p', `${isRight ? 'Right' : 'Not quite'}. ${predicted}`, isRight ? 'right' : 'against'),
  ];
}

function yesOrNoOf(isYes) {
  const buttons = [true, false].map(value =>
    Object.assign(make('button', value ? 'Yes' : 'No'), { type: 'button', name: 'answer', value, ariaPressed: String(value === isYes) }));
  return Object.assign(group('fieldset', 'guess', ...buttons), { ariaLabel: 'Your answer' });
}

function answerOf({ asks, isYes, answer }) {
  const predicted = `You predicted ${isYes ? 'yes' : 'no'}.`;
  if (answer === null) return group('article', 'score', make('p', asks, 'asks'), make('p', predicted));
  return group('article', 'score', make('p', asks, 'asks'), make('h2', answer ? 'Yes' : 'No'),
    make('p', `${isYes === answer ? 'Right' : 'Not quite'}. ${predicted}`, isYes === answer ? 'right' : 'against'));
}

function cardOf(prediction) {
  const { isOpen, title, setup, asks, duration, isYesOrNo, isYes, clusters } = prediction;
  if (isOpen) {
    return group('article', '', make('p', `${title}${duration ? ` for ${duration}\u00a0s` : ''}`, 'asks'), make('h2', asks), make('p', setup),
      ...isYesOrNo ? [yesOrNoOf(isYes)] : clusters.map(choicesOf));
  }
  if (isYesOrNo) return isYes !== null && answerOf(prediction);
  const predicted = clusters.filter(cluster => cluster.guess !== null);
  return predicted.length > 0 && group('article', 'score', make('p', `${title}: time without a leader`, 'asks'), ...predicted.flatMap(scoreOf));
}

/** Shows the open question, or else the score of the last one. Shows nothing if the prediction is null. */
export function showPrediction(prediction, phone) {
  replace($('prediction'), [prediction && cardOf(prediction)].filter(Boolean));
  $('prediction').onclick = async ({ target }) => {
    if (!target.matches('button')) return;
    const choice = prediction.isYesOrNo ? { isYes: target.value === 'true' } : { mode: target.name, guess: Number(target.value) };
    const { status, error } = await post('predict', { phone, key: prediction.key, ...choice });
    if (error) say($('state'), status === 409 ? 'Your prediction was too late: the experiment has started.' : error);
  };
}
