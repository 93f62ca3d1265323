// The audit trail: the newest page lives, older ones are fetched as they are asked for.

import { h, bdi, update } from './dom.js';
import { read } from './api.js';
import { displayName } from './keys.js';
import { duration, isDetected, timeOf } from './words.js';

const PAGE = 15;

/** One page of the trail. */
export class Audit {
  #elements;
  #lines = [];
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
    const lines = await read(`overview/audit?${new URLSearchParams(query)}`).catch(error => {
      this.#cursors = shown;
      throw error;
    });
    if (number === this.#reads) {
      this.#lines = lines;
      this.#draw();
    }
  }

  #draw() {
    const { list, place, newer, older } = this.#elements;
    const page = this.#lines.slice(0, PAGE);
    const isLast = this.#lines.length <= PAGE;
    update(list, page.length === 0 ? h('p', { class: 'empty' }, 'There are no records.') : h('table', { class: 'grid audit' },
      h('thead', null, h('tr', null, ['No.', 'Time', 'Event', 'Subject', 'Details'].map(title => h('th', { scope: 'col' }, title)))),
      h('tbody', null, page.map(row))),
    isLast && this.#isTruncated ? h('p', { class: 'truncated' }, 'Older records are not retained.') : null);
    place.textContent = page.length === 0 ? '' : `Records ${page.at(-1).record.number} to ${page[0].record.number}`;
    newer.disabled = this.#cursors.length === 0;
    older.disabled = isLast;
  }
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
