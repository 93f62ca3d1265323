// What comes of it when a leader is taken away: said before it is done, and looked up afterwards.

import { h, bdi } from './dom.js';
import { readOverview, readSelection } from './api.js';
import { displayName } from './keys.js';
import { effectiveSettings } from './policy.js';
import { count } from './words.js';

const TIMEOUT_MS = 5000;
const POLL_MS = 250;
const MAX_SHOWN = 4;

/** The rows of the elections that a member leads or led last, optionally only one. */
export const rowsOf = async (member, name = '') => (await readSelection({ member, name })).filter(row => !name || row.name === name);

/** Whether a row's policy may require approval of the next leader. A limit on the label also applies to an automatic handover. */
export function needsApproval({ policy }, isDrain) {
  const { automaticHandover, withinLabel } = effectiveSettings(policy);
  return policy.name !== 'automatic' && !(isDrain && automaticHandover && !withinLabel);
}

/** For the elections that are released: which will have no leader, and how to avoid that. Warnings come first. */
export function outlook(released, isDrain) {
  const awaiting = new Set(released.filter(row => needsApproval(row, isDrain) && !row.isPaused && row.standbys > 0));
  const isSummarized = awaiting.size > 1;
  const problems = released.filter(row => !isSummarized || !awaiting.has(row)).map(row => [row, problemOf(row, isDrain)]).filter(([, problem]) => problem);
  const others = released.filter(row => !problemOf(row, isDrain));
  return [
    isSummarized ? h('p', { class: 'caution' }, bdi(released[0].leader),
      ` leads ${count(awaiting.size, 'election')} whose policy may require approval. Unless you also approve the handovers, they have no leader until they are approved.`) : null,
    problems.slice(0, MAX_SHOWN).map(([row, problem]) => h('p', { class: 'caution' }, bdi(row.leader), ' leads ', bdi(displayName(row.name)), problem)),
    problems.length > MAX_SHOWN ? h('p', { class: 'caution' }, `${count(problems.length - MAX_SHOWN, 'more election')} may ${isDrain ? 'keep this leader or be left without one' : 'be left without a leader'}.`) : null,
    others.length > 0 ? h('p', { class: 'small' }, 'Another candidate takes over ',
      others.length === 1 ? bdi(displayName(others[0].name)) : count(others.length, 'election'),
      ' once the leader has stopped its work.') : null,
  ].flat().filter(Boolean);
}

function problemOf({ name, policy, isPaused, standbys }, isDrain) {
  const untilThen = isDrain ? 'it keeps its leader' : 'it will have no leader';
  if (isPaused) {
    return `, which is paused: ${untilThen} until it is resumed.`;
  }
  if (standbys === 0) {
    return `, and no other candidate is eligible: ${untilThen} until one is.`;
  }
  if (!needsApproval({ policy }, isDrain)) {
    return null;
  }
  return [
    policy.name === 'operator-approved'
      ? `. Its policy requires approval: it will have no leader until ${policy.approvals > 1 ? `${policy.approvals} operators approve` : 'you approve'}.`
      : '. Its policy may require approval, in which case it will have no leader until you approve.',
    policy.approvals > 1 ? null : [' ', h('button', { type: 'button', 'data-act': 'hand-over', 'data-election': name }, 'Hand over ', bdi(displayName(name)), ' first')],
  ];
}

/** Reads rows until each has a request, or the time is over. Returns the last rows that were read, or null if every read failed. */
async function poll(readRows, timeout = TIMEOUT_MS) {
  const until = performance.now() + timeout;
  let rows = null;
  do {
    await new Promise(resolve => setTimeout(resolve, POLL_MS));
    rows = await readRows().catch(() => null) ?? rows;
  } while (!rows?.every(row => row.request) && performance.now() < until);
  return rows;
}

/** Waits briefly for the successor of a leader that has resigned. Returns the row if it has none, or null if it is unreadable. */
export async function leftVacant({ name, leader, term }) {
  const rows = await poll(async () => (await rowsOf(leader, name)).filter(row => row.term === term));
  return rows?.filter(row => !row.leader) ?? null;
}

/**
 * Returns the rows that a drained member still leads or has left vacant, or null if they cannot be read. It may have become a leader after
 * the rows `before` were read. A drain that awaits another operator has released nothing, so there is nothing to wait for.
 */
export function leftByDrain(member, before, isPending) {
  const earlierVacancies = new Map(before.filter(row => !row.leader).map(row => [row.name, row.term]));
  return poll(async () => (await rowsOf(member)).filter(row => earlierVacancies.get(row.name) !== row.term), isPending ? 0 : TIMEOUT_MS);
}

const rowsOfAll = async members => (await Promise.all([...new Set(members)].map(member => rowsOf(member)))).flat();

/** The rows of the elections that drained leaders release once a member is undrained, because it becomes their standby. */
export async function releasedByUndrain(name) {
  const { members } = await readOverview({ limit: 1 });
  const isHealthy = members.some(member => member.name === name && !member.unfit);
  const leaders = members.filter(member => isHealthy && member.drained && member.leaderships > 0).map(member => member.name);
  return (await rowsOfAll(leaders)).filter(row => row.drainedStandbys?.includes(name));
}

/** One warning for each drained leader of the rows. */
export const undrainOutlook = released => [...new Set(released.map(row => row.leader))].map(leader => {
  const led = released.filter(row => row.leader === leader);
  const elections = led.length === 1 ? displayName(led[0].name) : count(led.length, 'election');
  return h('p', { class: 'caution' }, bdi([
    `${leader} is drained, and will now release ${elections}.`, successorNote(led), `To keep ${leader} as the leader, undrain it first.`,
  ].filter(Boolean).join(' ')));
});

/** Returns the released rows that have no successor yet, or null if they cannot be read. */
export function leftByRelease(released) {
  const terms = new Map(released.map(row => [row.name, row.term]));
  return poll(async () => (await rowsOfAll(released.map(row => row.leader))).filter(row => terms.get(row.name) === row.term));
}

/** Names the elections that a member still leads. */
export function stillLeads(led) {
  const names = led.slice(0, MAX_SHOWN).map(row => displayName(row.name)).join(', ');
  return `${led[0].leader} still leads ${names}${led.length > MAX_SHOWN ? ` and ${count(led.length - MAX_SHOWN, 'more election')}` : ''}`;
}

/** Whether the successors of a drained member need approval, as a sentence; null if none does. */
export function successorNote(led) {
  const awaiting = led.filter(row => needsApproval(row, true));
  if (awaiting.length === 0) {
    return null;
  }
  const verb = awaiting.every(row => row.policy.name === 'operator-approved') ? 'will' : 'may';
  return `Its successor ${verb} need approval${led.length > 1 ? ` in ${count(awaiting.length, 'election')}` : ''}.`;
}
