// Sends the balance command, and summarizes its report.

import { ApiError } from './api.js';
import { displayName } from './keys.js';
import { Verdict } from './outcome.js';
import { count } from './words.js';

const PRECONDITION_FAILED = 412;

const isDone = move => move.outcome === 'Done';

/**
 * Returns a result with a message, like other commands. Unless the outcome is done, that is the first failed handover, or the result is
 * null. A response covers one batch of handovers, so the request is repeated. An approval covers the whole plan.
 */
export async function balance(outcome, path, body) {
  const failures = new Map();
  let report;
  do {
    report = await outcome.send(path, body);
    if (report === null) {
      return null;
    }
    if (report.isDryRun || report.isAwaitingApproval) {
      return describePlan(report);
    }
    if (body.expectedPlan && report.moves.length > 0 && report.moves.every(move => move.outcome === 'Stale')) {
      outcome.reject(new ApiError(PRECONDITION_FAILED, report.moves[0].problem, 'Stale', 'expectedPlan'));
      return null;
    }
    for (const move of report.moves) {
      failures.set(move.election, outcome.record(move.election, { outcome: move.outcome, message: move.problem }).reason);
    }
    outcome.remaining = report.remaining;
  } while (!body.approve && report.remaining > 0 && report.moves.some(isDone));

  if (outcome.verdict !== Verdict.done) {
    const [election, reason] = [...failures].find(([, found]) => found);
    return { message: `The first failure was in ${displayName(election)}: ${reason}` };
  }
  return { message: `${describeMoves(outcome, report)}${skippedBy(report)}` };
}

function describeMoves(outcome, report) {
  // A retry plans again, so its report lacks the handovers of the attempt before it.
  if (!outcome.isCertain) {
    return 'An attempt was not confirmed, so the number of handovers is unknown. No further handover would improve the balance.';
  }
  // A browser resends a request by itself if its connection closes, so an empty report does not prove that nothing was handed over.
  return outcome.doneCount > 0 ? `${count(outcome.doneCount, 'election')} handed over.` : describeNoMoves(report, 'No further handover');
}

function describePlan(report) {
  const { moves, plan } = report;
  const skipped = skippedBy(report);
  const groups = report.groups.map(({ group, successors }) => ` Any key of ${group} may go to ${successors.join(', ')}.`).join('');
  const lapsed = report.lapsedApprovals.map(({ actor, reason }) => ` The approval of ${actor} has lapsed, because ${reason}.`).join('');
  if (moves.length === 0) {
    return { plan, message: `${describeNoMoves(report)}${skipped}` };
  }
  if (report.isAwaitingApproval) {
    const others = count(report.approvalsNeeded - report.approvedBy.length, 'more operator');
    return { ...report, message: `${count(moves.length, 'handover')} will start after approval by ${others}.${groups}${lapsed}${skipped}` };
  }
  const targets = [...new Set(moves.map(move => move.to))].sort().map(member => `${moves.filter(move => move.to === member).length} to ${member}`);
  return { plan, message: `${count(moves.length, 'election')} would be handed over: ${targets.join(', ')}.${groups}${skipped}` };
}

const skips = (report, kind) => report.leftOut.some(exclusion => exclusion.kind === kind);

const describeNoMoves = (report, subject = 'No handover') =>
  `${subject} ${skips(report, 'RequiresApproval') ? 'that needs no approval ' : ''}would improve the balance.`;

const skippedBy = report => [
  ...report.leftOut.map(({ reason, elections }) => ` Skipped ${count(elections.length, 'election')}: ${reason}.`),
  ...(report.skippedMembers ?? []).map(({ member, reason }) => ` Skipped member ${member}, because ${reason}.`),
  skips(report, 'ChosenByOperator') ? ' To include leaders that an operator chose, run \'failover balance\' with --include-chosen.' : '',
].join('');
