// The cluster as a drawing: the coordinator, the other members' sessions with it, and the lease of the member that serves the page.

import { s, update } from './dom.js';
import { displayName } from './keys.js';
import { hasLeft } from './members.js';
import { count, figure } from './words.js';

const CARD = { width: 148, height: 66 };
const GAP = { x: 14, y: 40 };
const EDGE = 2;

/** Draws into a figure, or hides it unless every member fits into `room` pixels. `lease` is the share that is left, from 0 to 1. */
export function drawPicture(figure, room, status, lease) {
  const coordinator = status.hasSession ? status.members.find(member => member.name === status.coordinator) : null;
  const top = coordinator ?? status.members.find(member => member.name === status.member) ?? status.members[0];
  const others = status.members.filter(member => member !== top && !hasLeft(member));
  const width = others.length * (CARD.width + GAP.x) - GAP.x + 2 * EDGE;
  figure.hidden = others.length === 0 || width > room;
  if (figure.hidden) {
    update(figure);
    return;
  }
  const height = 2 * CARD.height + GAP.y + 2 * EDGE;
  const centreOf = place => EDGE + CARD.width / 2 + place * (CARD.width + GAP.x);
  update(figure, s('svg', { viewBox: `0 0 ${width} ${height}`, width, height, role: 'img', 'aria-label': describe(status, coordinator) },
    coordinator ? others.map((member, place) => link(width / 2, centreOf(place), member.isUp)) : null,
    card(top, width / 2, EDGE, status, top === coordinator, lease),
    others.map((member, place) => card(member, centreOf(place), EDGE + CARD.height + GAP.y, status, false, lease))));
}

const describe = (status, coordinator) =>
  `The cluster. ${status.members.filter(member => !hasLeft(member)).map(member => `${member.name}: ${roleOf(member, member === coordinator)}, ${activityOf(member)}`).join('. ')}.`;

function link(from, to, isUp) {
  const [start, middle] = [EDGE + CARD.height, EDGE + CARD.height + GAP.y / 2];
  return s('path', { class: isUp ? 'session' : 'session broken', d: `M${from} ${start}C${from} ${middle + 8} ${to} ${middle - 8} ${to} ${start + GAP.y}` });
}

function card(member, centre, top, status, isCoordinator, lease) {
  const left = centre - CARD.width / 2;
  const text = (y, className, content) => s('text', { x: left + 12, y: top + y, class: className }, content);
  return s('g', { 'aria-hidden': 'true', class: `card${member.isUp === false ? ' down' : ''}${member.leaderships > 0 ? ' leads' : ''}` },
    s('rect', { class: 'body', x: left, y: top, width: CARD.width, height: CARD.height, rx: 10 }),
    s('rect', { class: `member-${status.members.indexOf(member) % 7}`, x: left + 12, y: top + 8, width: 4, height: 14, rx: 1 }),
    s('text', { x: left + 22, y: top + 20, class: 'name' }, short(member.name, 12)),
    text(36, isCoordinator ? 'coordinator' : 'role', roleOf(member, isCoordinator)),
    text(52, member.leaderships > 0 ? 'crown' : 'activity', short(activityOf(member), 18)),
    member.name === status.member ? leaseBar(left + 12, top + 58, CARD.width - 24, lease) : null);
}

const roleOf = (member, isCoordinator) => (isCoordinator ? 'coordinator' : member.isJoined ? 'non-voting' : 'voter');

const activityOf = member => (member.isUp === null ? 'unknown' : !member.isUp ? 'down'
  : member.leaderships > 0 ? `leads ${member.leaderships === 1 ? displayName(member.leads[0]) : member.leaderships > 99 ? figure(member.leaderships) : count(member.leaderships, 'election')}`
    : member.unfit ? 'unhealthy' : member.drained ? 'drained' : member.isCandidate ? 'standby' : 'up');

const short = (text, most) => (text.length > most ? `${text.slice(0, most - 1)}…` : text);

const leaseBar = (x, y, width, lease) => [
  s('rect', { class: 'lease-back', x, y, width, height: 3, rx: 1.5 }),
  s('rect', { class: lease > 0.3 ? 'lease' : 'lease low', x, y, width: Math.max(0, width * lease), height: 3, rx: 1.5 }),
];
