// The totals at the top of the page, and the tab's title.

import { h, s, bdi } from './dom.js';
import { displayName } from './keys.js';
import { hasLeft } from './members.js';
import { count, figure, lasting } from './words.js';

const DEFAULT_CLUSTER = 'failover';

/** The cluster's name, unless it is the default, which would only repeat the product's. */
export const clusterName = ({ clusterId }) => (clusterId.toLowerCase() === DEFAULT_CLUSTER ? '' : clusterId);

/** The tab's title, which reports the worst problem first. `status` is null if the page has never been current. */
export const titleOf = (status, whyOutdated) =>
  [whyOutdated ?? problemOf(status), 'Failover', status && clusterName(status)].filter(Boolean).join(' · ');

function problemOf(status) {
  const { elections, led, requests, failing, longestVacancy, vacantSince } = status.totals;
  const others = elections - led > 1 ? ` (and ${figure(elections - led - 1)} more)` : '';
  return status.outage ? 'No majority'
    : longestVacancy ? `${requests > 0 ? `(${requests}) ` : ''}${displayName(longestVacancy)}: no leader for ${lasting(vacantSince)}${others}`
      : failing > 0 ? `${count(failing, 'election')} failing`
        : status.voterWarning ? `${count(status.voters.down.length, 'voter')} down` : '';
}

/** The four tiles. */
export const totalTiles = status => [electionsTile(status), requestsTile(status), votersTile(status), membersTile(status)];

function electionsTile({ totals: { elections, led, paused, failing }, registrationWarnings, failureWarnings }) {
  const vacant = elections - led;
  const note = vacant > 0 ? `${figure(vacant)} without a leader` : failing > 0 ? `${figure(failing)} failing` : elections > 0 ? 'No vacancies' : 'No elections';
  const kind = vacant > 0 || failing > 0 ? 'bad' : failureWarnings?.length > 0 ? 'warn' : elections > 0 ? 'good' : registrationWarnings?.length > 0 ? 'warn' : 'plain';
  return tile('elections', 'Elections led', kind, ratio(led, elections),
    paused > 0 ? `${note}, ${figure(paused)} paused` : note, meter(led, elections));
}

function requestsTile({ totals: { requests, requestsWithoutCandidate, vacantSince }, outage, pendingPlanCount }) {
  const note = outage ? 'Requires a majority' : requestsWithoutCandidate > 0 ? `${figure(requestsWithoutCandidate)} without a candidate`
    : requests > 0 ? `Longest vacancy ${lasting(vacantSince)}`
      : pendingPlanCount > 0 ? 'A drain or balance awaits approval' : 'Nothing to approve';
  return tile('requests', 'Requests waiting', requests > 0 || pendingPlanCount > 0 ? 'warn' : 'plain', outage ? '–' : figure(requests), note);
}

function votersTile({ voters, members, outage }) {
  const all = members.filter(member => !member.isJoined);
  const up = all.filter(member => member.isUp).length;
  const kind = outage ? 'bad' : !voters ? 'warn' : up === all.length ? 'good' : voters.failureTolerance > 0 ? 'warn' : 'bad';
  const note = outage ? 'No majority'
    : !voters ? 'This member is disconnected'
      : voters.failureTolerance > 0 ? `${voters.failureTolerance} ${up < all.length ? 'more ' : ''}may fail`
        : up < all.length ? 'No more may fail' : 'None may fail';
  return tile('voters', 'Voters up', kind, ratio(all.some(member => member.isUp === null) ? null : up, all.length), note,
    h('span', { class: 'pips', 'aria-hidden': 'true' }, all.map(member => h('span', { class: { true: 'up', false: 'down' }[member.isUp] }))));
}

function membersTile({ members: listed, coordinator, hasSession }) {
  const members = listed.filter(member => !hasLeft(member));
  const down = members.filter(member => member.isUp === false);
  const problems = [['unhealthy', member => member.unfit], ['drained', member => member.drained]]
    .map(([word, test]) => [members.filter(test).length, word]).filter(([number]) => number > 0).map(problem => problem.join(' '));
  if (down.length > 0) {
    problems.unshift(down.length === 1 ? `${down[0].name} is down` : `${figure(down.length)} down`);
  }
  const note = problems.length > 0 ? bdi(problems.join(', ')) : coordinator && hasSession ? ['Coordinator: ', bdi(coordinator)] : 'No coordinator';
  const up = members.some(member => member.isUp === null) ? null : members.length - down.length;

  // The cluster forgets a non-voting member that stops, so "5 of 5" would not mean that none has failed.
  return tile('members', 'Members up', down.some(member => !member.drained) ? 'bad' : problems.length > 0 ? 'warn' : 'plain',
    up === members.length ? figure(up) : ratio(up, members.length), note);
}

const ratio = (part, whole) => [part === null ? '?' : figure(part), h('span', { class: 'of' }, ` of ${figure(whole)}`)];

const tile = (key, label, kind, value, note, graphic) => h('li', { id: `total-${key}`, class: `tile ${kind}` },
  h('span', { class: 'label' }, label), ' ', h('strong', { class: 'value' }, value), ' ', h('span', { class: 'note' }, note), graphic);

/** A bar for the share of elections that have a leader. */
const meter = (led, all) => s('svg', { class: 'meter', 'aria-hidden': 'true' },
  s('rect', { class: led < all ? 'missing' : 'time-back', width: '100%', height: '100%' }),
  s('rect', { class: 'led', width: `${all > 0 ? (100 * led) / all : 0}%`, height: '100%' }));
