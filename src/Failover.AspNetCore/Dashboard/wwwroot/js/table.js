// The table of elections, its filters and its pages.

import { h, bdi, ticking } from './dom.js';
import { commandButton, electionDetails, settingsOf } from './elections.js';
import { displayName } from './keys.js';
import { mayOperate, mayOperateAny, seesAll } from './permissions.js';
import { nextStepButton } from './requests.js';
import { sparkline } from './times.js';
import { count, figure, lasting, sentence, timeOf } from './words.js';

const COLUMNS = ['Election', 'State', 'Leader', 'Term', 'Duration', 'Policy', 'Timeline'];
const MAX_LEADERS = 5;

const CONDITIONS = {
  Escalated: ['bad', 'Approval overdue'],
  Requested: ['warn', 'Awaiting approval'],
  Vacant: ['bad', 'No leader'],
  Failing: ['bad', 'Keeps failing'],
  Paused: ['warn', 'Paused'],
  HandingOver: ['calm', 'Handing over'],
  Led: ['good', 'Led'],
};
const NO_CANDIDATE = ['bad', 'No candidate'];
const ALL_REJECTED = ['bad', 'None proposed'];

const isSelectable = row => Boolean(row) && mayOperate(row.name);

/** The table. `page` has `isOpen(name)`, the `selection`, and the `times` for the timelines. */
export function electionTable(status, page) {
  if (status.rows.length === 0) {
    return status.totals.elections > 0
      ? h('p', { class: 'empty' }, 'No election matches the filters. ', h('button', { type: 'button', class: 'link', 'data-do': 'clear-filters' }, 'Clear the filters'))
      : h('p', { class: 'empty' }, seesAll() ? 'There are no elections yet.' : 'There are no elections that you may view.');
  }
  const selectable = status.rows.map(row => row.election).filter(isSelectable);
  const canSelect = status.totals.elections > 1 && selectable.length > 0;
  const isAll = selectable.every(row => page.selection.has(row.name));
  return h('table', { class: `grid elections${canSelect ? ' selectable' : ''}` },
    h('thead', null, h('tr', null,
      h('th', { scope: 'col', class: 'select' }, canSelect ? checkbox('select-page', null, isAll, 'Select the elections on this page') : hidden('Selection')),
      COLUMNS.map(title => h('th', { scope: 'col', class: title.toLowerCase() }, title)),
      h('th', { scope: 'col', class: 'action' }, hidden('Action')))),
    status.rows.map(({ election, set }) => (set ? setRows(set, status) : electionRows(election, status, page, canSelect))));
}

function electionRows(row, status, { isOpen, selection, times }, canSelect) {
  const details = isOpen(row.name) ? status.details.find(election => election.name === row.name) : null;
  const classes = ['election', row.set && 'partition', row.set?.endsWith('~*') && 'keyed', details && 'open', selection.has(row.name) && 'selected'];
  return h('tbody', { 'data-key': row.name, class: classes.filter(Boolean).join(' ') },
    h('tr', { class: 'summary', 'data-do': 'toggle', 'data-name': row.name },
      cell('select', canSelect && isSelectable(row) ? checkbox('select', row.name, selection.has(row.name), `Select ${displayName(row.name)}`) : null),
      nameCell(displayName(row.name), Boolean(details)),
      cell('state', stateBadge(stateOf(row))),
      cell('leader', leaderOf(row, status.outage)),
      h('td', { class: 'term', title: `Term ${row.term}` }, figure(row.term)),
      cell('duration', status.outage ? '–' : h('time', { datetime: row.since, title: `Since ${timeOf(row.since)}` }, ticking(lasting(row.since)), hidden(`since ${timeOf(row.since)}`))),
      cell('policy', [bdi(row.policy.name), row.isPolicySetByOperator ? overrideMark('override') : null]),
      cell('timeline', sparkline(row, times)),
      cell('action', status.outage ? null : actionOf(row))),
    details ? h('tr', { class: 'details' }, h('td', { colspan: COLUMNS.length + 2 }, electionDetails(details, status, times))) : null);
}

function leaderOf(row, outage) {
  if (outage) {
    return h('span', { class: 'old' }, row.leader ? ['Last leader: ', bdi(row.leader)] : bdi(row.vacancy));
  }
  return row.leader
    ? [h('strong', { class: 'current' }, bdi(row.leader)), row.standbys === 0 ? [' ', h('span', { class: 'aside' }, 'no standby')] : null]
    : h('span', { class: 'old', title: sentence(row.whyVacant) }, bdi(row.vacancy), row.isPaused ? '; paused' : null);
}

function actionOf(row) {
  const { request } = row;
  if (row.isPaused) {
    return commandButton(row.name, 'resume', 'Resume');
  }
  if (!request) {
    return nextStepButton(row);
  }
  if (!request.candidate) {
    return nextStepButton({ name: row.name, nextStep: 'explain' });
  }
  return [
    request.approvalsNeeded > 1 ? h('span', { class: 'aside' }, `${request.approvals} of ${request.approvalsNeeded} `) : null,
    commandButton(row.name, 'approve', `Approve ${request.offered ?? request.candidate}`, { kind: 'good' }),
  ];
}

