// The current experiment: its question before the run, what to watch during it, and the conclusion afterwards.
import { badgesOf, titleOf } from './results.js';
import { $, make, post, replace, say } from './words.js';

const revealed = {
  'kill-leader': 'The leader had crashed',
  'hang-leader': 'The leader was frozen',
  'cut-leader': 'The leader was partitioned',
};

export const faults = [];

// The experiment that the teacher has selected but not run, and the number of results at that time.
let selection = null;
let resultCount = 0;
let hasPhones = false;

export function select(key) {
  selection = { key, resultCount };
  if (hasPhones) post(`questions/${key}`, { seconds: Number(document.querySelector('#seconds :checked').value) });
}

const faultOf = key => faults.find(fault => fault.key === key);

/** Returns the experiment to show: its fault, its result unless it has yet to run, and whether it is in progress. */
export function focusOf({ results, playing, phones }) {
  hasPhones = !!phones;
  resultCount = results.length;
  if (selection?.resultCount !== resultCount) selection = null;
  const result = selection ? undefined : results.at(-1);
  if (!result) return { fault: faultOf(selection?.key ?? phones?.question?.key) ?? faults[0], isRunning: false };
  const isRunning = playing !== null || result.isSecret || result.modes.some(mode => mode.isVacant);
  return { fault: faultOf(result.isSurprise ? 'surprise' : result.key), result, isRunning };
}

function conclusionOf(fault, { isDisturbed, lacksLateWrite, hasFence, modes, conclusion }) {
  if (isDisturbed)
    return 'This result is disturbed: a cluster had no leader for longer than this fault explains. The machine was probably busy. Run it again.';
  if (lacksLateWrite)
    return `No late write occurred this time, so this run does not show ${hasFence ? 'what the fence does' : 'what happens without the fence'}. It takes a replaced leader with a write pending. Run it again.`;
  if (modes.some(mode => mode.lateWrites.accepted))
    return 'Without the fence, the database accepted a late write from the replaced leader, so a task was done twice. Turn the fence on and run it again.';
  const isFenced = fault.key === 'hang-leader' && modes.some(mode => mode.lateWrites.rejected);
  if (!conclusion) return fault.watch;
  return isFenced ? `The fence rejected the old leader’s late write. ${conclusion.text}` : conclusion.text;
}

function tallyOf(question, fault) {
  return question?.key === fault.key && question.yes + question.no > 0 ? `So far: ${question.yes} yes, ${question.no} no.` : 'Predict on your phones.';
}

function guidanceOf({ waitsFor, undecided, phones }, { fault, result, isRunning }) {
  if (waitsFor) return `${waitsFor} …`;
  if (!result) return `${fault.setup} ${undecided ? `First promote a leader: ${undecided} has none.` : phones?.present ? tallyOf(phones.question, fault) : 'Enter the predictions, then click Run.'}`;
  return isRunning && (result.isSecret || !result.isSurprise) ? fault.watch : conclusionOf(fault, result);
}

export function showLesson(snapshot, focus) {
  const { fault, result, isRunning } = focus;
  replace($('about'), result
    ? [make('span', `Experiment ${result.number} · ${titleOf(result)}${result.guesses ? ` · ${result.guesses.right} of ${result.guesses.all} predicted it` : ''}`), ...badgesOf(result)]
    : [make('span', `Experiment ${resultCount + 1} · ${fault.title}`), ...badgesOf(snapshot)]);
  say($('question'), snapshot.waitsFor ? 'Starting the clusters' : result?.isSurprise && revealed[result.key] || fault.asks);
  say($('lesson'), guidanceOf(snapshot, focus));

  const steps = faults.filter(step => step.isInLesson);
  const next = result && !isRunning && fault.isInLesson ? steps[steps.indexOf(fault) + 1] : undefined;
  $('next').hidden = !next;
  $('next').value = next?.key ?? '';
  say($('next'), next ? `Next: ${next.label === fault.label ? `${next.variant} it` : next.label} →` : '');
}

$('next').addEventListener('click', () => select($('next').value));
