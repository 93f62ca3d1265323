// The dialog in which a command is completed, tried and sent; and the one that explains.

import { h, bdi, update } from './dom.js';
import { read } from './api.js';
import { candidateTable, markFormerCandidates } from './candidates.js';
import { changedSince, commands, pathOf } from './commands.js';
import { displayName } from './keys.js';
import { Outcome, Verdict } from './outcome.js';
import { leftByDrain, leftByRelease, leftVacant, outlook, stillLeads, successorNote } from './outlook.js';
import { policyReview } from './policy.js';
import { toast } from './toasts.js';
import { count, duration, oneLine, sentence } from './words.js';

const dialog = document.getElementById('dialog');
let open = null;

/** Opens the dialog of a command. */
export async function ask(verb, subject, status) {
  const command = commands[verb];
  const rows = await command.releases?.(subject) ?? [];
  const released = rows.filter(row => row.leader);
  const warning = h('p', { class: 'warning', role: 'status', 'aria-live': 'polite' }, command.caution?.(subject));
  const answer = h('div', { class: 'answer', role: 'status', 'aria-live': 'polite' });
  const preview = command.isPreviewed ? h('p', { class: 'caution', role: 'status' }, 'Checking …') : null;
  const form = h('form', { autocomplete: 'off' }, command.fields(subject, status, rows), warning, answer, formButtons(command.go, command.kind ?? 'primary'));
  const history = new Outcome(verb, command.words);
  form.addEventListener('submit', event => {
    event.preventDefault();
    send({ verb, subject, rows, history, preview }, form, answer, event.submitter);
  });
  onDryRunOutdated(form, () => update(answer));
  show([h('h2', { id: 'dialog-title' }, command.title(subject)), h('p', null, command.text(subject)), (command.outlook ?? outlook)(released, verb === 'drain'), preview ?? [], form]);
  open = command.isAboutMember || command.route ? null : { verb, subject, warning, form };
  markFormerCandidates(form, subject);
  form.querySelector('select, input')?.focus();
  if (preview) {
    form.elements.approve?.addEventListener('change', () => showPreview(verb, subject, form, preview));
    await showPreview(verb, subject, form, preview);
  }
}

function execute(outcome, verb, subject, body) {
  const path = pathOf(verb, subject);
  return commands[verb].send ? commands[verb].send(outcome, path, body) : outcome.send(path, body);
}

// Only the cluster can tell whether a removal starts a new data format, and that warning must precede the confirmation.
async function showPreview(verb, subject, form, preview) {
  const body = { ...commands[verb].body(new FormData(form), subject), dryRun: true, reason: 'preview' };
  const confirm = form.querySelector('[value=go]');
  const turn = preview.turn = (preview.turn ?? 0) + 1;
  confirm.disabled = true;
  const outcome = new Outcome(verb).begin(body);
  const { message, plan } = await execute(outcome, verb, subject, body) ?? outcome.error;
  if (turn === preview.turn) {
    form.reviewedPlan = plan;
    preview.hidden = false;
    update(preview, bdi(sentence(message)));
    confirm.disabled = false;
  }
}

/** Hides a plan that has been replaced, and ignores one that is still being read. */
function withdrawPreview(preview) {
  preview.turn++;
  preview.hidden = true;
}

/** The buttons of a command's form. Enter submits with the first submit button, so it performs a dry run. */
export const formButtons = (go, kind) => h('div', { class: 'actions end' },
  h('button', { type: 'button', class: 'quiet', 'data-close': true }, 'Cancel'),
  h('button', { type: 'submit', value: 'try' }, 'Dry run'),
  h('button', { type: 'submit', value: 'go', class: kind }, go));

/** Calls `clear` when a field other than the reason changes after a dry run, whose result then describes another command. */
export function onDryRunOutdated(form, clear) {
  let isTrial = false;
  form.addEventListener('submit', event => { isTrial = event.submitter?.value === 'try'; });
  form.addEventListener('input', event => isTrial && event.target.name !== 'reason' && clear());
}

/** The controls to disable during a request, so that its result matches the fields. */
export const controlsOf = form => form.querySelectorAll('button[type=submit], select, input:not([name=reason])');

