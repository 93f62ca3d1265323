// The current experiment: its question before the run, what to watch during it, and the conclusion afterwards.
import { badgeOf } from './results.js';
import { $, make, post, replace, say } from './words.js';

const revealed = {
  'kill-leader': 'The leader had crashed',
  'hang-leader': 'The leader was frozen',
  'cut-leader': 'The leader was partitioned',
};

export const faults = [];

// The server holds the selection, so that it reaches the phones and survives a reload.
export const select = (key, seconds) => post(`questions/${key}`, { seconds });

const faultOf = key => faults.find(fault => fault.key === key);

/** Returns the experiment to show: its fault, and its result unless it has yet to run. */
export const focusOf = ({ question, results }) => ({ fault: faultOf(question.key), result: question.isOpen ? undefined : results.at(-1) });

function guidanceOf({ waitsFor, phones }, { fault, result }) {
  if (waitsFor) return `${waitsFor} …`;
  if (result) return result.conclusion ?? fault.watch;
  return `${fault.setup} ${phones?.present ? 'Predict on your phones.' : fault.isYesOrNo ? 'Show of hands: yes or no?' : 'Enter the predictions, then click Run.'}`;
}

export function showLesson(snapshot, focus) {
  const { fault, result } = focus, { question: { yes, no }, results, playing } = snapshot;

  // A revealed surprise replaces the question that the class has answered.
  const predicted = result?.isSurprise ? 'Is the evidence enough?' : 'The class predicted:';
  replace($('about'), result
    ? [make('span', `Experiment ${result.number} · ${result.title}${yes + no ? ` · ${predicted} ${yes} yes, ${no} no` : ''}`), ...badgeOf(result)]
    : [make('span', `Experiment ${results.length + 1} · ${fault.title}`)]);
  say($('question'), snapshot.waitsFor ? 'Starting the clusters' : result?.isSurprise && revealed[result.key] || fault.asks);
  say($('lesson'), guidanceOf(snapshot, focus));

  const next = faultOf(snapshot.next);
  $('next').hidden = !result?.conclusion || playing !== null;
  $('next').value = next?.key ?? '';
  say($('next'), `Next: ${!next ? 'Report' : next.label === fault.label ? next.variant : next.label} →`);
}

$('next').addEventListener('click', () => $('next').value ? select($('next').value) : $('report').click());
