// Applies a command to many elections in one request. It names each election with the revision or term that the dialog listed.

import { h, bdi, update } from './dom.js';
import { commands, FINALITY, forbiddenPromotion, lastCandidate } from './commands.js';
import { controlsOf, formButtons, onDryRunOutdated, problemsOf, show, showResult } from './dialog.js';
import { candidateChoice, choice, field, reason } from './fields.js';
import { displayName } from './keys.js';
import { Outcome, Verdict } from './outcome.js';
import { leftByRelease } from './outlook.js';
import { describePause, isPausedAgain, withPauses } from './pauses.js';
import { mayOperate } from './permissions.js';
import { policyFields, policyFrom, policyReview } from './policy.js';
import { toast } from './toasts.js';
import { count, figure, oneLine, sentence } from './words.js';

const PINNED = 'Each decision applies only to the revision listed here. A request that has changed since then is left open.';
const MAX_REASONS = 3;
const CHANGED = 'It has changed since it was listed.';
const UNREAD = 'the released elections could not be read';
const CHECK_LEADERS = 'Check that they have a leader.';

const request = row => ({ request: row.request.number, revision: row.request.revision });
const term = row => ({ term: row.term });
const optionsOf = members => members.filter(member => member.isCandidate && member.isUp).map(member => [member.name, member.name]);

const withSuccessor = {
  applies: row => row.leader,
  pin: term,
  fields: (_, members) => [field('Successor', choice('target', [['', 'The best other candidate'], ...optionsOf(members)])), reason(false)],
  body: form => (form.get('target') ? { target: form.get('target') } : {}),
};

// By the word in the route. The label and the style of a command's button are those of `commands`.
const VERBS = {
  'approve': {
    done: 'approved', noun: 'request', text: PINNED,
    applies: row => row.request?.candidate && !row.isPaused, pin: request, fields: () => [reason(false)],
  },
  'reject': {
    done: 'rejected', noun: 'request', text: `${PINNED} A rejected candidate is not proposed again during this vacancy, unless it restarts.`,
    applies: row => row.request, pin: request,
    caution: row => (row.request.hasOtherCandidate ? null : lastCandidate(row.policy)),
  },
  'hand-over': {
    done: 'handed over', text: 'Each leader stops its leader services and releases the leadership to its successor.', ...withSuccessor,
  },
  'pause': {
    done: 'paused', text: commands.pause.text(),
    applies: row => !row.isPaused, fields: commands.pause.fields, body: commands.pause.body,
  },
  'resume': { done: 'resumed', text: commands.resume.text(), applies: row => row.isPaused, fields: () => [reason(false)] },
  'policy': {
    done: 'updated', title: 'Set the policy of', text: 'Replaces the entire policy of each election. The fields start with the policy of the first.',
    applies: () => true, pin: row => ({ policyRevision: row.policyRevision }),
    fields: rows => [...policyFields(rows[0].policy, rows.map(row => row.policy)), reason(true)],
    body: (form, first) => ({ policy: policyFrom(form, first.policy) }),
  },
  'drill': {
    done: 'drilled', title: 'Run a drill for', text: 'Each leader hands its leadership over and takes it back. Both vacancies are real.', ...withSuccessor,
  },
  'promote': {
    done: 'given a leader', title: 'Promote a member for', text: 'Promotes the member without a request.',
    applies: row => !row.leader, pin: term,
    caution: row => forbiddenPromotion(row) && `${forbiddenPromotion(row)} Expand the election to see what to do instead.`,
    fields: (_, members) => [field('Candidate', candidateChoice(optionsOf(members)), 'Explain shows an election’s ranking.'), reason(true)],
    body: form => ({ candidate: form.get('candidate') }),
  },
  'resign': {
    done: 'released', title: 'Resign the leadership of',
    text: 'Each leader releases the leadership and is quarantined. An election whose policy requires approval has no leader until it is approved.',
    applies: row => row.leader, pin: term,
  },
  'remove': {
    done: 'removed', text: `Deletes their policies, history and open requests. A partition set is removed only as a whole. ${FINALITY}`,
    applies: row => !row.leader,
  },
};

const rowsFor = (verb, rows) => rows.filter(row => VERBS[verb].applies(row) && mayOperate(row.name));

/** Opens the menu of the commands that apply to some of the rows. `run(verb)` is called with the chosen one. */
export function chooseCommand(title, rows, run) {
  const options = [
    ...Object.keys(VERBS).map(verb => [verb, rowsFor(verb, rows).length]),
    ['balance', rowsFor('hand-over', rows).length],
  ];
  const button = ([verb, number]) => {
    const element = h('button', { type: 'button', class: commands[verb].kind && 'danger', disabled: number === 0, 'data-verb': verb },
      `${commands[verb].go} `, h('span', { class: 'aside figures' }, figure(number)));
    element.addEventListener('click', () => run(verb));
    return element;
  };
  show([
    h('h2', { id: 'dialog-title' }, 'Commands for ', bdi(title)),
    h('p', null, 'Each command shows the number of elections that it applies to. You review them before anything changes.'),
    h('div', { class: 'menu' }, options.map(button)),
    h('div', { class: 'actions end' }, h('button', { type: 'button', class: 'quiet', 'data-close': true }, 'Cancel')),
  ]);
  document.querySelector('#dialog button:enabled').focus();
}

