// The elections that a command applies to: the checked rows or, if there are none, all that match the filters.

import { h } from './dom.js';
import { count } from './words.js';

/** The checked rows by election, each as it was last shown. */
export class Selection extends Map {
  /** Selects or deselects rows. */
  choose(rows, isOn) {
    for (const row of rows) {
      if (isOn) {
        this.set(row.name, row);
      } else {
        this.delete(row.name);
      }
    }
  }

  /** Deselects a row whose request has been closed or revised, because the operator has not reviewed what replaced it. */
  follow({ rows }) {
    for (const { election } of rows.filter(row => this.has(row.election?.name))) {
      const { request } = this.get(election.name);
      this.choose([election], !request || isSameRevision(request, election.request));
    }
  }

  /**
   * Takes the current state from `rows`, because `follow` misses a row that a filter or another page hides. Deselects an election that
   * is gone, or whose request has been replaced.
   */
  refresh(rows) {
    const current = new Map(rows.map(row => [row.name, row]));
    for (const [name, { request }] of this) {
      const row = current.get(name);
      if (!row || (request && row.request && !isSameRevision(request, row.request))) {
        this.delete(name);
      } else {
        this.set(name, row);
      }
    }
  }
}

const isSameRevision = (request, other) => request.number === other?.number && request.revision === other.revision;

/** The bar above the table. */
export const selectionBar = (selection, { selected, outage }, isFiltered) => [
  h('p', { role: 'status' }, selection.size > 0 ? h('strong', null, `${count(selection.size, 'election')} selected`)
    : `${isFiltered ? 'The filters select' : 'All'} ${count(selected, 'election')}`),
  selection.size > 0 ? h('button', { type: 'button', class: 'link', 'data-key': 'none', 'data-do': 'select-none' }, 'Clear') : null,
  h('button', { type: 'button', class: 'commands', disabled: Boolean(outage), 'data-key': 'commands', 'data-do': 'commands' }, 'Commands …'),
];
