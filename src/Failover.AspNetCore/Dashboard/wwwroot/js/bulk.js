// Approves several promotion requests together. Each approval is an ordinary command with the revision and candidate that were listed.

import { h, bdi, update } from './dom.js';
import { act, readOverview } from './api.js';
import { pathOf } from './commands.js';
import { formButtons, show } from './dialog.js';
import { reason } from './fields.js';
import { isSelectable } from './table.js';
import { toast } from './toasts.js';
import { count, figure, oneLine, sentence, vacancyOf } from './words.js';

// A browser has six connections per host, and the page needs two to stay current.
const CONCURRENCY = 3;
const MAX_SELECTED = 1000;

// After one of these, the remaining commands would fail in the same way.
const FATAL_STATUSES = [0, 401, 429, 503, 504];

/** The selected rows by election, each as it was shown when it was selected. */
export class Selection extends Map {
  /** Selects or deselects rows. */
  choose(rows, isOn) {
    for (const row of rows.filter(isSelectable)) {
      if (isOn) {
        this.set(row.name, row);
      } else {
        this.delete(row.name);
      }
    }
  }

  /** Selects the requests on all pages that match the filters. */
  async chooseAll({ find, member }) {
    const { rows } = await readOverview({ find, member, state: 'request', limit: MAX_SELECTED });
    this.choose(rows.map(row => row.election), true);
  }

  /** Deselects the requests that have been closed or revised. */
  prune({ rows, totals }) {
    for (const { election } of rows.filter(row => this.has(row.election?.name))) {
      const { number, revision } = this.get(election.name).request;
      if (election.request?.number !== number || election.request.revision !== revision) {
        this.delete(election.name);
      }
    }
    if (totals.requests === 0) {
      this.clear();
    }
  }
}

/** The bar above the table. */
export const selectionBar = (selection, requests, isFiltered) => [
  h('p', { role: 'status' }, h('strong', null,
    selection.size > 0 ? `${count(selection.size, 'request')} selected` : `${figure(requests)} requests await approval`)),
  h('button', { type: 'button', class: 'link', 'data-key': 'all', 'data-do': 'select-all' }, isFiltered ? 'Select all that match' : 'Select all'),
  selection.size > 0 ? h('button', { type: 'button', class: 'link', 'data-key': 'none', 'data-do': 'select-none' }, 'Clear') : null,
  h('button', { type: 'button', class: 'primary', disabled: selection.size === 0, 'data-key': 'approve', 'data-do': 'approve-selected' }, 'Approve selected'),
];

/** Opens the dialog that lists the selected requests. */
export function askForAll(selection) {
  const items = [...selection.values()].map(row => ({ row, result: h('td', { class: 'result' }), isDone: false }));
  const answer = h('p', { class: 'answer', role: 'status', 'aria-live': 'polite' });
  const form = h('form', { autocomplete: 'off' }, reason(false), answer, formButtons(`Approve ${count(items.length, 'request')}`, 'primary'));
  form.addEventListener('submit', event => {
    event.preventDefault();
    submit(items, selection, form, answer, event.submitter);
  });
  show([
    h('h2', { id: 'dialog-title' }, `Approve ${count(items.length, 'promotion request')}`),
    h('p', null, 'Each approval applies only to the revision listed here. A request that has changed since then is not approved.'),
    h('div', { class: 'scroller bulk', tabindex: '0', role: 'region', 'aria-label': 'Selected requests' }, h('table', null,
      h('thead', null, h('tr', null, ['Election', 'Candidate', 'Request', 'Cause', 'Result'].map(title => h('th', { scope: 'col' }, title)))),
      h('tbody', null, items.map(({ row, result }) => h('tr', null,
        h('th', { scope: 'row' }, bdi(row.name)),
        h('td', null, bdi(row.request.candidate)),
        h('td', { class: 'figures' }, `${row.request.number}, revision ${row.request.revision}`),
        h('td', null, vacancyOf(row.cause)),
        result))))),
    form,
  ]);
  form.querySelector('input').focus();
}

async function submit(items, selection, form, answer, button) {
  const dryRun = button?.value === 'try';
  const why = oneLine(new FormData(form).get('reason'));
  const dialog = form.closest('dialog');
  const isShown = () => dialog.open && form.isConnected;
  const buttons = form.querySelectorAll('button[type=submit]');
  const queue = items.filter(item => !item.isDone);
  const total = queue.length;
  const accepted = [];
  let isAborted = false;
  buttons.forEach(other => { other.disabled = true; });
  answer.className = 'answer';

  // Closing the dialog cancels the approvals that have not been sent.
  await Promise.all(Array.from({ length: CONCURRENCY }, async () => {
    while (queue.length > 0 && !isAborted && isShown()) {
      const item = queue.shift();
      answer.textContent = `Sending ${figure(total - queue.length)} of ${figure(total)} …`;
      const error = await approve(item, { dryRun, ...(why ? { reason: why } : {}) });
      isAborted ||= FATAL_STATUSES.includes(error?.status);
      if (!error) {
        accepted.push(item);
      }
    }
  }));

  buttons.forEach(other => { other.disabled = false; });
  const failed = total - accepted.length - queue.length;
  const problems = [failed > 0 ? `${figure(failed)} failed.` : '', queue.length > 0 ? `${figure(queue.length)} not sent.` : ''].join(' ').trim();
  const summary = `${figure(accepted.length)} of ${count(total, 'request')} ${dryRun ? 'would be approved' : 'approved'}`;
  answer.className = problems ? 'answer bad' : 'answer';
  answer.textContent = `${dryRun ? 'Nothing was changed. ' : ''}${summary}. ${problems}`;
  if (!dryRun) {
    items.filter(item => !queue.includes(item)).forEach(item => selection.delete(item.row.name));
    const waiting = accepted.filter(({ row: { request } }) => request.approvals + 1 < request.approvalsNeeded).length;
    if (!problems && isShown()) {
      dialog.close();
    }
    if (!isShown()) {
      toast(problems ? 'bad' : 'good', summary, `${problems} ${waiting > 0 ? `Other operators must also approve ${figure(waiting)} of them.` : ''}`.trim());
    }
  }
  if (isShown()) {
    button?.focus();
  }
}

/** Sends one approval, shows the result in its row, and returns the error or null. */
async function approve(item, options) {
  const { number, revision, candidate } = item.row.request;
  try {
    await act(pathOf('approve', item.row), { request: number, revision, candidate, ...options });
    item.isDone = !options.dryRun;
    update(item.result, h('span', { class: 'current' }, options.dryRun ? 'Would be approved' : 'Approved'));
    return null;
  } catch (error) {
    update(item.result, h('span', { class: 'vacant' }, bdi(error.outcome === 'Stale' ? 'Not approved: the request has changed.' : sentence(error.message))));
    item.result.closest('tbody').prepend(item.result.parentElement);
    return error;
  }
}
