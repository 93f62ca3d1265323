// What the one who looks may do. Buttons for anything else are off; the commands would be refused in any case.

import { read } from './api.js';

const LONGEST_MS = 60_000;

let known = { seesAll: true, operates: true, changesVoters: true, exceptElections: [], exceptMembers: [] };
let knownCaller;
let askedFor = null;
let askedAt = 0;

/** Reads the permissions again if the cluster or the caller has changed, and after a while. Returns whether it has read them. */
export async function learn({ totals, members, caller }) {
  const subject = `${totals.elections} ${members.length} ${caller}`;
  if (subject === askedFor && performance.now() - askedAt < LONGEST_MS) {
    return false;
  }
  askedFor = subject;
  askedAt = performance.now();
  try {
    const permissions = await read('permissions');
    if (subject !== askedFor) {
      return false; // A later request has replaced this one.
    }
    known = permissions;
    knownCaller = caller;
    return true;
  } catch {
    askedFor = null; // With the next status again.
    return false;
  }
}

// The caller is the user of the view policy. If commands use another login, a change of that one does not show in the status.
window.addEventListener('focus', () => { askedAt = -Infinity; });

/** Records that the member no longer admits the caller. */
export function forgetUser() {
  knownCaller = undefined;
  askedFor = null;
}

/** The `actor` and `canSignOut` of a status's caller, or null until they have been read. */
export const userOf = ({ caller }) => (caller === knownCaller ? known : null);

/** Whether every election is shown. */
export const seesAll = () => known.seesAll;

/** Whether any command is allowed. */
export const mayOperateAny = () => known.operates;

/** Whether commands for an election are allowed. */
export const mayOperate = name => known.operates && !known.exceptElections.includes(name);

/** The attributes of a button that operates an election, or is off because of something else. */
export const forElection = (name, isOff = false) => attributes(isOff, mayOperate(name), 'You may not operate this election.');

/** Those of one that drains or undrains a member. */
export const forMember = (name, isOff = false) => attributes(isOff, known.operates && !known.exceptMembers.includes(name), 'It may lead elections that you may not operate.');

/** Those of one that changes who votes. */
export const forVoters = (isOff = false) => attributes(isOff, known.changesVoters, 'This requires permission to operate every election.');

const attributes = (isOff, isAllowed, why) => ({ disabled: isOff || !isAllowed, title: isAllowed ? null : why });
