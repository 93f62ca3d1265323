// Describes the result of an experiment, and shows all results as a table.
import { showPager } from './accessibility.js';
import { $, count, group, make, replace, say, seconds } from './words.js';

const PAGE_ROWS = 7;

// The number of newer results that the teacher has paged past.
let skipped = 0;

export const badgeOf = ({ isDisturbed }) => isDisturbed ? [make('span', 'Disturbed', 'badge')] : [];

export const figureOf = ({ withoutLeaderSeconds, isDisturbed }, { isSecret }) => isSecret
  ? make('p', '?', 'figure unknown')
  : make('p', seconds(withoutLeaderSeconds), isDisturbed ? 'figure disturbed' : 'figure');

function verdictOf({ verdict, falsePromotions }) {
  if (verdict) return make('p', verdict.text, verdict.isRight === null ? 'verdict' : `verdict ${verdict.isRight ? 'good' : 'bad'}`);
  return falsePromotions > 0 && make('p', falsePromotions > 1 ? `${falsePromotions} false promotions` : 'False promotion', 'verdict bad');
}

/** Shows both counts, so that the results with and without the fence can be compared. */
function lateWritesOf({ accepted, rejected }) {
  return accepted + rejected > 0 && group('p', 'verdict writes',
    make('span', `${count(rejected, 'late write')} rejected`, rejected ? 'good' : ''),
    make('span', `${accepted} done twice`, accepted ? 'bad' : ''));
}

/** Without this note, a cluster whose delays are unknown would seem to have delayed no task. */
function delaysOf({ waited }) {
  return waited === null
    ? Object.assign(make('span', 'delays not measured'), { title: 'Tasks were already delayed before the fault, or the machine was busy' })
    : Object.assign(make('span', `${count(waited, 'task')} delayed`), { title: 'By more than 1 s' });
}

export const notesOf = (figures, { isSecret }) => group('div', 'notes',
  lateWritesOf(figures.lateWrites) || verdictOf(figures),
  group('p', '',
    figures.predicted !== null && make('span', `Predicted ${Number(figures.predicted.toFixed(2))} s`),
    !isSecret && delaysOf(figures)));

function rowOf(result, columns) {
  const name = Object.assign(group('th', '', make('p', `${result.number}. ${result.title}`), ...badgeOf(result)), { scope: 'row' });
  return group('tr', '', name, ...result.modes.map((figures, index) => {
    const cell = group('td', figures.mode, group('div', '', figureOf(figures, result), notesOf(figures, result)));
    cell.dataset.title = columns[index].title;
    return cell;
  }));
}

export function showResults({ results, columns }) {
  if (skipped >= results.length) skipped = 0;
  const end = results.length - skipped, start = Math.max(0, end - PAGE_ROWS);
  const heads = [{ title: 'Experiment' }, ...columns].map(({ title, mode }) => Object.assign(make('th', title, mode), { scope: 'col' }));
  replace($('results').tHead, [group('tr', '', ...heads)]);
  replace($('results').tBodies[0], results.slice(start, end).map(result => rowOf(result, columns)));
  say($('range'), results.length ? `${start + 1}–${end} of ${results.length}` : 'No experiments yet');
  $('earlier').hidden = $('later').hidden = results.length <= PAGE_ROWS;
  showPager($('earlier'), start === 0, $('later'), skipped === 0);
}

$('earlier').addEventListener('click', () => { skipped += PAGE_ROWS; });
$('later').addEventListener('click', () => { skipped -= PAGE_ROWS; });