function setRows(set, { outage }) {
  const { elections, led } = set.totals;
  const leaders = Object.entries(set.leaders).map(([member, number]) => `${member} ${number}`);
  const more = leaders.length > MAX_LEADERS ? ` and ${count(leaders.length - MAX_LEADERS, 'other member')}` : '';
  const isGroup = set.name.endsWith('~*');
  return h('tbody', { 'data-key': `set:${set.name}`, class: 'set' },
    h('tr', { class: 'summary', 'data-do': 'expand', 'data-name': set.name },
      cell('select'),
      nameCell(set.name, set.isExpanded, h('span', { class: 'aside' }, count(elections, isGroup ? 'election' : 'partition'))),
      cell('state', stateBadge(stateOfSet(set))),
      h('td', { class: 'leader', colspan: 3, title: leaders.join(', ') },
        h('strong', null, `${figure(led)} of ${figure(elections)} led`),
        leaders.length > 0 ? ['; ', bdi(leaders.slice(0, MAX_LEADERS).join(', ')), more] : null),
      cell('policy', [policyOfSet(set), set.policyOverrides > 0 ? overrideMark(count(set.policyOverrides, 'override')) : null]),
      cell('timeline'),
      cell('action', h('button', { type: 'button', disabled: Boolean(outage) || !mayOperateAny(), 'data-do': 'set-commands', 'data-name': set.name, 'aria-label': `Commands for ${set.name}` }, 'Commands …'))));
}

const policyOfSet = ({ policy }) => (policy
  ? h('span', { title: `${policy.name}${settingsOf(policy) ?? ''}` }, bdi(policy.name))
  : h('span', { title: 'The policies of its elections differ.' }, 'mixed'));

const overrideMark = text => [' ', h('small', { class: 'override', title: 'An operator has overridden the configured policy.' }, text)];

const cell = (name, content) => h('td', { class: name }, content);

const hidden = text => h('span', { class: 'hidden-text' }, text);

const nameCell = (name, isOpen, aside) => h('th', { scope: 'row', class: 'name' },
  h('button', { type: 'button', class: 'disclosure', 'aria-expanded': String(isOpen) }, bdi(name)), aside ? [' ', aside] : null);

const stateBadge = ([kind, text]) => h('span', { class: `state-badge ${kind}` }, text);

function stateOf({ condition, request, isPaused, standbys }) {
  if (request && isPaused) {
    return CONDITIONS.Vacant;
  }
  if (request && !request.candidate) {
    return standbys > 0 && !request.hasOtherCandidate ? ALL_REJECTED : NO_CANDIDATE;
  }
  return CONDITIONS[condition];
}

function stateOfSet({ condition, totals }) {
  if (hasOnlyRequestsWithoutCandidate(totals)) {
    return NO_CANDIDATE;
  }
  return condition === 'Vacant' && totals.led > 0 ? ['bad', `${figure(totals.elections - totals.led)} vacant`] : CONDITIONS[condition];
}

const hasOnlyRequestsWithoutCandidate = ({ requests, requestsWithoutCandidate }) => requests > 0 && requestsWithoutCandidate === requests;

function labelOfRequests(totals) {
  if (hasOnlyRequestsWithoutCandidate(totals)) {
    return 'Awaiting a candidate';
  }
  return totals.requestsWithoutCandidate > 0 ? 'Awaiting a candidate or approval' : 'Awaiting approval';
}

const checkbox = (action, name, isOn, label) =>
  h('label', { class: 'check' }, h('input', { type: 'checkbox', checked: isOn, 'data-do': action, 'data-name': name, 'aria-label': label }));

/** The buttons that filter by state, with their counts. */
export const stateFilters = ({ elections, led, requests, requestsWithoutCandidate, paused, handovers }, chosen) =>
  [['', 'All', elections], ['vacant', 'Vacant', elections - led], ['awaiting-approval', labelOfRequests({ requests, requestsWithoutCandidate }), requests], ['paused', 'Paused', paused], ['handover', 'Handover', handovers], ['led', 'Led', led]]
    .map(([state, label, number]) => h('button', { type: 'button', 'aria-pressed': String(state === chosen), 'data-do': 'state', 'data-name': state },
      `${label} `, h('span', { class: 'figures' }, figure(number))));

/** The position in a paged table and the buttons that turn it; nothing if there is one page. */
export function pageButtons(action, noun, offset, size, total) {
  const page = Math.floor(offset / size) + 1;
  const last = Math.ceil(total / size);
  const button = (text, label, to, isOff) =>
    h('button', { type: 'button', disabled: isOff, 'aria-label': `${label} page of ${noun}`, 'data-do': action, 'data-name': to }, text);
  return last <= 1 ? [] : [
    h('span', { class: 'figures' }, `${figure(offset + 1)}–${figure(Math.min(total, offset + size))} of ${figure(total)}`),
    button('«', 'First', 1, page === 1), button('‹', 'Previous', page - 1, page === 1),
    button('›', 'Next', page + 1, page === last), button('»', 'Last', last, page === last),
  ];
}
