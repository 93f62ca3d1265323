// Draws a lane: a bar with the leaders and vacancies, and below it the throughput. Labels stay in the bar or the margin, never on the curve.
import { replace, seconds } from './words.js';

const SVG = 'http://www.w3.org/2000/svg';
const MIN_RATE = 30, MAX_RATE = 60;
const MARGIN_EM = 4.8;
const ruler = document.createElement('canvas').getContext('2d');

export function element(name, attributes, text) {
  const made = document.createElementNS(SVG, name);
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, typeof value === 'number' ? value.toFixed(1) : value);
  if (text !== undefined) made.textContent = text;
  return made;
}

/** Returns the size of a drawing and the mapping from times to pixels, or null if it is hidden. */
function frameOf(svg, { from, to }) {
  const { clientWidth: width, clientHeight: height } = svg;
  if (!width) return null;
  const { fontSize, fontFamily } = getComputedStyle(svg);
  const em = parseFloat(fontSize), left = MARGIN_EM * em;
  ruler.font = `600 ${fontSize} ${fontFamily}`;
  return { width, height, em, left, x: time => left + (width - left) * (Math.min(to, Math.max(from, time)) - from) / (to - from) };
}

/** Returns the time and rate of each second of throughput on the axis. */
const ratesOf = ({ perSecond, perSecondAgo }, { from, end }) => perSecond
  .map((rate, index) => [end - perSecondAgo - (perSecond.length - 1 - index) - .5, rate])
  .filter(([time]) => time > from - 1);

/** Returns one maximum for all lanes, so that they can be compared. A burst after a vacancy is clipped. */
export function scaleOf(timelines, axis) {
  const rates = timelines.flatMap(timeline => ratesOf(timeline, axis)).map(([, rate]) => rate);
  return Math.min(MAX_RATE, Math.ceil(Math.max(MIN_RATE, ...rates) / 10) * 10);
}

function hatch(id, size) {
  const pattern = element('pattern', { id, width: size, height: size, patternUnits: 'userSpaceOnUse', patternTransform: 'rotate(45)' });
  pattern.append(element('rect', { class: 'hatch', width: size / 2, height: size }));
  return pattern;
}

/** Draws a segment of the bar with the first of the labels that fits into it. */
function segment({ em }, left, right, height, [style, textStyle], labels) {
  const width = Math.max(em / 4, right - left - 1), padding = .4 * em;
  const bar = element('rect', { class: style, x: Math.min(left, right - width), width, y: 0, height, rx: Math.min(.3 * em, width / 2) });
  bar.append(element('title', {}, labels[0]));
  const label = labels.find(text => ruler.measureText(text).width + 2 * padding <= width);
  return label ? [bar, element('text', { class: textStyle, x: left + padding, y: height / 2 }, label)] : [bar];
}

/** Draws the time that is left on the leader's lease. It is full while renewals arrive, and runs down when they stop. */
function leaseRow(leases, xAgo, top, height) {
  return leases.map(({ from, renewed, expires, to }) => {
    const bottom = top + height, yAt = ago => ago >= renewed ? top : top + height * (renewed - ago) / (renewed - expires);
    const points = [[from, bottom], [from, top], [Math.max(renewed, to), top], [to, yAt(to)], [to, bottom]];
    return element('polygon', { class: 'lease', points: points.map(([ago, y]) => `${xAgo(ago).toFixed(1)},${y.toFixed(1)}`).join(' ') });
  });
}

/** Draws the coordinators, and the elections between them. */
function raftRow(frame, coordinators, xAgo, top, height) {
  const row = element('g', { transform: `translate(0 ${top.toFixed(1)})` });
  coordinators.forEach(({ member, term, from, to }, index) => {
    const next = coordinators[index + 1]?.from ?? 0;
    row.append(...segment(frame, xAgo(from), xAgo(to), height, ['coordinates', 'who'],
      [`${member} coordinates, Raft term ${term}`, `${member}, Raft term ${term}`, member]));
    if (to > next) row.append(...segment(frame, xAgo(to), xAgo(next), height, ['electing', 'length'], [`No coordinator for ${seconds(to - next)}`]));
  });
  return [row];
}

