// Sends the requests of a command, and decides its outcome from all attempts and batches. No other script decides what a command did.

import { newKey, post } from './api.js';
import { count, figure, sentence, withoutKeyAdvice } from './words.js';

const RETRY_DELAY_MS = 1000;
const RETRIED_STATUSES = [0, 503, 504];

const NOTHING_DONE = 'Nothing was done.';
const NO_COORDINATOR = 'No coordinator with a majority could be reached.';
const CHECK_FIRST = 'check the audit trail before you retry.';
const EARLIER_ATTEMPT = { outcome: 'Unknown', message: 'an earlier attempt may have had an effect' };

const REJECTIONS = {
  Invalid: `The command is invalid. ${NOTHING_DONE}`,
  NotFound: `It no longer exists. ${NOTHING_DONE}`,
  Conflict: `The command conflicts with the current state. ${NOTHING_DONE}`,
  NotEligible: `That member cannot be promoted. ${NOTHING_DONE}`,
  Stale: `The state has changed since it was displayed. ${NOTHING_DONE} Review it, then try again.`,
  Unavailable: `${NO_COORDINATOR} ${NOTHING_DONE}`,
};

// For the responses that have no outcome, because the application or a proxy sent them.
const REJECTIONS_BY_STATUS = {
  400: REJECTIONS.Invalid,
  401: `You are not signed in. ${NOTHING_DONE}`,
  403: `You are not authorized to do this. ${NOTHING_DONE}`,
};

/** `partlyDone` requires that at least one election is confirmed, and `notDone` that no attempt can have had an effect. */
export const Verdict = Object.freeze({ done: 'done', partlyDone: 'partlyDone', unknown: 'unknown', notDone: 'notDone' });

/**
 * What a dialog's command has done so far. It lasts as long as the dialog, because a rejection of the second submission proves nothing
 * about the first. A failure is an `ApiError`, or the result for one election.
 */
export class Outcome {
  #verb;
  #words;
  #body = {};

  /** The verdict for each election that has a result, if the command covers several. */
  #steps = new Map();

  /** The failure of the first request without a known result, or else of the latest one that stopped halfway. */
  #unconfirmed = null;

  /** The failure that ended this submission. */
  #error = null;

  /** The number of elections that the command covers, but that have no result. */
  remaining = 0;

  /** `words` describe a command on several elections, for example `{ noun: 'request', done: 'approved' }`. */
  constructor(verb, words = null) {
    this.#verb = verb;
    this.#words = words;
  }

