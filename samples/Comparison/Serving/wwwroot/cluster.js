// Draws one frame of a replay: three members in a triangle, and the messages between them.
import { element } from './plot.js';
import { replace } from './words.js';

const WIDTH = 316, HEIGHT = 168, GAP = 12, ENTRIES = 3, LEFT = -WIDTH / 2 + 16, DETAIL_Y = 50;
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

/** Draws an election timer as a bar that shrinks. All bars have one scale, so a shorter bar expires sooner. */
function timerOf({ timer, skipsTimer }, longestMs) {
  const length = 170, row = { class: 'timer', transform: `translate(0 ${DETAIL_Y})` };
  if (skipsTimer) return [svgGroup(row, element('text', { x: LEFT, y: 0 }, 'Timer skipped'))];
  if (!timer) return [];
  return [svgGroup(
    row,
    element('rect', { x: LEFT, y: -14, width: length, height: 28, rx: 5 }),
    element('rect', { class: 'left', x: LEFT, y: -14, width: length * timer.remainingMs / longestMs, height: 28, rx: 5 }),
    element('text', { x: -LEFT, y: 0, 'text-anchor': 'end' }, `${timer.remainingMs} ms`))];
}

/** Draws the end of a log. All rows end at the highest index in the cluster, so a missing entry is an empty box. */
function logOf({ index }, highest) {
  const first = Math.max(1, highest - ENTRIES + 1), boxes = [];
  for (let number = first; number <= highest; number++) {
    const x = LEFT + 68 + 73 * (number - first);
    boxes.push(element('rect', { class: number <= index ? 'entry' : 'missing', x, y: -20, width: 68, height: 40, rx: 5 }));
    if (number <= index) boxes.push(element('text', { x: x + 34, y: 0, 'text-anchor': 'middle' }, number));
  }
  return svgGroup({ class: 'log', transform: `translate(0 ${DETAIL_Y})` }, element('text', { x: LEFT, y: 0 }, 'Log'), ...boxes);
}

function member(node, [x, y], { actor, leader, nodes, showsTimers, showsLogs }) {
  const { name, role, fault, note, log } = node, state = fault ?? role;
  const longestMs = Math.max(1, ...nodes.map(other => other.timer?.timeoutMs ?? 0)), highest = Math.max(...nodes.map(other => other.log?.index ?? 0));
  return svgGroup(
    { class: `node ${fault ? 'failed' : role}${name === actor ? ' acts' : ''}`, 'data-member': name, transform: `translate(${x} ${y})` },
    element('rect', { class: 'box', x: -WIDTH / 2, y: -HEIGHT / 2, width: WIDTH, height: HEIGHT, rx: 16 }),
    element('text', { class: 'member', x: LEFT, y: -44 }, name),
    element('text', { class: 'role', x: -LEFT, y: -44, 'text-anchor': 'end' }, state[0].toUpperCase() + state.slice(1)),
    element('text', { class: 'note', x: LEFT, y: 1 }, note),
    ...showsTimers && !fault && role !== 'coordinator' ? timerOf(node, longestMs) : [],
    ...showsLogs && log ? [logOf(log, highest)] : [],
    ...name === leader ? [svgGroup({ class: 'leads' }, ...pill(0, -HEIGHT / 2 - 2, 280, 34, 'Application’s leader'))] : []);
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
