// What operators may do: for each command its words, its fields, and the body that is sent. What a command names (request, revision,
// term) is what was shown when its dialog was opened.

import { hasOtherCandidate, offeredCandidate } from './approvals.js';
import { balance } from './balance.js';
import { isOut } from './candidates.js';
import { bdi, h } from './dom.js';
import { candidateChoice, choice, field, reason, tick } from './fields.js';
import { displayName } from './keys.js';
import { needsApproval, releasedByUndrain, rowsOf, undrainOutlook } from './outlook.js';
import { describePause, isPausedAgain } from './pauses.js';
import { mayOperate } from './permissions.js';
import { policyFields, policyFrom } from './policy.js';
import { needsSeveralOperators, rejectionAdvice, rejectionOf } from './rejections.js';
import { count } from './words.js';

const approvalsOf = ({ approvals }) =>
  (approvals.length === 0 ? '' : ` Approved so far: ${approvals.map(given => `${given.candidate} by ${given.by.actor}`).join(', ')}.`);

export const FINALITY = 'Removal is final. If an election is created again, its first leader needs no approval unless ApproveFirstLeader is set.';

export const lastCandidate = policy => 'There is no other candidate. The election will have no leader until a candidate starts or restarts, '
  + (needsSeveralOperators(policy) ? 'because one operator cannot promote under its policy.' : 'or you promote a member.');

export const forbiddenPromotion = ({ policy }) =>
  (needsSeveralOperators(policy) ? `The policy requires ${policy.approvals} approvals, so the cluster will reject a promotion by one operator.` : null);

const PAUSES = [['', 'Until it is resumed'], ['300000', '5 minutes'], ['900000', '15 minutes'], ['3600000', '1 hour'], ['28800000', '8 hours']];

const others = election => [['', 'The best other candidate'],
  ...election.candidates.filter(candidate => candidate.member !== election.leader?.member).map(candidate => [candidate.member, named(candidate)])];

const named = candidate => (candidate.excluded ? `${candidate.member} (${candidate.excluded})` : candidate.rank ? `${candidate.member} (rank ${candidate.rank})` : candidate.member);

const onlyEligible = candidates => (candidates.length === 1 ? candidates[0].member : undefined);

const target = (form, body) => (form.get('target') ? { ...body, target: form.get('target') } : body);

function promotionField({ candidates, leader, passedOver }) {
  const standbys = candidates.filter(candidate => candidate.member !== leader?.member);
  const eligible = standbys.filter(candidate => !candidate.excluded);
  const options = standbys.map(candidate => [candidate.member, named({ ...candidate, excluded: candidate.excluded ?? rejectionOf(candidate, passedOver) })]);
  return field('Candidate', candidateChoice(options, onlyEligible(eligible)), eligible.length > 1 ? 'The list is alphabetical. Explain shows the ranking.' : null);
}

// An approved drain checks its outcome under every policy except these two.
const isGuarded = ({ policy }) => policy.name !== 'automatic' && !(policy.name === 'operator-approved' && policy.automaticHandover);

const approvalOption = (rows, isDrain, isPending = false) =>
  (rows.some(row => (isDrain ? isGuarded(row) : needsApproval(row, false)) && mayOperate(row.name)) ? tick('approve', 'Also approve the handovers', isPending) : null);

const approval = form => (form.has('approve') ? { approve: true } : {});

