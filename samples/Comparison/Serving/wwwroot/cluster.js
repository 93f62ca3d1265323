// Draws one frame of a replay: three members in a triangle, and the messages between them.
import { element } from './plot.js';
import { replace } from './words.js';

const WIDTH = 270, HEIGHT = 128, GAP = 12;
const PLACES = [[430, 84], [145, 336], [715, 336]];

// Where an arrow touches a member, by the index of that member and of the other one.
const ANCHORS = [
  [null, [430 - WIDTH / 2 - GAP, 100], [430 + WIDTH / 2 + GAP, 100]],
  [[105, 336 - HEIGHT / 2 - 2 * GAP], null, [145 + WIDTH / 2 + GAP, 336]],
  [[755, 336 - HEIGHT / 2 - 2 * GAP], [715 - WIDTH / 2 - GAP, 336], null],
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

function member({ name, role, raftTerm, fault, note }, [x, y], { actor, leader }) {
  const left = -WIDTH / 2 + 16, state = fault ?? role;
  return svgGroup(
    { class: `node ${fault ? 'failed' : role}${name === actor ? ' acts' : ''}`, 'data-member': name, transform: `translate(${x} ${y})` },
    element('rect', { class: 'box', x: -WIDTH / 2, y: -HEIGHT / 2, width: WIDTH, height: HEIGHT, rx: 16 }),
    element('text', { class: 'member', x: left, y: -24 }, name),
    element('text', { class: 'role', x: -left, y: -22, 'text-anchor': 'end' }, state[0].toUpperCase() + state.slice(1)),
    element('text', { class: 'raft-term', x: left, y: 13 }, `Raft term ${raftTerm}`),
    element('text', { class: 'note', x: left, y: 42 }, note),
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
