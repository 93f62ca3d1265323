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

function cardOf({ isOpen, title, setup, clusters }) {
  if (isOpen) {
    return group('article', '', make('p', 'Predict', 'asks'), make('h2', title), make('p', setup),
      make('p', 'How long will each cluster have no leader?'), ...clusters.map(choicesOf));
  }
  const predicted = clusters.filter(cluster => cluster.guess !== null);
  return predicted.length > 0 && group('article', 'score', make('p', `${title}: time without a leader`, 'asks'), ...predicted.flatMap(scoreOf));
}

/** Shows the open question, or else the score of the last one. Shows nothing if the prediction is null. */
export function showPrediction(prediction, phone) {
  replace($('prediction'), [prediction && cardOf(prediction)].filter(Boolean));
  $('prediction').onclick = async ({ target }) => {
    if (!target.matches('button')) return;
    const { status, error } = await post('predict', { phone, key: prediction.key, mode: target.name, guess: Number(target.value) });
    if (error) say($('state'), status === 409 ? 'Your prediction was too late: the experiment has started.' : error);
  };
}