export function draw(svg, timeline, axis, max, showsRaft) {
  const frame = frameOf(svg, axis);
  if (!frame) return;
  const { width, height, em, left, x } = frame;
  const bar = Math.min(2 * em, Math.max(1.4 * em, height / 4.4)), gap = .25 * em, row = showsRaft ? bar : .7 * bar;
  const top = bar + row + 2 * gap, bottom = Math.max(top, height - 2);
  const y = rate => bottom - (bottom - top) * Math.min(rate, max) / max;
  const xAgo = ago => x(axis.end - ago), isShown = ago => axis.end - ago > axis.from;
  const id = `hatch-${svg.dataset.mode}`;
  const drawn = [
    hatch(id, em * .6),
    element('text', { class: 'label', x: 0, y: bar / 2 }, 'Leader'),
    element('line', { class: 'grid', x1: left, x2: width, y1: bottom, y2: bottom }),
    element('text', { class: showsRaft ? 'label raft' : 'label', x: 0, y: bar + gap + row / 2 }, showsRaft ? 'Raft' : 'Lease'),
    ...showsRaft
      ? raftRow(frame, timeline.coordinators, xAgo, bar + gap, row)
      : leaseRow(timeline.leases.filter(lease => isShown(lease.to)), xAgo, bar + gap, row),
  ];

  for (const { member, term, from, to } of timeline.led.filter(span => isShown(span.to)))
    drawn.push(...segment(frame, xAgo(from), xAgo(to), bar, ['led', 'who'], [`${member}, term ${term}`, member]));
  for (const [from, to] of timeline.vacancies.filter(vacancy => isShown(vacancy[1]))) {
    const length = seconds(from - to);
    drawn.push(element('rect', { fill: `url(#${id})`, x: xAgo(from), width: xAgo(to) - xAgo(from), y: top, height: bottom - top }));
    drawn.push(...segment(frame, xAgo(from), xAgo(to), bar, ['vacant', 'length'], [`No leader for ${length}`, length]));
  }
  for (const time of axis.faults.flat().filter(time => time > axis.from && time < axis.end))
    drawn.push(element('line', { class: 'edge', x1: x(time), x2: x(time), y1: top, y2: bottom }));

  const rates = ratesOf(timeline, axis);
  if (rates.length) {
    const points = rates.map(([time, rate]) => `${x(time).toFixed(1)},${y(rate).toFixed(1)}`).join(' ');
    drawn.push(
      element('polygon', { class: 'area', points: `${x(rates[0][0])},${bottom} ${points} ${x(rates.at(-1)[0])},${bottom}` }),
      element('polyline', { class: 'line', points }),
      element('text', { class: 'label', x: 0, y: Math.max(top + .6 * em, bottom - 1.85 * em) }, 'Tasks/s'));
    if (bottom - top > 2.35 * em) drawn.push(element('text', { x: 0, y: bottom - .6 * em }, `0–${max}`));
  }

  // The votes of a full room would cover each other, so a dot is drawn only where there is room for it.
  let free = -Infinity;
  for (const { ago, approves, waits } of timeline.votes.filter(vote => isShown(vote.ago)).sort((one, other) => other.ago - one.ago)) {
    if (xAgo(ago) < free) continue;
    free = xAgo(ago) + .8 * em;
    const square = { x: xAgo(ago) - .4 * em, y: bottom - .9 * em, width: .8 * em, height: .8 * em };
    drawn.push(element('rect', { class: `vote ${approves ? 'approves' : waits ? 'waits' : 'rejects'}`, ...square, rx: approves || waits ? .4 * em : 0 }));
  }

  // Firefox would report every redrawn shape to a screen reader, although the plot is one image.
  for (const shape of drawn) shape.setAttribute('aria-hidden', 'true');
  replace(svg, drawn);
}

/** Draws the time axis that all lanes share, with a bar for each fault. */
export function drawAxis(svg, axis) {
  const frame = frameOf(svg, axis);
  if (!frame) return;
  const { width, height, em, left, x } = frame;
  const labelOf = time => !axis.isLive ? `${time} s` : time ? `${-time} s ago` : 'now';
  const room = (axis.isLive ? 8.5 : 5.5) * em;
  const step = [2, 5, 10, 15, 30, 60].find(candidate => (width - left) * candidate / (axis.to - axis.from) >= room) ?? 90;
  const faults = axis.faults.filter(([, ended]) => ended > axis.from);
  const drawn = faults.map(([began, ended]) =>
    element('rect', { class: 'fault', x: x(began), width: Math.max(2, x(ended) - x(began)), y: .4 * em, height: .35 * em, rx: .17 * em }));
  if (faults.length) drawn.push(element('text', { class: 'label', x: 0, y: .62 * em }, 'Fault'));
  for (let time = Math.ceil(axis.from / step) * step; time <= axis.to; time += step) {
    const half = ruler.measureText(labelOf(time)).width / 2 + .3 * em;
    const center = Math.min(width - half, Math.max(left + half, x(time)));
    drawn.push(element('text', { x: center, y: height - .6 * em, 'text-anchor': 'middle' }, labelOf(time)));
  }
  replace(svg, drawn);
}
