// The audit trail: the newest page lives, older ones are fetched as they are asked for.

import { h, bdi, update } from './dom.js';
import { read, readOverview } from './api.js';
import { displayName } from './keys.js';
import { duration, isDetected, timeOf } from './words.js';

const PAGE = 15;

/** One page of the trail. */
export class Audit {
  #elements;
  #lines = [];
  #set = null;
  #cursors = [];
  #count = null;
  #reads = 0;
  #isFollowing = false;
  #isTruncated = false;
  election = '';

  constructor(elements) {
    this.#elements = elements;
  }

  /** Reads the newest page again if the number of records has changed. A cluster that was reinitialized has fewer. */
  async follow(count, isTruncated) {
    this.#isTruncated = isTruncated;
    if (count < this.#count) {
      this.#cursors = [];
    }
    if (count === this.#count || this.#isFollowing || this.#cursors.length > 0) {
      return;
    }
    this.#isFollowing = true;
    try {
      await this.#load([]);
      this.#count = count;
    } catch {
      this.#count = null; // The next status retries.
    } finally {
      this.#isFollowing = false;
    }
  }

  /** The newer (-1) or older (+1) page. */
  turn(step) {
    return this.#load(step > 0 ? [...this.#cursors, this.#lines[PAGE - 1].record.number] : this.#cursors.slice(0, -1));
  }

  /** Shows the records about one election, or all, from the newest. */
  choose(election) {
    this.election = election;

    // If this read fails, `follow` repeats it.
    this.#cursors = [];
    this.#count = null;
    return this.#load([]);
  }

  async #load(cursors) {
    const number = ++this.#reads;
    const shown = this.#cursors;
    this.#cursors = cursors;

    // One more than the page shows tells whether there is another.
    const query = { election: this.election, limit: PAGE + 1, ...(cursors.length > 0 ? { before: cursors.at(-1) } : {}) };
    const [lines, set] = await Promise.all([read(`overview/audit?${new URLSearchParams(query)}`), findSet(this.election)]).catch(error => {
      this.#cursors = shown;
      throw error;
    });
    if (number === this.#reads) {
      this.#lines = lines;
      this.#set = set;
      this.#draw();
    }
  }

  #draw() {
    const { list, place, newer, older } = this.#elements;
    const page = this.#lines.slice(0, PAGE);
    const isLast = this.#lines.length <= PAGE;
    const notice = this.#set ? setNotice(this.#set) : page.length === 0 && 'There are no records.';
    update(list, notice && h('p', { class: 'empty' }, notice), page.length > 0 && h('table', { class: 'grid audit' },
      h('thead', null, h('tr', null, ['No.', 'Time', 'Event', 'Subject', 'Details'].map(title => h('th', { scope: 'col' }, title)))),
      h('tbody', null, page.map(row))),
    isLast && this.#isTruncated ? h('p', { class: 'truncated' }, 'Older records are not retained.') : null);
    place.textContent = page.length === 0 ? '' : `Records ${page.at(-1).record.number} to ${page[0].record.number}`;
    newer.disabled = this.#cursors.length === 0;
    older.disabled = isLast;
  }
}

/** Returns the row name of the partition set or group that a name refers to, or null. An election of that name takes precedence. */
async function findSet(name) {
  if (!name) {
    return null;
  }
  const { rows, details } = await readOverview({ name, details: name, limit: 1 });
  const set = rows[0]?.set?.name;
  const isNamed = set?.replace(/~\*$/, '').toLowerCase() === name.toLowerCase();
  return isNamed && !details.some(election => election.name === name) ? set : null;
}

function setNotice(set) {
  const [kind, part] = set.endsWith('~*') ? ['an election group', 'key'] : ['a partition set', 'partition'];
  return [
    bdi(set), ` is ${kind}, and records belong to single ${part}s.`,
    ` Expand it under Elections, expand a ${part}, and click Audit trail.`,
  ];
}

const row = ({ record, action, explanation, isRejection }) => h('tr', { 'data-key': String(record.number), 'data-verb': record.verb },
  h('td', { class: 'figures old' }, String(record.number)),
  h('td', null, h('time', { datetime: record.at, title: record.at }, timeOf(record.at))),
  h('td', null, h('span', { class: `verb${isRejection ? ' bad' : ''}` }, bdi(action))),
  h('td', null, about(record)),
  h('td', null, joined([
    record.actor ? h('strong', null, bdi(record.actor)) : null,
    explanation ? bdi(explanation) : null,
    record.vacantMs ? `vacant for ${duration(record.vacantMs)}${isDetected(record.cause) ? ' after detection' : ''}` : null,
  ])));

// A record names a session as member#number.
const memberOf = id => id?.split('#')[0];

function membersOf(record) {
  const [from, member] = [memberOf(record.from), memberOf(record.member)];

  // The record of an approval has the request's proposal, although the operator may have approved another member.
  if (record.verb === 'request-approved') {
    return `${member} (proposed)`;
  }
  return from && from !== member ? `${from} → ${member}` : member;
}

function about(record) {
  return joined([
    record.election ? bdi(displayName(record.election)) : null,
    record.member ? h('bdi', { title: record.member }, membersOf(record)) : null,
    !record.election && record.member?.includes('#') ? `session ${record.member.split('#')[1]}` : null,
    record.term > 0 ? `term ${record.term}` : null,
    record.request > 0 ? `request ${record.request}${record.revision > 0 ? `, revision ${record.revision}` : ''}` : null,
  ]);
}

const joined = parts => parts.filter(Boolean).flatMap((part, index) => (index > 0 ? [' · ', part] : [part]));