  /** Begins a submission, and returns the outcome to send it with. A dry run has its own, because it changes nothing. */
  begin(body) {
    const outcome = body.dryRun ? new Outcome(this.#verb, this.#words) : this;
    if (!outcome.isCertain && !outcome.#isUnfinished()) {
      outcome.#unconfirmed = EARLIER_ATTEMPT;
    }
    outcome.#steps = new Map([...outcome.#steps].filter(([, verdict]) => verdict === Verdict.done));
    outcome.#body = body;
    outcome.#error = null;
    outcome.remaining = 0;
    return outcome;
  }

  /** Sends one request. Returns its result, or null if it failed. The retry has the same key, so it takes effect at most once. */
  async send(path, body) {
    const key = newKey();
    const result = await this.#attempt(path, body, key);
    if (!RETRIED_STATUSES.includes(this.#error?.status)) {
      return result;
    }
    await new Promise(resolve => setTimeout(resolve, RETRY_DELAY_MS));
    return this.#attempt(path, body, key);
  }

  /** Ends the submission with a failure that had no effect itself. */
  reject(error) {
    this.#error = error;
  }

  /** Records the result for one election. Returns its verdict and, unless it is done, the reason. */
  record(election, result) {
    let step;
    if (result.outcome === 'Done') {
      step = { verdict: Verdict.done };
    } else if (this.#mayHaveExecuted(result)) {
      step = { verdict: Verdict.unknown, reason: causeOf(result) };
    } else if (this.#unconfirmed) {
      step = { verdict: Verdict.unknown, reason: 'An earlier attempt may have done it.' };
    } else {
      step = { verdict: Verdict.notDone, reason: causeOf(result) };
    }
    this.#steps.set(election, step.verdict);
    return step;
  }

  get error() {
    return this.#error;
  }

  get doneCount() {
    return this.#count(Verdict.done);
  }

  /** Whether every effect of the command is known. */
  get isCertain() {
    return this.#unconfirmed === null && this.#count(Verdict.unknown) === 0;
  }

  get verdict() {
    if (this.#error === null && this.doneCount === this.#steps.size) {
      return Verdict.done;
    }
    if (this.doneCount > 0) {
      return Verdict.partlyDone;
    }
    return this.isCertain ? Verdict.notDone : Verdict.unknown;
  }

  /** The count of a command on several elections, such as "8 of 10 elections paused". */
  get progress() {
    const { noun, done } = this.#words;
    if (!this.isCertain && this.verdict !== Verdict.done) {
      return `At least ${count(this.doneCount, noun)} ${done}`;
    }
    const total = count(this.#steps.size + this.remaining, noun);
    return `${figure(this.doneCount)} of ${total} ${this.#body.dryRun ? 'would be ' : ''}${done}`;
  }

  /** The headline and the detail for any verdict but `done`. */
  describe() {
    switch (this.verdict) {
      case Verdict.partlyDone:
        return { headline: `${this.progress}.`, detail: this.#describeRest() };
      case Verdict.unknown:
        return { headline: this.#unknownHeadline(), detail: this.#describeAttempts() };
      default:
        return this.#describeRejection();
    }
  }

  async #attempt(path, body, key) {
    this.#error = null;
    try {
      return await post(path, body, key);
    } catch (error) {
      this.#error = error;
      if (this.#mayHaveExecuted(error) && (this.#unconfirmed === null || this.#isUnfinished())) {
        this.#unconfirmed = error;
      }
      return null;
    }
  }

  #count(verdict) {
    return [...this.#steps.values()].filter(other => other === verdict).length;
  }

  #mayHaveExecuted(failure) {
    if (this.#body.dryRun) {
      return false;
    }
    switch (failure.outcome) {
      case 'Unknown':
        return true;
      case 'Unavailable':
        return this.#hasSeveralSteps();
      default:
        // Only a member's 503 has no effect, and it has an outcome. A proxy may send one after it has forwarded the request.
        return failure.status === 0 || failure.status >= 500 || this.#mayHaveBegun(failure);
    }
  }

  /** Whether the member performs the command as a sequence of others, so that a failure may concern only the last of them. */
  #hasSeveralSteps() {
    return this.#verb === 'drill' || Boolean(this.#body.approve);
  }

  /** Whether a rejection may have come after the leader had released the leadership. */
  #mayHaveBegun({ outcome, term }) {
    if (!['Conflict', 'NotEligible', 'Stale'].includes(outcome)) {
      return false;
    }
    if (this.#verb === 'drill') {
      // Once the leadership has moved, a drill fails with a term.
      return term > 0;
    }
    if (this.#body.approve) {
      return outcome !== 'Stale';
    }
    // A handover that has begun fails with its term, which the report of a balance omits.
    return outcome === 'Conflict' && (this.#verb === 'balance' || (this.#verb !== 'approve' && term > 0));
  }

  /** Whether the command is known to have failed, but may have had an effect before that. */
  #isUnfinished() {
    return this.#unconfirmed !== null && this.#mayHaveBegun(this.#unconfirmed);
  }

  #unknownHeadline() {
    const isUnfinished = this.#isUnfinished();
    const unknown = `The outcome is unknown. The command may have been executed; ${CHECK_FIRST}`;
    if (this.#verb === 'drain') {
      return `${isUnfinished ? 'The drain did not complete, but may be partly done.' : unknown} Do not stop the member yet.`;
    }
    return isUnfinished ? `The ${this.#verb === 'drill' ? 'drill' : 'command'} did not end as planned, but may be partly done.` : unknown;
  }

  #describeAttempts() {
    const first = this.#unconfirmed ? causeOf(this.#unconfirmed) : '';
    const last = this.#error ? causeOf(this.#error) : first;
    return first === last || !first ? last : `${first} The retry failed. ${last}`;
  }

  #describeRest() {
    const failed = this.#count(Verdict.notDone);
    return [
      failed > 0 ? `${figure(failed)} failed.` : '',
      this.isCertain ? '' : `The outcome for the others is unknown; ${CHECK_FIRST}`,
      this.#describeAttempts(),
    ].filter(Boolean).join(' ');
  }

  #describeRejection() {
    if (this.#error === null) {
      return { headline: this.#body.dryRun ? `${this.progress}.` : NOTHING_DONE, detail: this.#describeRest() };
    }
    const { outcome, status, message } = this.#error;
    const other = `The ${this.#body.dryRun ? 'dry run' : 'command'} failed. ${NOTHING_DONE}`;
    return { headline: REJECTIONS[outcome] ?? REJECTIONS_BY_STATUS[status] ?? other, detail: sentence(message) };
  }
}

function causeOf({ outcome, status, message }) {
  // A member's message for Unavailable states that nothing was done, which holds only for that one attempt.
  if (outcome === 'Unavailable') {
    return NO_COORDINATOR;
  }
  return status === 0 ? 'An attempt got no response.' : sentence(withoutKeyAdvice(message));
}
