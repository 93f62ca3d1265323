// Timelines of leaderships and vacancies: a small one in each row, and a labelled one in an election's details.

import { h, s } from './dom.js';
import { displayName } from './keys.js';
import { causeOf, count, duration, isDetectionUnknown, timeOf } from './words.js';

const MIN_SPAN = 0.4;
const MIN_VACANCY_PX = 4;
const MIN_WINDOW_MS = 10_000;
const MAX_OUTAGES = 32;
const CHARACTER_WIDTH = 7.2;
const PLANNED_CAUSES = ['HandedOver', 'Goodbye'];
const MAX_PLANNED_VACANCY_MS = 1000;

/** The time window of the timelines, and the outages that this page has observed. The log cannot record an outage while it lasts. */
export class Times {
  windowSeconds = 600;
  width = 0;
  outages = [];
  earliest = 0;
  #connectedAt = null;

  observe({ hasSession, outage, rows, details }) {
    const now = Date.now();
    const elections = [...rows.map(row => row.election).filter(Boolean), ...details];
    this.earliest = Math.min(now - MIN_WINDOW_MS, ...elections.map(({ history, since }) => Date.parse(history[0]?.at ?? since)));
    const current = this.outages.find(known => known.to === null);
    if (hasSession) {
      this.#connectedAt = now;
      if (current) {
        current.to = now;
      }
    } else if (outage && !current) {
      this.outages = [...this.outages.slice(1 - MAX_OUTAGES), { connectedAt: this.#connectedAt, from: now, to: null }];
    }
  }
}

/** The small timeline of a row. */
export function sparkline(row, times) {
  const { spans, x } = layOut(row, times);
  return chart('sparkline', row, spans, spans.map(span => bar(span, x, 'led')));
}

/** The labelled timeline of an election, with its axis. */
export function timeline(election, members, times) {
  const { spans, x, start, now } = layOut(election, times);
  const colour = name => `member-${Math.max(0, members.findIndex(member => member.name === name)) % 7}`;
  return h('div', { 'data-key': 'timeline', class: 'time-line' },
    chart(null, election, spans, spans.map(span => [bar(span, x, colour(span.leader)), span.leader ? label(span, x, times.width) : null])),
    h('p', { class: 'axis', 'aria-hidden': 'true' }, [0, 0.5, 1].map(part => h('span', null, timeOf(start + part * (now - start))))));
}

function layOut(election, times) {
  const all = times.outages.reduce(withOutage, spansOf(election));
  const now = Math.max(Date.now(), ...all.map(span => span.from));

  // All timelines share one axis, which is shorter than the window if nothing shown is that old.
  const start = Math.max(times.earliest, times.windowSeconds > 0 ? now - times.windowSeconds * 1000 : 0);

  // Vacancies are drawn last, so that a short one stays visible. A planned one must not cover a failure.
  const spans = all.map(span => ({ ...span, isCurrent: span.to === Infinity, to: Math.min(span.to, now) })).filter(span => span.to >= start)
    .sort((a, b) => Number(!a.leader) - Number(!b.leader) || Number(!a.isPlanned) - Number(!b.isPlanned));
  return { spans, start, now, x: at => ((Math.max(start, at) - start) / (now - start)) * 100 };
}

/** Leaderships and vacancies in order; the last one has no end. */
function spansOf(election) {
  const { history, leader, since, detectionMs } = election;
  const vacantSince = Date.parse(since) - (detectionMs ?? 0);
  const spans = history.flatMap((record, index) => {
    const from = Date.parse(record.at);
    const next = history[index + 1];
    const to = Math.max(from, next ? Date.parse(next.at) - next.vacantMs - (next.detectionMs ?? 0) : leader ? Infinity : vacantSince);
    return [{ from, to, term: record.term, leader: record.leader.member }, ...(next ? [vacancy(to, Date.parse(next.at), next)] : [])];
  });
  return leader ? spans : [...spans, vacancy(vacantSince, Infinity, election)];
}

// A handover that leaves the election waiting for a successor interrupts the work, as a failure does.
const vacancy = (from, to, record) => ({
  from,
  to,
  why: causeOf(record.cause),
  isPlanned: PLANNED_CAUSES.includes(record.cause) && to - from <= MAX_PLANNED_VACANCY_MS,
  isLowerBound: !record.includesDetection && isDetectionUnknown(record),
});

// The majority was lost at some time between the last contact and the first report, so that interval is unknown.
const withOutage = (spans, outage) => spans.flatMap(span => {
  const end = outage.to ?? Infinity;
  if (!span.leader || span.from >= end || span.to <= outage.from) {
    return [span];
  }
  const [unknown, lost] = [Math.max(span.from, outage.connectedAt ?? 0), Math.max(span.from, outage.from)];
  return [
    { ...span, to: unknown },
    { from: unknown, to: lost, isUnknown: true },
    { from: lost, to: Math.min(end, span.to), why: 'no majority' },
    { ...span, from: end },
  ].filter(part => part.from < part.to);
});

function chart(kind, { name }, spans, content) {
  const current = spans.find(span => span.isCurrent);
  const description = `Timeline of ${displayName(name)}: ${count(spans.filter(span => span.leader).length, 'leadership')}, `
    + `${count(spans.filter(span => span.why).length, 'vacancy', 'vacancies')}; ${current?.leader ? `${current.leader} leads now` : 'no leader now'}`;
  return s('svg', { class: kind, role: 'img', 'aria-label': description }, s('rect', { class: 'time-back', width: '100%', height: '100%' }), s('g', { 'aria-hidden': 'true' }, content));
}

function bar(span, x, leaderClass) {
  const width = Math.max(span.why ? 0 : MIN_SPAN, x(span.to) - x(span.from));
  const length = duration(span.to - span.from);
  const title = span.leader ? `${span.leader}, term ${span.term}: from ${timeOf(span.from)} for ${length}`
    : span.isUnknown ? 'Unknown: the majority was lost during this time' : `No leader for ${span.isLowerBound ? 'at least ' : ''}${length}: ${span.why}`;
  const rect = s('rect', { class: span.leader ? leaderClass : span.isUnknown ? 'unknown' : 'gap', x: `${Math.min(x(span.from), 100 - width)}%`, width: `${width}%`, height: '100%' },
    s('title', null, title));
  return span.why ? [vacancyMark(span.isPlanned ? 'handover-mark' : 'gap-mark', x(span.from) + width / 2, title), rect] : rect;
}

/** A mark of a fixed width, which a longer vacancy covers. It is shifted in proportion to its position, so that it fits at both ends. */
function vacancyMark(kind, percent, title) {
  const transform = `translate(${(-MIN_VACANCY_PX * percent) / 100})`;
  return s('rect', { class: kind, x: `${percent}%`, width: MIN_VACANCY_PX, height: '100%', transform }, s('title', null, title));
}

function label(span, x, width) {
  const room = ((x(span.to) - x(span.from)) / 100) * width - 16;
  const text = [`${span.leader}, term ${span.term}`, span.leader, String(span.term)].find(choice => choice.length * CHARACTER_WIDTH <= room);
  return text ? s('text', { class: 'on-member', x: `${x(span.from)}%`, dx: 10, y: '50%' }, text) : null;
}