/** The election whose details an open dialog depends on, if any. */
export const watchedElection = () => open?.subject.name;

/** Tells an open dialog what is so now. */
export function tellDialog(status) {
  if (open !== null) {
    const now = status.details.find(election => election.name === open.subject.name);
    const warning = changedSince(open.verb, open.subject, now) ?? commands[open.verb].caution?.(now) ?? '';
    update(open.warning, warning);
    markFormerCandidates(open.form, now ?? open.subject);
  }
}

async function send({ verb, subject, rows, history, preview }, form, answer, button) {
  const isTrial = button?.value === 'try';
  const values = new FormData(form);
  const reason = oneLine(values.get('reason') ?? '');
  const body = { ...commands[verb].body(values, subject), ...(reason ? { reason } : {}), ...(isTrial ? { dryRun: true } : {}) };
  const controls = controlsOf(form);
  controls.forEach(other => { other.disabled = true; });
  // The dialog may be closed meanwhile, and another one opened.
  const isShown = () => dialog.open && form.isConnected;
  answer.className = 'answer';
  answer.textContent = isTrial ? 'Checking …' : 'Sending …';

  // An approval applies only to the plan that the last dry run showed.
  const isReviewed = body.approve && !isTrial && form.reviewedPlan;
  // A leader may have been drained since the dialog was opened, and afterwards its rows no longer show what the undrain releases.
  const affected = verb === 'undrain' && !isTrial ? await commands.undrain.releases(subject).catch(() => rows) : rows;
  const outcome = history.begin(body);
  const result = await execute(outcome, verb, subject, isReviewed ? { ...body, expectedPlan: form.reviewedPlan } : body);
  const isDone = outcome.verdict === Verdict.done;
  controls.forEach(other => { other.disabled = false; });
  const isPlanCurrent = isTrial ? !isDone : outcome.verdict === Verdict.notDone && outcome.error?.field !== 'expectedPlan';
  if (verb === 'balance' && !isPlanCurrent) {
    withdrawPreview(preview);
  }
  if (isDone && !isTrial) {
    if (isShown()) {
      dialog.close();
    }
    await (verb === 'drain' ? tellDrain(subject.name, result, rows)
      : verb === 'undrain' ? tellUndrain(result, affected) : tell(verb, result, rows));
    return;
  }

  if (isDone) {
    form.reviewedPlan = (result.handovers ?? result).plan;
    update(answer, `Nothing was changed. ${sentence(result.message)}`, policyReview(result));
  } else {
    const { headline, detail } = outcome.describe();
    const nextStep = outcome.error?.field === 'expectedPlan' ? 'Repeat the dry run to review the current plan.' : null;
    const text = [detail, result?.message, nextStep].filter(Boolean).join(' ');
    answer.className = 'answer bad';
    update(answer, h('strong', null, headline), ' ', bdi(text), outcome.error?.outcome === 'Conflict' ? commands[verb].advice?.(subject) : null);
    if (!isShown()) {
      toast('bad', `${commands[verb].go}: ${headline}`, text);
    }
  }
  if (isShown()) {
    button?.focus(); // It lost the focus when it was disabled.
  }
}

async function tell(verb, result, [released]) {
  const detail = sentence(result.gapsMs ? result.message.split(/, without a leader for /)[0] : result.message) + gaps(result);
  const left = released?.leader ? await leftVacant(released) : [];
  if (left === null) {
    toast('bad', `${doneOf(verb, result)}, but the released election could not be read`, 'Check that it has a leader.');
    return;
  }
  showResult(doneOf(verb, result), result, left, detail);
}

/** An operator stops the host after a green result, so it requires that the member leads nothing. */
async function tellDrain(member, result, before) {
  const left = await leftByDrain(member, before, isPending(result));
  if (left === null) {
    toast('bad', `${doneOf('drain', result)}, but the elections of ${member} could not be read`, 'Do not stop it until it leads nothing.');
    return;
  }
  const led = left.filter(row => row.leader);

  // The message of a plain drain describes the state after the release. That of an approved one reports its handovers.
  const detail = led.length === 0 ? [sentence(result.message)]
    : ['Do not stop it yet.', isPending(result) ? null : successorNote(led), result.handovers ? sentence(result.message) : null];
  showResult(doneOf('drain', result), result, left, detail.filter(Boolean).join(' '));
}