/** Opens the dialog that lists the rows to which a command applies. `onSent` is called once the cluster has processed it. */
export async function confirmCommand(verb, allRows, members = [], onSent = () => {}) {
  const { title = commands[verb].go, noun = 'election', done, text, fields = () => [reason(true)] } = VERBS[verb];
  const rows = rowsFor(verb, verb === 'resume' ? await withPauses(allRows) : allRows);
  if (rows.length === 0) {
    toast('bad', 'Nothing was done', 'The elections have changed, or you may not operate them.');
    return;
  }
  const items = rows.map(row => ({ row, result: h('td', { class: 'result' }), isDone: false }));
  const preview = commands[verb].isPreviewed ? h('p', { class: 'caution', role: 'status' }, 'Checking …') : null;
  const form = h('form', { autocomplete: 'off' }, fields(rows, members), h('div', { class: 'answer', role: 'status', 'aria-live': 'polite' }),
    formButtons(`${commands[verb].go} (${figure(rows.length)})`, commands[verb].kind ?? 'primary'));
  const history = new Outcome(verb, { noun, done });
  form.addEventListener('submit', event => {
    event.preventDefault();
    submit({ verb, items, history }, form, event.submitter, onSent);
  });
  onDryRunOutdated(form, () => {
    update(form.querySelector('.answer'));
    items.filter(item => !item.isDone).forEach(item => update(item.result));
  });
  show([
    h('h2', { id: 'dialog-title' }, `${title} ${count(rows.length, noun)}`),
    h('p', null, text),
    noun === 'request' ? reasonsOf(rows) : [],
    h('div', { class: 'scroller bulk', tabindex: '0', role: 'region', 'aria-label': 'Selected elections' }, h('table', null,
      h('thead', null, h('tr', null, ['Election', 'State', 'Result'].map(heading => h('th', { scope: 'col' }, heading)))),
      h('tbody', null, items.map(({ row, result }) => h('tr', null, h('th', { scope: 'row' }, bdi(displayName(row.name))), h('td', null, stateOf(row), cautionOf(verb, row)), result))))),
    preview ?? [],
    form,
  ]);
  form.querySelector('select, input').focus();
  if (preview) {
    await showPreview(verb, items, preview, form.querySelector('[value=go]'));
  }
}

/** The policies' reasons for requiring approval, the most frequent first. */
function reasonsOf(rows) {
  const counts = new Map();
  for (const why of rows.map(row => row.request.why)) {
    counts.set(why, (counts.get(why) ?? 0) + 1);
  }
  const shown = [...counts].sort(([, one], [, other]) => other - one).slice(0, MAX_REASONS);
  const omitted = counts.size - shown.length;
  return h('div', { class: 'reasons' },
    shown.map(([why, number]) => h('p', null, `Approval needed for ${count(number, 'request')}: `, h('strong', null, bdi(why)))),
    omitted > 0 ? h('p', null, `… and ${count(omitted, 'more reason')}. Each election’s details show its reason.`) : null);
}

const stateOf = ({ leader, term, vacancy, request, isPaused, pause }) => [
  leader ? [bdi(leader), ` leads in term ${term}`] : bdi(vacancy),
  isPaused ? '; paused' : null,
  pause ? [' ', describePause(pause)] : null,
  request?.candidate ? ['; promote ', h('strong', null, bdi(request.candidate))] : null,
  request?.approvalsNeeded > 1 ? ['; ', h('strong', null, `${request.approvals} of ${request.approvalsNeeded} approvals`)] : null,
  request?.approvedBy?.length > 0 ? [', by ', bdi(request.approvedBy.join(' and '))] : null,
  request ? [' ', h('span', { class: 'aside figures' }, `(request ${request.number}, revision ${request.revision})`)] : null,
];

const cautionOf = (verb, row) => {
  const text = VERBS[verb].caution?.(row);
  return text ? h('p', { class: 'caution' }, text) : null;
};

const send = (outcome, verb, items, body) =>
  outcome.send(`bulk/${verb}`, { ...body, expected: items.map(({ row }) => ({ election: row.name, ...VERBS[verb].pin?.(row) })) });

/** Resumes the elections whose pause is still the listed one, and reports the others as changed. */
async function resumeListed(outcome, verb, items, body) {
  let now;
  try {
    now = await withPauses(items.map(item => item.row));
  } catch (error) {
    outcome.reject(error);
    return null;
  }
  const changed = new Set(items.filter((item, index) => isPausedAgain(item.row, now[index])));
  const listed = items.filter(item => !changed.has(item));
  const response = listed.length > 0 ? await send(outcome, verb, listed, body) : { results: [] };
  return response && { results: [...response.results, ...[...changed].map(({ row }) => ({ election: row.name, outcome: 'Stale' }))] };
}

