// The details of an election: its request or vacancy, its policy and history, and the commands.

import { h, bdi } from './dom.js';
import { candidateTable } from './candidates.js';
import { displayName } from './keys.js';
import { describePause } from './pauses.js';
import { forElection } from './permissions.js';
import { effectiveSettings } from './policy.js';
import { rejectionOf } from './rejections.js';
import { requestCard, vacancyCard } from './requests.js';
import { timeline } from './times.js';
import { causeOf, count, duration, policyOf, session, timeOf, timeoutActionOf, vacantBefore } from './words.js';

/** A button that opens the dialog of a command. */
export const commandButton = (name, act, text, { kind, isOff } = {}) => h('button',
  { type: 'button', class: kind, ...forElection(name, isOff), 'aria-label': `${text}: ${displayName(name)}`, 'data-key': act, 'data-act': act, 'data-election': name }, text);

const failedTerm = (label, failure) => (failure
  ? h('p', { class: 'small' }, `${label}: `, bdi(failure.member), ` in term ${failure.term}`, failure.at ? [', at ', time(failure.at)] : null,
    ' (', bdi(failure.error ?? causeOf(failure.cause)), ').')
  : null);

/** The content of an expanded row. Without a majority there is no leader, whatever the last known state. */
export const electionDetails = (election, { outage, members }, times) => [
  outage || election.leader ? null : election.request ? requestCard(election) : vacancyCard(election),
  h('article', { 'data-key': 'facts', class: 'facts', 'aria-label': `Election ${displayName(election.name)}` },
    outage ? h('p', null, h('span', { class: 'vacant' }, 'No member can lead'), ' without a majority.')
      : election.leader ? h('p', null, h('strong', { class: 'current' }, bdi(election.leader.member)), ` leads in term ${election.term}, since `, time(election.since), '.')
        : null,
    failedTerm('Last failure', election.repeatedFailure ?? election.periodicFailure),
    failedTerm('Last lost leader', election.repeatedLoss),
    notes(election).map(note => h('p', { class: 'small' }, note)),
    timeline(election, members, times),
    commandsOf(election, Boolean(outage)),
    h('details', { 'data-key': 'more' },
      h('summary', null, 'Terms and candidates'),
      h('div', { class: 'columns' },
        h('div', null, h('h3', { class: 'caption' }, 'Terms, newest first'), history(election)),
        h('div', null, h('h3', { class: 'caption' }, 'Candidates'), candidateTable(election.candidates, false, election.passedOver))))),
];

const notes = ({ name, policy, isPolicySetByOperator, configuredPolicy, pause, handOver, quarantined, passedOver, candidates }) => [
  displayName(name) !== name && ['Name in commands: ', h('code', null, name)],
  ['Policy ', h('strong', null, bdi(policy.name)), `: ${policyOf(policy.name)}`, settingsOf(policy), '.'],
  isPolicySetByOperator && [h('strong', null, 'An operator has overridden the configured policy'),
    configuredPolicy ? [', ', bdi(configuredPolicy.name), settingsOf(configuredPolicy)] : null,
    '. To restore it, run ', h('code', null, `failover policy reset ${name} --reason TEXT`), '.'],
  pause && ['Paused ', describePause(pause)],
  handOver && [handOver.isResignation ? 'Resignation of ' : 'Handover from ', bdi(handOver.from),
    handOver.isResignation ? null : [' to ', handOver.target ? bdi(handOver.target) : 'the best candidate'], ', requested by ', bdi(handOver.by.actor), '.'],
  ...quarantined.map(quarantine => [bdi(quarantine.member), ` is quarantined for ${duration(quarantine.durationMs)}: ${causeOf(quarantine.cause)}.`]),
  ...candidates.filter(candidate => rejectionOf(candidate, passedOver))
    .map(candidate => [bdi(candidate.member), ' is not proposed again unless it restarts: ', bdi(rejectionOf(candidate, passedOver)), '.']),
].filter(Boolean);

// Routine commands come first, then those that only inspect or rehearse, and disruptive ones last.
function commandsOf({ name, leader, pause, partition }, isOff) {
  const button = (act, text, kind) => commandButton(name, act, text, { kind, isOff });
  return h('div', { 'data-key': 'commands', class: 'actions', role: 'group', 'aria-label': `Commands for ${displayName(name)}` },
    leader ? button('hand-over', 'Hand over', 'primary') : null,
    pause ? button('resume', 'Resume') : button('pause', 'Pause'),
    button('policy', 'Edit policy'),
    h('button', { type: 'button', class: 'link', disabled: isOff, 'data-key': 'explain', 'data-act': 'explain', 'data-election': name }, 'Explain'),
    h('button', { type: 'button', class: 'link', 'data-key': 'audit', 'data-do': 'audit', 'data-name': name }, 'Audit trail'),
    leader ? button('drill', 'Drill', 'link') : null,
    h('span', { 'data-key': 'disruptive', class: 'disruptive' },
      button('promote', 'Promote', 'danger'),
      leader ? button('resign', 'Resign', 'danger') : null,
      leader || partition ? null : button('remove', 'Remove', 'danger')));
}

const time = at => h('time', { datetime: at, title: at }, timeOf(at));

export function settingsOf(whole) {
  const policy = effectiveSettings(whole);
  const settings = [
    policy.approvals > 1 ? `${policy.approvals} operators` : null,
    policy.automaticHandover ? 'planned handovers need no approval' : null,
    policy.requestTimeoutMs ? `after ${duration(policy.requestTimeoutMs)} a request will ${timeoutActionOf(policy.onRequestTimeout)}` : null,
    policy.mostPromotions ? `at most ${count(policy.mostPromotions, 'promotion')} in ${duration(policy.windowMs)}` : null,
    policy.withinLabel ? `within the same ${policy.withinLabel}` : null,
  ].filter(Boolean);
  return settings.length > 0 ? ` (${settings.join('; ')})` : null;
}

const history = election => (election.history.length === 0
  ? h('p', { class: 'small' }, 'This election has not had a leader yet.')
  : h('div', { class: 'scroller', tabindex: '0', role: 'region', 'aria-label': `Terms of ${displayName(election.name)}` }, h('table', null,
    h('thead', null, h('tr', null, ['Term', 'Leader', 'Started', 'Vacancy', 'Cause'].map(title => h('th', { scope: 'col' }, title)))),
    h('tbody', null, election.history.toReversed().map(record => h('tr', null,
      h('td', { class: 'figures' }, String(record.term)),
      h('th', { scope: 'row', title: session(record.leader) }, bdi(record.leader.member)),
      h('td', null, time(record.at)),
      h('td', { class: 'figures' }, vacantBefore(record)),
      h('td', null, causeOf(record.cause))))))));