/** By the word in the route, with "-member" where it changes who votes. `subject` is an election, or a member. */
export const commands = {
  'approve': {
    title: election => ['Approve a leader for ', bdi(displayName(election.name))],
    text: ({ request }) => `Request ${request.number}, revision ${request.revision}. The candidate is promoted once it has ${count(request.approvalsNeeded, 'approval')}.${approvalsOf(request)}`,
    fields: ({ request }) => [
      field('Candidate', candidateChoice(request.evidence.candidates.map(candidate => [candidate.member, named(candidate), isOut(candidate) && !candidate.canForce]),
        offeredCandidate(request) ?? onlyEligible(request.evidence.candidates.filter(candidate => !isOut(candidate)))),
        request.approvals.length > 0 ? 'Approvals of different candidates do not add up, and you cannot change yours.' : null),
      tick('force', 'Force, even if the candidate is ineligible (requires a reason)', false),
      reason(false),
    ],
    body: (form, { request }) => ({ request: request.number, revision: request.revision, candidate: form.get('candidate'), force: form.has('force') }),
    go: 'Approve',
  },
  'reject': {
    title: election => ['Reject the promotion request for ', bdi(displayName(election.name))],
    text: election => `Request ${election.request.number}, revision ${election.request.revision}. ${election.request.candidate?.member ?? 'Its candidate'} is not proposed again during this vacancy, unless it restarts.`,
    caution: election => (hasOtherCandidate(election) ? null : lastCandidate(election.policy)),
    fields: () => [reason(true)],
    body: (_, { request }) => ({ request: request.number, revision: request.revision }),
    go: 'Reject', kind: 'bad',
  },
  'promote': {
    title: election => ['Promote a member for ', bdi(displayName(election.name))],
    text: election => `Promotes a member without a request, after term ${election.term}. ${election.leader ? `${election.leader.member} is the leader. A forced promotion deposes it, which may have to wait until its lease expires.` : 'The election has no leader.'}`,
    caution: forbiddenPromotion,
    advice: rejectionAdvice,
    fields: election => [
      promotionField(election),
      tick('force', 'Force, even if the candidate is ineligible or there is a leader', false),
      reason(true),
    ],
    body: (form, election) => ({ candidate: form.get('candidate'), expectedTerm: election.term, force: form.has('force') }),
    go: 'Promote', kind: 'bad',
  },
  'hand-over': {
    title: election => ['Hand over ', bdi(displayName(election.name))],
    text: election => `${election.leader.member} stops its leader services and releases the leadership. Its successor leads in term ${election.term + 1}.`,
    fields: election => [field('Successor', choice('target', others(election))), reason(false)],
    body: (form, election) => target(form, { expectedTerm: election.term }),
    go: 'Hand over',
  },
  'resign': {
    title: election => ['Make the leader of ', bdi(displayName(election.name)), ' resign'],
    text: election => `${election.leader.member} releases the leadership and is quarantined. The policy selects its successor.`,
    releases: election => rowsOf(election.leader.member, election.name),
    fields: () => [reason(true)],
    body: (_, election) => ({ expectedTerm: election.term }),
    go: 'Resign', kind: 'bad',
  },
  'pause': {
    title: election => ['Pause ', bdi(displayName(election.name))],
    text: () => 'Suspends promotions and promotion requests. The current leader continues, but it is not replaced if it fails.',
    fields: () => [field('Duration', choice('duration', PAUSES)), reason(true)],
    body: form => (form.get('duration') ? { durationMs: Number(form.get('duration')) } : {}),
    go: 'Pause', kind: 'bad',
  },
  'resume': {
    title: election => ['Resume ', bdi(displayName(election.name))],
    text: () => 'Promotions resume according to the policy.',
    fields: ({ pause }) => [pause ? h('p', null, 'Paused ', describePause(pause)) : null, reason(false)],
    body: () => ({}),
    go: 'Resume',
  },
  'policy': {
    title: election => ['Policy of ', bdi(displayName(election.name))],
    text: election => `Replaces the entire current policy (revision ${election.policyRevision}).`,
    fields: election => [...policyFields(election.policy), reason(true)],
    body: (form, election) => ({ policy: policyFrom(form, election.policy), expectedRevision: election.policyRevision }),
    go: 'Set policy',
  },
  'drill': {
    title: election => ['Drill for ', bdi(displayName(election.name))],
    text: election => `Rehearses a failover: ${election.leader.member} hands the leadership over and takes it back. Both vacancies are real, and are measured.`,
    fields: election => [field('Successor', choice('target', others(election))), reason(false)],
    body: (form, election) => target(form, { expectedTerm: election.term }),
    go: 'Run the drill',
  },
  'remove': {
    title: election => ['Remove the election ', bdi(displayName(election.name))],
    text: () => `Deletes the policy, history and open requests of the election, unless a running member is a candidate. ${FINALITY}`,
    isPreviewed: true,
    fields: () => [reason(true)],
    body: () => ({}),
    go: 'Remove', kind: 'bad',
  },
  'balance': {
    route: 'balance', send: balance, words: { noun: 'election', done: 'handed over' },
    title: ({ name }) => ['Balance ', bdi(name)],
    text: () => 'Distributes the leaderships evenly among the candidates. Each election has no leader during its handover.',
    isPreviewed: true,
    fields: ({ rows }) => [approvalOption(rows, false), reason(false)],
    body: (form, { rows, isAll }) => ({ ...approval(form), ...(isAll ? {} : { select: { name: rows.map(row => row.name) } }) }),
    go: 'Balance',
  },
  'drain': {
    isAboutMember: true,
    title: member => ['Drain ', bdi(member.name)],
    text: ({ pendingDrain }) => 'The member releases its leaderships and is ineligible until it is undrained. A voter keeps its vote and can be the coordinator.'
      + (pendingDrain ? ` Its handovers have ${pendingDrain}, and await another operator.` : ''),
    releases: member => rowsOf(member.name),
    fields: ({ pendingDrain }, _, rows) => [reason(true), approvalOption(rows, true, Boolean(pendingDrain))],
    body: approval,
    go: 'Drain', kind: 'bad',
  },
  'undrain': {
    isAboutMember: true,
    title: member => ['Undrain ', bdi(member.name)],
    text: () => 'The member becomes eligible to lead again.',
    releases: member => releasedByUndrain(member.name),
    outlook: undrainOutlook,
    fields: () => [reason(false)],
    body: () => ({}),
    go: 'Undrain',
  },
  'add-member': {
    isAboutMember: true, path: 'add',
    title: member => ['Add ', bdi(member.name), ' as a voter'],
    text: () => 'The member counts toward the majority and can be the coordinator. A dry run reports how many voters may then fail.',
    fields: () => [reason(true)],
    body: () => ({}),
    go: 'Add voter',
  },
  'remove-member': {
    isAboutMember: true, path: 'remove',
    title: member => ['Remove ', bdi(member.name), ' from the voters'],
    text: ({ session }) => `${session ? 'It continues as a non-voting member and can still lead.' : 'It no longer counts toward the majority.'} A dry run reports how many voters may then fail.`,
    fields: () => [reason(true)],
    body: () => ({}),
    go: 'Remove voter', kind: 'bad',
  },
  'replace-member': {
    isAboutMember: true, path: 'replace',
    title: member => ['Replace ', bdi(member.name)],
    text: () => 'Replaces a permanently lost voter with a non-voting member.',
    fields: (_, status) => [field('New voter', choice('next', successors(status).map(member => [member.name, member.name]))), reason(true)],
    body: form => ({ next: form.get('next') }),
    go: 'Replace', kind: 'bad',
  },
  'move-member': {
    isAboutMember: true, path: 'move',
    title: member => ['Move ', bdi(member.name)],
    text: () => 'The other members connect to the new address from now on. Start the member there with its data directory.',
    fields: member => [
      field('Address', h('input', { type: 'text', name: 'address', required: true, maxlength: 300, autocomplete: 'off', placeholder: member.clusterAddress }), 'Host and port.'),
      reason(true),
    ],
    body: form => ({ address: form.get('address') }),
    go: 'Move',
  },
};