// Only the cluster can tell whether a removal starts a new data format, and that warning must precede the confirmation.
async function showPreview(verb, items, preview, confirm) {
  confirm.disabled = true;
  const body = { dryRun: true, reason: 'preview' };
  const outcome = new Outcome(verb).begin(body);
  const { results = [], message } = await send(outcome, verb, items, body) ?? outcome.error;
  update(preview, bdi(sentence(message ?? (results.find(result => result.outcome === 'Done') ?? results[0]).message)));
  confirm.disabled = false;
}

async function submit({ verb, items, history }, form, button, onSent) {
  const { done, body: bodyOf } = VERBS[verb];
  const values = new FormData(form);
  const why = oneLine(values.get('reason'));
  const body = { ...bodyOf?.(values, items[0].row), ...(why ? { reason: why } : {}), dryRun: button?.value === 'try' };
  const [dialog, answer, controls] = [form.closest('dialog'), form.querySelector('.answer'), controlsOf(form)];
  const isShown = () => dialog.open && form.isConnected;
  const open = items.filter(item => !item.isDone);
  const pending = open.filter(({ row }) => !body.target || row.leader !== body.target);
  controls.forEach(other => { other.disabled = true; });
  answer.className = 'answer';
  answer.textContent = body.dryRun ? 'Checking …' : 'Sending …';

  const outcome = history.begin(body);
  const response = pending.length > 0 ? await (verb === 'resume' ? resumeListed : send)(outcome, verb, pending, body) : { results: [] };
  let note = pending.length < open.length ? `${body.target} already leads ${figure(open.length - pending.length)} more.` : '';
  if (response === null) {
    outcome.remaining = pending.length;
    pending.forEach(item => update(item.result));
  } else if (body.dryRun) {
    showResults(outcome, pending, response.results, `would be ${done}`);
  } else {
    const accepted = showResults(outcome, pending, response.results, done);
    accepted.forEach(item => { item.isDone = true; });
    const waiting = verb === 'approve' ? accepted.length - countPromoted(accepted, response.results) : 0;
    note = waiting > 0 ? `Still without a leader until another operator approves: ${figure(waiting)}.` : note;
    onSent();
  }

  const vacant = verb === 'resign' && !body.dryRun ? await findVacant(items) : [];
  const isDone = outcome.verdict === Verdict.done;
  controls.forEach(other => { other.disabled = false; });
  if (isDone && !body.dryRun) {
    if (isShown()) {
      dialog.close();
    }
    if (vacant === null) {
      toast('bad', `${outcome.progress}, but ${UNREAD}`, CHECK_LEADERS);
    } else {
      showResult(outcome.progress, response, vacant, note);
    }
    return;
  }

  const { headline, detail } = isDone ? { headline: `${outcome.progress}.` } : outcome.describe();
  const problems = vacant === null ? `${sentence(UNREAD)} ${CHECK_LEADERS}` : sentence(problemsOf(vacant));
  const text = [detail, note, problems].filter(Boolean).join(' ');
  const review = response ?? {};
  answer.className = isDone ? 'answer' : 'answer bad';
  update(answer, `${body.dryRun && response ? 'Nothing was changed. ' : ''}${headline} `, bdi(text), policyReview(review));
  if (isShown()) {
    button?.focus();
  } else if (!body.dryRun) {
    toast('bad', `${commands[verb].go}: ${headline}`, text, { more: policyReview(review) });
  }
}

/** Waits briefly for the successors of leaders that have resigned. Returns the rows that have none, or null if they are unreadable. */
async function findVacant(items) {
  const released = items.filter(item => item.isDone).map(item => item.row);
  const left = released.length > 0 ? await leftByRelease(released) : [];
  return left?.filter(row => !row.leader) ?? null;
}

/** An approval has promoted if its result has a later term than its row, which lacks the approvals given since it was listed. */
function countPromoted(items, results) {
  const terms = new Map(results.map(result => [result.election, result.term]));
  return items.filter(({ row }) => terms.get(row.name) > row.term).length;
}

/** Records each result and shows it in its row, moves the failures to the top, and returns the items that succeeded. */
function showResults(outcome, items, results, success) {
  const byName = new Map(results.map(result => [result.election, result]));
  const accepted = [];
  for (const item of items.toReversed()) {
    // The removal of a partition set has one result. An election that the caller may not operate has none.
    const result = byName.get(item.row.name) ?? byName.get(item.row.set) ?? { message: 'you may not operate this election' };
    const { verdict, reason: why } = outcome.record(item.row.name, result);
    if (verdict === Verdict.done) {
      accepted.push(item);
      update(item.result, h('span', { class: 'current' }, `${success[0].toUpperCase()}${success.slice(1)}`));
    } else {
      const rejection = result.outcome === 'Stale' ? CHANGED : why;
      update(item.result, h('span', { class: 'vacant' }, bdi(verdict === Verdict.unknown ? `Unknown. ${why}` : rejection)));
      item.result.closest('tbody').prepend(item.result.parentElement);
    }
  }
  return accepted;
}
