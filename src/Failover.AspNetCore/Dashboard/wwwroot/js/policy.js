// The fields of a promotion policy.

import { bdi, h } from './dom.js';
import { choice, field, number, tick } from './fields.js';
import { policyOf } from './words.js';

const REQUEST_SETTINGS = ['approvals', 'requestTimeoutMs', 'onRequestTimeout'];
const APPROVAL_SETTINGS = [...REQUEST_SETTINGS, 'approveFirstLeader', 'approveReturn', 'automaticHandover'];
const BUILT_IN_SETTINGS = new Map([
  ['automatic', []],
  ['operator-approved', APPROVAL_SETTINGS],
  ['automatic-within-limits', [...APPROVAL_SETTINGS, 'mostPromotions', 'windowMs', 'withinLabel']],
]);
const NAMES = [...BUILT_IN_SETTINGS.keys()];

// A custom policy decides by itself when approval is needed.
const settingsUsedBy = name => BUILT_IN_SETTINGS.get(name) ?? REQUEST_SETTINGS;

/** The settings of a policy that have an effect under its name. */
export const effectiveSettings = policy => Object.fromEntries(settingsUsedBy(policy.name).map(setting => [setting, policy[setting]]));

/** Shows a fieldset only while the chosen policy uses a setting. It is otherwise also disabled, which exempts it from validation. */
function shownIfUsed(name, setting, fieldset) {
  const refresh = () => {
    fieldset.hidden = !settingsUsedBy(name.value).includes(setting);
    fieldset.disabled = fieldset.hidden;
  };
  name.addEventListener('change', refresh);
  refresh();
  return fieldset;
}

const plainFieldset = (...fields) => h('fieldset', { class: 'plain', role: 'none' }, fields);

const approvalsOf = ({ name, approvals }) => (name === 'automatic' ? 0 : approvals);

/** A warning that appears while the two inputs ask for fewer approvals than any of the replaced policies. */
function fewerApprovalsWarning(name, approvals, replaced) {
  const before = replaced.reduce((most, policy) => Math.max(most, approvalsOf(policy)), 0);
  const warning = h('p', { class: 'caution', role: 'status', hidden: true });
  const refresh = () => {
    const after = approvalsOf({ name: name.value, approvals: Number(approvals.value || 1) });
    warning.hidden = after >= before;
    warning.textContent = warning.hidden ? '' : `This lowers the required approvals from ${before} to ${after}. `
      + 'It needs no other operator’s approval, and is recorded in the audit trail under your name.';
  };
  name.addEventListener('change', refresh);
  approvals.addEventListener('input', refresh);
  // The first of several policies may already be weaker than another.
  refresh();
  return warning;
}

/** Fields filled with the policy as it is. */
export function policyFields(policy, replaced = [policy]) {
  const names = NAMES.includes(policy.name) ? NAMES : [...NAMES, policy.name];
  const nameInput = choice('name', names.map(name => [name, `${name}: ${policyOf(name)}`]), policy.name);
  const approvalsInput = number('approvals', policy.approvals, 1, 5);
  return [
    field('Policy', nameInput, ['Overrides the members’ settings, also in later deployments, until you run ', h('code', null, 'failover policy reset'), '.']),
    shownIfUsed(nameInput, 'approvals', plainFieldset(h('div', { class: 'columns tight' },
      field('Required approvals', approvalsInput),
      field('Request timeout (seconds)', number('requestTimeout', policy.requestTimeoutMs && policy.requestTimeoutMs / 1000, 1, 604_800), 'Leave empty for no timeout.')))),
    fewerApprovalsWarning(nameInput, approvalsInput, replaced),
    shownIfUsed(nameInput, 'onRequestTimeout', plainFieldset(
      field('On timeout', choice('onRequestTimeout', [['Escalate', 'Keep the request open and raise an alert'], ['Withdraw', 'Withdraw the request'], ['Promote', 'Promote its candidate']], policy.onRequestTimeout)))),
    shownIfUsed(nameInput, 'approveFirstLeader', plainFieldset(
      tick('approveFirstLeader', 'The first leader requires approval', policy.approveFirstLeader),
      tick('approveReturn', 'A returning leader requires approval', policy.approveReturn),
      tick('automaticHandover', 'A planned stop or a drain hands over without approval', policy.automaticHandover))),
    shownIfUsed(nameInput, 'mostPromotions', h('fieldset', null, h('legend', null, 'Limits'),
      h('div', { class: 'columns tight' },
        field('Maximum automatic promotions', number('mostPromotions', policy.mostPromotions, 1, 30), 'Leave empty for no limit.'),
        field('Time window (seconds)', number('window', policy.windowMs / 1000, 1, 604_800))),
      field('Label that must match the old leader’s', h('input', { type: 'text', name: 'withinLabel', value: policy.withinLabel ?? '', maxlength: 100, autocomplete: 'off' }), 'For example zone. Leave empty for no limit.'))),
  ];
}

/** The changed settings and the warnings in a command's result. Other commands, and members of an earlier release, report none. */
export const policyReview = ({ changes = [], warnings = [] }) => [
  changes.length > 0 ? h('ul', { class: 'changes' }, changes.map(change => h('li', null, bdi(change)))) : null,
  warnings.map(warning => h('p', { class: 'caution' }, bdi(warning))),
];

/** The whole policy. The settings whose fields are hidden keep the values that they have in `current`. */
export function policyFrom(form, current) {
  const whole = name => (form.get(name) === '' ? null : Number(form.get(name)));
  const entered = {
    name: form.get('name'),
    approvals: whole('approvals') ?? 1,
    requestTimeoutMs: whole('requestTimeout') === null ? null : whole('requestTimeout') * 1000,
    onRequestTimeout: form.get('onRequestTimeout'),
    approveFirstLeader: form.has('approveFirstLeader'),
    approveReturn: form.has('approveReturn'),
    ...(form.has('automaticHandover') ? { automaticHandover: true } : {}),
    mostPromotions: whole('mostPromotions'),
    windowMs: (whole('window') ?? 600) * 1000,
    withinLabel: form.get('withinLabel') || null,
  };
  return { ...current, name: entered.name, ...effectiveSettings(entered) };
}
