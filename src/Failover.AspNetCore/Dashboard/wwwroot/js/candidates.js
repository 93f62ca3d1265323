// Candidates as a table, with rank or reason.

import { h, bdi, update } from './dom.js';
import { count, labelsOf, session } from './words.js';

/** Whether it cannot be promoted now. One that was rejected has a rank still, and an operator may choose it after all. */
export const isOut = candidate => Boolean(candidate.excluded) && (candidate.rank ?? null) === null;

/** The table; `isRanked` where the coordinator has ranked them, `passedOver` with those that were rejected during this vacancy. */
export const candidateTable = (candidates, isRanked, passedOver = []) => h('div', { class: 'scroller', tabindex: '0', role: 'region', 'aria-label': 'Candidates' },
  h('table', null,
    h('thead', null, h('tr', null, [isRanked ? 'Rank' : null, 'Candidate', 'Notes', 'Priority', 'Labels'].filter(Boolean).map(title => h('th', { scope: 'col' }, title)))),
    h('tbody', null, candidates.map(candidate => h('tr', { class: isOut(candidate) ? 'excluded' : null },
      isRanked ? h('td', { class: 'figures' }, candidate.rank === null ? '–' : String(candidate.rank)) : null,
      h('th', { scope: 'row' }, bdi(candidate.member)),
      h('td', null, against(candidate, isRanked, passedOver)),
      h('td', { class: 'figures' }, String(candidate.priority)),
      h('td', null, bdi(labelsOf(candidate.labels) || '–')))))));

function against(candidate, isRanked, passedOver) {
  const rejected = passedOver.find(passed => session(passed.session) === session(candidate.session))?.reason;
  if (candidate.excluded ?? rejected) {
    return [h('span', { class: 'against' }, bdi(candidate.excluded ?? rejected)), candidate.canForce ? ' (force overrides this)' : null];
  }
  if (!isRanked) {
    return 'eligible';
  }
  const facts = [
    candidate.position !== 0 ? `position ${candidate.position}` : null,
    count(candidate.leaderships, 'leadership'),
    candidate.isCoordinator ? 'coordinator' : null,
  ];
  return facts.filter(Boolean).join(', ');
}

/** Marks the members in a form's list that have stopped or left the election. They stay selectable, because they may return. */
export function markFormerCandidates(form, { candidates }) {
  for (const option of form.querySelectorAll(':is([name=candidate], [name=target]) option:enabled:not([value=""])')) {
    const isCandidate = candidates.some(candidate => candidate.member === option.value && candidate.session);
    option.dataset.original ??= option.textContent;
    update(option, isCandidate ? option.dataset.original : `${option.value} (no longer a candidate)`);
  }
}
