// What comes of it when a leader is taken away: said before it is done, and looked up afterwards.

import { h, bdi } from './dom.js';
import { readSelection } from './api.js';
import { displayName } from './keys.js';
import { count } from './words.js';

const TIMEOUT_MS = 5000;
const POLL_MS = 250;
const MAX_SHOWN = 4;

/** The rows of the elections that a member leads or led last, optionally only one. */
export const rowsOf = async (member, name = '') => (await readSelection({ member, name })).filter(row => !name || row.name === name);

/** Whether a row's policy may require approval of the next leader. */
export const needsApproval = ({ policy }, isDrain) => policy.name !== 'automatic' && !(isDrain && policy.automaticHandover);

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

/** Waits a little until it is known what became of them; gives those that nobody leads. */
export async function leftVacant(released) {
  const until = performance.now() + TIMEOUT_MS;
  const terms = new Map(released.map(row => [row.name, row.term]));
  let left = released;
  while (left.some(row => !row.request) && performance.now() < until) {
    await new Promise(resolve => setTimeout(resolve, POLL_MS));
    const rows = await rowsOf(released[0].leader, released.length === 1 ? released[0].name : '').catch(() => left);
    left = rows.filter(row => terms.get(row.name) === row.term);
  }
  return left.filter(row => !row.leader);
}
