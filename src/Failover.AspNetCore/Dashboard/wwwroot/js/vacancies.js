// The causes of the current vacancies: one line each, with one action.

import { h, bdi } from './dom.js';
import { readSelection } from './api.js';
import { confirmCommand } from './bulk.js';
import { forElection, mayOperateAny } from './permissions.js';
import { figure } from './words.js';

const LABELS = { approve: 'Approve', resume: 'Resume', explain: 'Explain' };

/** The lines. A cluster's only election is already expanded, with its cause and its actions. */
export const vacancyLines = ({ vacancies, totals }) => (totals.elections === 1 ? [] : vacancies.map(line =>
  h('li', { 'data-key': `cause:${line.vacancy}` },
    h('div', null, h('strong', null, bdi(line.text)), line.detail ? h('p', null, bdi(line.detail)) : null),
    button(line))));

function button({ command, count, election, vacancy }) {
  if (command === 'explain') {
    return h('button', { type: 'button', 'data-act': command, 'data-election': election }, LABELS[command]);
  }
  return count === 1
    ? h('button', { type: 'button', class: 'primary', ...forElection(election), 'data-act': command, 'data-election': election }, LABELS[command])
    : h('button', { type: 'button', class: 'primary', disabled: !mayOperateAny(), 'data-do': 'end-vacancies', 'data-name': vacancy ?? '' },
      `${LABELS[command]} all ${figure(count)}`);
}

/** Asks to confirm the action of the line about `vacancy`. The line without one covers every cause that no other line names. */
export async function endVacancies(lines, vacancy) {
  const { command } = lines.find(line => line.vacancy === vacancy);
  const rows = await readSelection({ state: 'vacant' });
  const isCovered = row => (vacancy ? row.vacancy === vacancy : lines.every(line => line.vacancy !== row.vacancy));
  await confirmCommand(command, rows.filter(isCovered));
}