/** The members that could get a vote. */
export const successors = ({ members }) => members.filter(member => member.canGetVote);

/** Where a command is sent. */
export const pathOf = (verb, subject) => commands[verb].route ??
  `${commands[verb].isAboutMember ? 'members' : 'elections'}/${encodeURIComponent(subject.name)}/${commands[verb].path ?? verb}`;

/** What a running dialog should know about what has changed since it was opened; null if nothing has. */
export function changedSince(verb, shown, now) {
  if (now === undefined) {
    return 'The election no longer exists.';
  }
  if (verb === 'approve' || verb === 'reject') {
    return now.request?.number !== shown.request.number ? `Request ${shown.request.number} has been closed.`
      : now.request.revision !== shown.request.revision ? `The request has changed: it is now at revision ${now.request.revision}. Close this dialog and review it.`
        : now.request.approvals.length > shown.request.approvals.length ? `The request has a new approval.${approvalsOf(now.request)}`
          : null;
  }
  if (verb === 'policy') {
    return now.policyRevision === shown.policyRevision ? null : `The policy has changed: it is now at revision ${now.policyRevision}. Close this dialog and review it.`;
  }
  if (verb === 'resume' && isPausedAgain(shown, now)) {
    return [h('strong', null, 'Resuming now would lift a newer pause.'), ' The election was paused again ', describePause(now.pause)];
  }
  if (verb === 'resume' && !now.pause) {
    return 'The election is no longer paused.';
  }
  return shown.term !== now.term || shown.leader?.member !== now.leader?.member
    ? `The election has changed: ${now.leader ? `${now.leader.member} leads in term ${now.term}` : 'it has no leader'}.`
    : null;
}
