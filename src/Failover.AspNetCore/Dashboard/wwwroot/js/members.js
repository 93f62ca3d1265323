// The table of members, worst first.

import { h, bdi, ticking } from './dom.js';
import { successors } from './commands.js';
import { forMember, forVoters } from './permissions.js';
import { figure, labelsOf } from './words.js';

/** Whether a non-voting member stopped after a drain. That was planned, and it is listed only because the drain applies if it returns. */
export const hasLeft = member => member.isJoined && member.isUp === false && Boolean(member.drained);

/** The members whose name, address or labels contain every word, worst first. */
export function findMembers(members, text) {
  const words = text.toLowerCase().split(/\s+/);
  const severity = member => [member.isUp === false && !member.isJoined, member.isUp === false && !member.drained, member.unfit, member.drained && !hasLeft(member), !member.isJoined, !hasLeft(member), true].findIndex(Boolean);
  return members
    .filter(member => words.every(word => `${member.name} ${member.clusterAddress} ${labelsOf(member.labels)}`.toLowerCase().includes(word)))
    .sort((a, b) => severity(a) - severity(b));
}

/** The table. `leaseMs` is the time left on the lease of the member that serves the page. */
export const memberTable = (members, status, leaseMs) => (members.length === 0
  ? h('p', { class: 'empty' }, 'No member matches the search.')
  : h('table', { class: 'grid members' },
    h('thead', null, h('tr', null, ['Member', 'State', 'Role', 'Leads', 'Address'].map(title => h('th', { scope: 'col' }, title)),
      h('th', { scope: 'col' }, h('span', { class: 'hidden-text' }, 'Actions')))),
    h('tbody', null, members.map(member => row(member, status, leaseMs)))));

const row = (member, status, leaseMs) => h('tr', { 'data-key': member.name, class: member.isUp === false && !hasLeft(member) ? 'down' : null },
  h('th', { scope: 'row', class: 'name' },
    h('span', { class: `swatch member-${status.members.indexOf(member) % 7}`, 'aria-hidden': 'true' }), bdi(member.name),
    member.isUp && member.session ? h('p', { class: 'aside' }, `session ${member.session.incarnation}`,
      member.name === status.member ? ticking(', lease ', h('span', { class: 'figures' }, `${(leaseMs / 1000).toFixed(1)} s`)) : null) : null),
  h('td', { class: 'state' },
    stateBadge(member),
    member.unfit ? h('p', { class: 'aside' }, bdi(member.unfit)) : null,
    member.drained ? h('p', { class: 'aside' }, 'Drained by ', bdi(member.drained.actor), ': ', bdi(member.drained.reason)) : null),
  h('td', { class: 'role' }, member.isJoined ? 'Non-voting' : 'Voter',
    member.name === status.coordinator && status.hasSession ? [' ', h('span', { class: 'badge calm' }, 'coordinator')] : null),
  h('td', { class: 'leads' }, member.leaderships > 0
    ? h('button', { type: 'button', class: 'link', 'aria-label': `Show the ${figure(member.leaderships)} led by ${member.name}`, 'data-do': 'led-by', 'data-name': member.name }, figure(member.leaderships))
    : member.isCandidate ? '0' : h('span', { class: 'old', title: 'Not a candidate' }, '–')),
  h('td', { class: 'address' }, bdi(member.clusterAddress || '–'), labelsOf(member.labels) ? h('p', { class: 'aside' }, bdi(labelsOf(member.labels))) : null),
  h('td', { class: 'action' },
    draining(member).map(([act, words]) => button(act, member, words, forMember(member.name, Boolean(status.outage)))),
    voting(member, status).map(([act, words]) => button(act, member, words, { class: 'link', ...forVoters(Boolean(status.outage)) }))));

function stateBadge(member) {
  const [kind, text] = member.isUp === null ? ['plain', 'Unknown']
    : !member.isUp ? (hasLeft(member) ? ['plain', 'Stopped'] : ['bad', 'Down'])
      : member.unfit ? ['bad', 'Unhealthy']
        : member.drained ? ['warn', 'Drained'] : ['good', 'Up'];
  return h('span', { class: `state-badge ${kind}` }, text);
}

const button = (act, { name }, words, attributes) =>
  h('button', { type: 'button', ...attributes, 'data-key': act, 'data-act': act, 'data-member': name, 'aria-label': `${words}: ${name}` }, words);

// A witness never leads, so draining it has no effect.
const draining = member => (member.drained ? [['undrain', 'Undrain']] : member.isCandidate ? [['drain', 'Drain']] : []);

/** What can be done about its vote: nothing that would be refused in any case. */
function voting(member, status) {
  if (member.isJoined) {
    return member.canGetVote ? [['add-member', 'Add as voter']] : [];
  }
  return [
    !member.session && successors(status).length > 0 ? ['replace-member', 'Replace'] : null,
    !member.session ? ['move-member', 'Move'] : null,
    status.members.filter(other => !other.isJoined).length > 1 ? ['remove-member', 'Remove voter'] : null,
  ].filter(Boolean);
}