async function tellUndrain(result, released) {
  const left = released.length > 0 ? await leftByRelease(released) : [];
  if (left === null) {
    toast('bad', `${doneOf('undrain', result)}, but the released elections could not be read`, 'Check that they have a leader.');
    return;
  }
  showResult(doneOf('undrain', result), result, left, [sentence(result.message), successorNote(left.filter(row => row.leader))].filter(Boolean).join(' '));
}

const isPending = result => (result.handovers ?? result).isAwaitingApproval;

const doneOf = (verb, result) => `${commands[verb].go}: ${isPending(result) ? 'your approval is recorded' : 'done'}`;

/** Names the elections that a command has `left` vacant or with their old leader. Empty if there are none. */
export function problemsOf(left) {
  const [led, vacant] = [left.filter(row => row.leader), left.filter(row => !row.leader)];
  return [
    led.length > 0 ? stillLeads(led) : null,
    vacant.length === 1 ? `${displayName(vacant[0].name)} has no leader` : null,
    vacant.length > 1 ? `${count(vacant.length, 'election')} have no leader` : null,
  ].filter(Boolean).join(', and ');
}

/** The result of a command is green only if it has `left` no election vacant or with its old leader. */
export function showResult(headline, result, left, detail) {
  const problems = problemsOf(left);
  const requested = left.filter(row => !row.leader && row.request && !row.isPaused);
  const actions = requested.length > 1
    ? [h('button', { type: 'button', class: 'good', 'data-do': 'show-requests' }, 'Show the requests')]
    : requested.map(({ name }) => h('button', { type: 'button', class: 'good', 'data-act': 'approve', 'data-election': name }, `Approve a leader for ${displayName(name)}`));

  // The toast would outlast the problem, which the page shows for as long as it lasts.
  toast(problems ? 'bad' : 'good', `${headline}${problems ? `, but ${problems}` : ''}`, detail,
    { actions, more: policyReview(result), expires: !result.warnings?.length });
}

const gaps = result => (result.gapsMs ? ` Time without a leader: ${result.gapsMs.map(duration).join(', then ')}.` : '');

/** Asks the coordinator why an election is as it is, and shows it. */
export async function explain(name) {
  const asking = h('p', { role: 'status' }, 'Querying the coordinator …');
  show([h('h2', { id: 'dialog-title' }, 'Explanation of ', bdi(displayName(name))), asking, closeRow()]);
  const body = await explanationOf(name);
  if (dialog.open && asking.isConnected) {
    update(dialog, h('h2', { id: 'dialog-title' }, 'Explanation of ', bdi(displayName(name))), body, closeRow());
  }
}

async function explanationOf(name) {
  try {
    const explanation = await read(`elections/${encodeURIComponent(name)}/explain`, 15_000);
    return [
      h('p', { class: 'lead', role: 'status' }, bdi(sentence(explanation.summary))),
      explanation.details.length > 0 ? h('ul', null, explanation.details.map(detail => h('li', null, bdi(sentence(detail))))) : null,
      explanation.gapMs !== null && explanation.gapMs !== undefined ? h('p', { class: 'small' }, `Time without an active leader before this term: ${duration(explanation.gapMs)}.`) : null,
      h('h3', null, 'Candidates'), candidateTable(explanation.candidates, true),
      h('p', { class: 'small' }, 'Reported by the coordinator, ', bdi(explanation.coordinator), '.'),
    ];
  } catch (error) {
    return [h('p', { class: 'answer bad', role: 'status' }, bdi(sentence(error.message)))];
  }
}

const closeRow = () => h('div', { class: 'actions end' }, h('button', { type: 'button', 'data-close': true }, 'Close'));

/** Shows content in the dialog, replacing what it shows. */
export function show(content) {
  open = null;
  dialog.replaceChildren(...content.flat());
  if (!dialog.open) {
    dialog.showModal();
  }
}

dialog.addEventListener('click', event => event.target.closest('[data-close]') && dialog.close());
dialog.addEventListener('close', () => {
  if (dialog.open) {
    return; // The event is queued, and the next dialog has opened meanwhile.
  }
  open = null;
});
