// The advice for a vacancy in which every eligible candidate was rejected. It has the same steps as RejectionAdvice on the server.

import { h, bdi } from './dom.js';
import { session } from './words.js';

/** Whether one operator cannot promote under a policy. */
export const needsSeveralOperators = ({ name, approvals }) => name !== 'automatic' && approvals > 1;

/** Why a candidate's session is not proposed again, or undefined. */
export const rejectionOf = (candidate, passedOver) =>
  passedOver.find(passed => session(passed.session) === session(candidate.session))?.reason;

/** The eligible candidates if a vacancy lasts only because all of them were rejected; otherwise none. */
export function rejectedCandidates({ leader, pause, request, candidates, passedOver }) {
  const eligible = candidates.filter(candidate => !candidate.excluded);
  const isBlocked = !leader && !pause && !request?.candidate && eligible.every(candidate => rejectionOf(candidate, passedOver));
  return isBlocked ? eligible : [];
}

/** How to choose one of those candidates, or null if the election is not in that state. */
export function rejectionAdvice(election) {
  const rejected = rejectedCandidates(election);
  if (rejected.length === 0) {
    return null;
  }
  const ranking = rejected.length > 1 ? [' ', control('Explain'), ' shows the ranking.'] : null;
  return h('div', { 'data-key': 'advice', class: 'advice' }, stepsOf(election, ranking));
}

function stepsOf(election, ranking) {
  const { request, policy } = election;
  if (request) {
    const who = needsSeveralOperators(policy) ? `${policy.approvals} operators must each click ` : 'click ';
    return h('p', null, 'To choose a rejected candidate, ', who, control('Approve'), ' and select it.', ranking);
  }
  if (!needsSeveralOperators(policy)) {
    return h('p', null, 'To choose a candidate, click ', control('Promote'), '.', ranking);
  }
  return [
    h('p', null, h('strong', null, 'Restart a candidate to get a new request.'),
      ' That also ends its other leaderships. To keep them, start another replica instead.',
      ` If you can do neither, override the ${policy.approvals > 2 ? 'other operators' : 'second operator'}, which is audited.`,
      ' Note the last step, because this advice disappears after the first.'),
    h('ol', null,
      h('li', null, 'In ', control('Edit policy'), ', lower the required approvals to 1.'),
      h('li', null, 'Click ', control('Promote'), '.', ranking),
      h('li', null, restorationOf(election))),
  ];
}

// 'policy reset' discards a policy that an operator had set, and keeps the current values while the members' settings differ.
function restorationOf({ name, policy, isPolicySetByOperator, configuredPolicy, configuredOtherwise }) {
  const raise = ['In ', control('Edit policy'), `, restore the ${policy.approvals} required approvals.`];
  if (isPolicySetByOperator) {
    return raise;
  }
  const reset = ['Restore the configured policy, which needs the CLI: ', h('code', null, bdi(`failover policy reset ${name} --reason TEXT`))];
  return configuredPolicy && configuredOtherwise.length === 0 ? reset : [raise, ' ', reset];
}

const control = label => h('em', null, label);
