// Promotion requests, with what speaks for and against them.

import { h, bdi } from './dom.js';
import { approvalCounts, offeredCandidate } from './approvals.js';
import { candidateTable } from './candidates.js';
import { displayName } from './keys.js';
import { forElection } from './permissions.js';
import { rejectedCandidates, rejectionAdvice } from './rejections.js';
import { ago, causeOf, duration, reachabilityOf, sentence, session, timeOf, vacancyOf, vacantFor } from './words.js';

/** A vacancy without a request: its duration and cause, and the command that ends it. */
export const vacancyCard = election => h('article', { 'data-key': 'vacancy', class: 'no-request', 'aria-label': `${displayName(election.name)} has no leader` },
  headline(election),
  h('p', null, bdi(sentence(election.whyVacant ?? vacancyOf(election.cause)))),
  rejectionAdvice(election),
  h('div', { class: 'actions' }, nextStepButton(election)));

/** The next step is a CLI command line, whose first word is the command. */
export function nextStepButton({ name, nextStep }) {
  const act = nextStep?.split(' ', 1)[0];
  const text = { resume: 'Resume', promote: 'Promote', explain: 'Explain' }[act];
  return text ? h('button', { type: 'button', ...(act === 'explain' ? {} : forElection(name)), 'aria-label': `${text}: ${displayName(name)}`, 'data-key': act, 'data-act': act, 'data-election': name }, text) : null;
}

const headline = election => h('p', { class: 'vacancy' }, bdi(displayName(election.name)), ` has had no leader for ${vacantFor(election)}`);

/** The open request of an election. What an operator has to know first stands first: that nobody leads, and for how long. */
export function requestCard(election) {
  const request = election.request;
  const evidence = request.evidence;
  const offered = offeredCandidate(request);
  const margin = evidence.connected - evidence.quorum;
  const button = (act, kind, text) => h('button', { type: 'button', class: kind, ...forElection(election.name), 'data-act': act, 'data-election': election.name }, text);
  return h('article', { 'data-key': `request-${request.number}`, class: 'request', 'aria-label': `Promotion request ${request.number} for ${displayName(election.name)}` },
    h('div', { class: 'request-head' },
      h('div', null,
        headline(election),
        h('p', null, h('strong', null, question(election, offered)), ' ', bdi(sentence(request.why))),
        rejectionAdvice(election)),
      h('div', { class: 'actions' },
        election.pause ? button('resume', 'primary', 'Resume') : button('approve', 'primary', offered ? `Approve ${offered}` : 'Approve'),
        button('reject', 'danger', 'Reject'))),
    h('div', { class: 'columns' },
      h('div', null,
        h('h3', { class: 'caption' }, 'Evidence'),
        h('dl', null,
          pair('Cause', bdi(sentence(election.whyVacant ?? vacancyOf(evidence.cause)))),
          evidence.oldLeader ? oldLeader(evidence) : null,
          pair('Voters', `${evidence.connected} of ${evidence.members} connected; ${margin <= 0 ? 'no' : margin} more may fail`, margin <= 0 ? 'warn' : null),
          pair('Opened', [h('time', { datetime: request.openedAt }, timeOf(request.openedAt)), `, ${ago(request.openedAt)}`])),
        list('Approvals', request.approvals.map(approval))),
      h('div', null,
        h('h3', { class: 'caption' }, 'Candidates as of this revision'),
        candidateTable(evidence.candidates, true, election.passedOver)),
      h('div', null, list('Probes of the old leader’s address', sightings(evidence))),
      h('div', null, list('Recent promotions', evidence.recentPromotions.toReversed().map(promotion)))),
    h('p', { class: 'badges' },
      h('span', { class: 'badge' }, `request ${request.number}`),
      h('span', { class: 'badge' }, `revision ${request.revision}`),
      approvalCounts(request).map(text => h('span', { class: 'badge' }, text)),
      request.isEscalated ? h('span', { class: 'badge bad' }, 'timed out and escalated') : null,
      h('span', { class: 'digest' }, 'Evidence SHA-256: ', h('code', null, request.evidenceDigest))));
}

function question(election, offered) {
  const { pause, request: { candidate } } = election;
  if (pause) {
    return 'Resume the election before you approve.';
  }
  if (!candidate) {
    return rejectedCandidates(election).length > 0 ? 'Only rejected or timed-out candidates remain.' : 'No candidate is eligible.';
  }
  return ['Promote ', bdi(offered), offered === candidate.member ? null : [' instead of the proposed ', bdi(candidate.member)], '?'];
}

// The causes that show that the process has stopped the work. A frozen process can lose its lease, be deposed or rejoin, and then write.
const STOPPED = ['CrashConfirmed', 'Goodbye', 'HandedOver', 'Resigned', 'Unhealthy', 'ServiceFailed'];

function canAct({ leaseHasRunOut, cause, isOldLeaderReplaced }) {
  if (!leaseHasRunOut) {
    return ['Yes: its lease may still be valid', 'bad'];
  }
  return isOldLeaderReplaced || STOPPED.includes(cause)
    ? ['No: its leadership has ended', 'good']
    : ['Its leadership has ended, but a late write is possible', null];
}

const oldLeader = evidence => [
  pair('Old leader', bdi(session(evidence.oldLeader))),
  pair('Can it still act?', ...canAct(evidence)),
  evidence.isOldLeaderReplaced
    ? pair('Its process', ['has exited; a new one responds at its address, so ', bdi(evidence.oldLeader.member), ' will rejoin'], 'warn')
    : pair('Its address', reachabilityOf(evidence.oldLeaderAddress)),
];

const pair = (term, value, kind) => [h('dt', null, term), h('dd', { class: kind }, value)];

const list = (title, items) => (items.length > 0 ? [h('h3', { class: 'caption' }, title), h('ul', { class: 'plain' }, items)] : null);

// One line per result, because every member probes. Only the coordinator has a time of last contact that means anything.
function sightings(evidence) {
  const coordinator = evidence.candidates.find(candidate => candidate.isCoordinator)?.member;
  const contact = evidence.sightings.find(seen => (seen.heardMsAgo ?? null) !== null && seen.by === (coordinator ?? seen.by));
  return [
    ...[...new Set(evidence.sightings.map(seen => seen.address))].map(address => h('li', null,
      h('strong', null, bdi(evidence.sightings.filter(seen => seen.address === address).map(seen => seen.by).join(', '))), `: it ${reachabilityOf(address)}`)),
    ...(contact ? [h('li', null, h('strong', null, bdi(contact.by)), `: last contact ${duration(contact.heardMsAgo)} before this revision`)] : []),
  ];
}

const approval = given => h('li', null, h('strong', null, bdi(given.by.actor)), ' for ', bdi(given.candidate), given.force ? ', forced' : '', given.by.reason ? [': ', bdi(given.by.reason)] : null);

const promotion = record => h('li', null, `Term ${record.term}: `, h('strong', null, bdi(record.leader.member)), ' at ', h('time', { datetime: record.at }, timeOf(record.at)), ` (${causeOf(record.cause)})`);
