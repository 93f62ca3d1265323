// Sends the balance command, and summarizes its report.

import { act, ApiError } from './api.js';
import { displayName } from './keys.js';
import { count } from './words.js';

const CONFLICT = 409;

const isDone = move => move.outcome === 'Done';

/** Returns a result with a message, like other commands. A response covers one batch of handovers, so the request is repeated. */
export async function balance(path, body) {
  const moves = new Map();
  let report;
  do {
    report = await act(path, body);
    report.moves.forEach(move => moves.set(move.election, move));
  } while (report.remaining > 0 && report.moves.some(isDone));

  const all = [...moves.values()];
  const skipped = report.leftOut.map(({ reason, elections }) => ` Skipped ${count(elections.length, 'election')}: ${reason}.`).join('')
    + (report.skippedMembers ?? []).map(({ member, reason }) => ` Skipped member ${member}, because ${reason}.`).join('');
  const groups = report.groups.map(({ group, successors }) => ` Any key of ${group} may go to ${successors.join(', ')}.`).join('');
  const lapsed = report.lapsedApprovals.map(({ actor, reason }) => ` The approval of ${actor} has lapsed, because ${reason}.`).join('');
  if (all.length === 0) {
    const isHeld = report.leftOut.some(({ kind }) => kind === 'RequiresApproval');
    return { plan: report.plan, message: `No handover ${isHeld ? 'that needs no approval ' : ''}would improve the balance.${skipped}` };
  }
  if (report.isAwaitingApproval) {
    const others = count(report.approvalsNeeded - report.approvedBy.length, 'more operator');
    return { ...report, message: `${count(all.length, 'handover')} will start after approval by ${others}.${groups}${lapsed}${skipped}` };
  }
  if (report.isDryRun) {
    const targets = [...new Set(all.map(move => move.to))].sort().map(member => `${all.filter(move => move.to === member).length} to ${member}`);
    return { plan: report.plan, message: `${count(all.length, 'election')} would be handed over: ${targets.join(', ')}.${groups}${skipped}` };
  }
  const failed = all.filter(move => !isDone(move));
  const summary = `${count(all.length - failed.length, 'election')} handed over.`;
  if (failed.length > 0) {
    throw new ApiError(CONFLICT, `${summary} ${count(failed.length + report.remaining, 'handover')} did not complete; ${displayName(failed[0].election)}: ${failed[0].problem}`);
  }
  return { message: `${summary}${skipped}` };
}
