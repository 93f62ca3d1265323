// Describes a promotion request. During a surprise it reports only observations, and leaves the diagnosis to the class.
import { make } from './words.js';

const causes = {
  FirstElection: 'this is the first election',
  CrashConfirmed: 'the leader’s process has exited',
  LeaseExpired: 'the leader’s lease expired',
  Resigned: 'the leader resigned',
  HandedOver: 'the leader released the leadership',
  Unhealthy: 'the leader reported that it is unhealthy',
  ServiceFailed: 'a leader service failed',
  SessionReplaced: 'the leader’s process restarted',
  Goodbye: 'the leader shut down',
  Operator: 'an operator removed the leader',
};

const probes = {
  Unknown: 'not attempted yet',
  Answers: 'it responds',
  Refuses: 'connection refused',
  Silent: 'timed out',
};

export const questionOf = ({ candidate }) => candidate ? `Promote ${candidate.member}?` : 'No candidate';

/** Summarizes what an operator has to consider. */
export function summaryOf({ evidence, why }, isSecret) {
  const who = evidence.oldLeader?.member ?? 'The old leader';
  if (isSecret) return `The cluster has lost contact with ${who}. Check the evidence before you decide.`;

  // A confirmed cause takes precedence over the probe, whose result changes when the process restarts.
  if (['HandedOver', 'Goodbye', 'Resigned'].includes(evidence.cause)) return `${who} shut down gracefully and released the leadership.`;
  if (why?.includes('automatic promotions')) return `The limit is reached: ${why}. Another one may not help.`;
  if (evidence.cause === 'CrashConfirmed')
    return `${who} crashed: its process has exited${evidence.oldLeaderAddress === 'Answers' ? ', and a new one is starting' : ''}.`;
  const state = {
    Refuses: `${who} is probably down: its address refuses connections.`,
    Silent: `${who} does not respond: it may be dead, frozen or partitioned.`,
    Answers: `${who} responds, so its process may be alive.`,
  }[evidence.oldLeaderAddress] ?? `${who} is no longer the leader: ${causes[evidence.cause] ?? evidence.cause}.`;
  return `${state} ${evidence.leaseHasRunOut ? 'Its lease has expired.' : 'Its lease may still be valid.'}`;
}

/** Lists the evidence, and marks what argues against a promotion. */
export function evidenceOf({ evidence, why }, isSecret) {
  const { oldLeader, oldLeaderAddress, connected, members, quorum } = evidence;
  const who = oldLeader?.member ?? 'the old leader';
  const line = (text, isAgainst) => make('li', text, isAgainst ? 'against' : '');
  const probe = (by, result) => line(`Probe of ${who} by ${by}: ${probes[result] ?? result}.`, result === 'Answers');
  return [
    probe('the coordinator', oldLeaderAddress),
    ...(evidence.sightings ?? []).map(sighting => probe(sighting.by, sighting.address)),
    ...isSecret ? [] : [line(`Cause of the vacancy: ${causes[evidence.cause] ?? evidence.cause}.`)],
    line(`${connected} of ${members} members are connected, and a majority is ${quorum}.`, connected <= quorum),
    ...evidence.candidates.map(({ member, rank, excluded }) => rank
      ? line(`${member} is eligible, with rank ${rank}.`)
      : line(`${member} is not eligible${isSecret ? '' : `: ${excluded}`}.`, true)),
    line(`Reason for the request: ${why}.`),
  ];
}
