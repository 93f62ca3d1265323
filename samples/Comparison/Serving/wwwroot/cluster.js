// Draws one frame of a replay: three members in a triangle, and the messages between them.
import { element } from './plot.js';
import { replace } from './words.js';

const WIDTH = 316, HEIGHT = 168, GAP = 12, RING = 28, ENTRIES = 4;
const PLACES = [[430, 104], [162, 332], [698, 332]];

// Where an arrow touches a member, by the index of that member and of the other one.
const ANCHORS = [
  [null, [430 - WIDTH / 2 - GAP, 110], [430 + WIDTH / 2 + GAP, 110]],
  [[150, 332 - HEIGHT / 2 - 2 * GAP], null, [162 + WIDTH / 2 + GAP, 332]],
  [[710, 332 - HEIGHT / 2 - 2 * GAP], [698 - WIDTH / 2 - GAP, 332], null],
];

function svgGroup(attributes, ...children) {
  const made = element('g', attributes);
  made.append(...children);
  return made;
}

const pill = (x, y, width, height, text) => [
  element('rect', { x: x - width / 2, y: y - height / 2, width, height, rx: height / 2 }),
  element('text', { x, y, 'text-anchor': 'middle' }, text),
];

/** Draws an election timer as an arc that shrinks. All arcs have one scale, so a shorter arc expires sooner. */
function timerOf({ remainingMs }, longestMs) {
  const length = 2 * Math.PI * RING;
  return svgGroup(
    { class: 'timer', transform: `translate(${WIDTH / 2 - RING - 14} -1)` },
    element('circle', { r: RING }),
    element('circle', { class: 'left', r: RING, transform: 'rotate(-90)', 'stroke-dasharray': `${length * remainingMs / longestMs} ${length}` }),
    element('text', { y: -7, 'text-anchor': 'middle' }, remainingMs),
    element('text', { class: 'unit', y: 12, 'text-anchor': 'middle' }, 'ms'));
}

/** Draws the end of a log. All rows end at the highest index in the cluster, so a missing entry is an empty box. */
function logOf({ index, raftTerm }, highest, left) {
  const first = Math.max(1, highest - ENTRIES + 1), boxes = [];
  for (let number = first; number <= highest; number++) {
    const x = left + 40 + 42 * (number - first);
    boxes.push(element('rect', { class: number <= index ? 'entry' : 'missing', x, y: -14, width: 39, height: 28, rx: 4 }));
    if (number <= index) boxes.push(element('text', { class: 'index', x: x + 19.5, y: 0, 'text-anchor': 'middle' }, number));
  }
  return svgGroup(
    { class: 'log', transform: `translate(0 ${HEIGHT / 2 - 26})` },
    element('text', { x: left, y: 0 }, 'Log'), ...boxes, element('text', { x: -left, y: 0, 'text-anchor': 'end' }, `term ${raftTerm}`));
}

function member({ name, role, raftTerm, pendingTerm, fault, note, timer, log }, [x, y], { actor, leader, nodes }) {
  const longestMs = Math.max(1, ...nodes.map(node => node.timer?.timeoutMs ?? 0)), highest = Math.max(...nodes.map(node => node.log?.index ?? 0));
  const left = -WIDTH / 2 + 16, state = fault ?? role;
  return svgGroup(
    { class: `node ${fault ? 'failed' : role}${name === actor ? ' acts' : ''}`, 'data-member': name, transform: `translate(${x} ${y})` },
    element('rect', { class: 'box', x: -WIDTH / 2, y: -HEIGHT / 2, width: WIDTH, height: HEIGHT, rx: 16 }),
    element('text', { class: 'member', x: left, y: -50 }, name),
    element('text', { class: 'role', x: -left, y: -50, 'text-anchor': 'end' }, state[0].toUpperCase() + state.slice(1)),
    element('text', { class: 'raft-term', x: left, y: -13 }, `Raft term ${raftTerm}${pendingTerm ? ` → ${pendingTerm}` : ''}`),
    element('text', { class: 'note', x: left, y: 17 }, note),
    ...timer ? [timerOf(timer, longestMs)] : [],
    ...log ? [logOf(log, highest, left)] : [],
    ...name === leader ? [svgGroup({ class: 'leads' }, ...pill(0, -HEIGHT / 2 - 2, 236, 32, 'Application’s leader'))] : []);
}

function arrow({ from, to, kind, label }, nodes) {
  const [one, other] = [from, to].map(name => nodes.findIndex(node => node.name === name));
  const [[x1, y1], [x2, y2]] = [ANCHORS[one][other], ANCHORS[other][one]];
  const length = Math.hypot(x2 - x1, y2 - y1), angle = Math.atan2(y2 - y1, x2 - x1) * 180 / Math.PI;
  const [x, y] = [(x1 + x2) / 2, (y1 + y2) / 2];

  // The label is above a horizontal arrow, and on the outer side of a diagonal one.
  const place = y1 === y2 ? { x, y: y - 32, 'text-anchor': 'middle' }
    : x < PLACES[0][0] ? { x: x - 4, y: y - 30, 'text-anchor': 'end' } : { x: x + 4, y: y - 30 };
  return svgGroup(
    { class: `message ${kind}${nodes[other].fault ? ' lost' : ''}` },
    svgGroup(
      { transform: `translate(${x1} ${y1}) rotate(${angle})` },
      svgGroup({ class: 'flight' }, element('line', { x1: 0, x2: length - 20, y1: 0, y2: 0 }), element('path', { d: `M${length} 0l-24 -13v26z` }))),
    element('text', place, label));
}

export function drawCluster(svg, frame) {
  replace(svg, [
    ...frame.messages.map(message => arrow(message, frame.nodes)),
    ...frame.nodes.map((node, index) => member(node, PLACES[index], frame)),
  ]);
}
