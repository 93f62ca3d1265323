// The cluster's words for people.

const causes = {
  FirstElection: 'first election',
  CrashConfirmed: 'the leader crashed',
  LeaseExpired: 'the leader’s lease expired',
  Resigned: 'the leader resigned',
  HandedOver: 'handover',
  Unhealthy: 'the leader became unhealthy',
  ServiceFailed: 'a leader service failed',
  SessionReplaced: 'the leader rejoined',
  Goodbye: 'the leader shut down',
  Operator: 'an operator ended the leadership',
};

const reachability = {
  Unknown: 'has not been probed',
  Answers: 'responds, so its process may be running',
  Refuses: 'refuses connections',
  Silent: 'does not respond',
};

const policies = {
  'automatic': 'promotes the best candidate without approval',
  'operator-approved': 'requires an operator’s approval',
  'automatic-within-limits': 'requires approval only beyond its limits',
};

/** Why a seat was vacant before somebody else led. */
export const causeOf = cause => causes[cause] ?? String(cause);

/** Why a seat is vacant now: what was released has not been handed over to anybody yet. */
export const vacancyOf = cause => ({ HandedOver: 'the leader released it', FirstElection: 'no leader yet' }[cause] ?? causeOf(cause));

const sayings = { Escalate: 'be escalated', Withdraw: 'be withdrawn', Promote: 'promote its candidate' };

/** What a request will do when its time is over. */
export const timeoutActionOf = action => sayings[action] ?? String(action).toLowerCase();
export const reachabilityOf = word => reachability[word] ?? String(word);
export const policyOf = name => policies[name] ?? 'a custom policy';

/** A number with thousands separators. */
export const figure = number => number.toLocaleString('en-US');

/** A number with its noun: 1 request, 2 requests. */
export const count = (number, one, many = `${one}s`) => `${figure(number)} ${number === 1 ? one : many}`;

/** A length of time in few signs: 240 ms, 4.2 s, 3 min, 2 h, 5 d. */
export function duration(ms) {
  const abs = Math.max(0, ms);
  if (abs < 1000) return `${Math.round(abs)} ms`;
  if (abs < 10_000) return `${(abs / 1000).toFixed(1)} s`;
  if (abs < 120_000) return `${Math.round(abs / 1000)} s`;
  if (abs < 7_200_000) return `${Math.round(abs / 60_000)} min`;
  if (abs < 172_800_000) return `${Math.round(abs / 3_600_000)} h`;
  return `${Math.round(abs / 86_400_000)} d`;
}

/** How long something has lasted, to the second: 8 s, 1 min 20 s, 3 h 5 min. */
export function lasting(text) {
  const seconds = Math.max(0, Math.round((Date.now() - Date.parse(text)) / 1000));
  if (seconds < 60) return `${seconds} s`;
  if (seconds < 3600) return `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
  if (seconds < 86_400) return `${Math.floor(seconds / 3600)} h ${Math.floor((seconds % 3600) / 60)} min`;
  return `${Math.floor(seconds / 86_400)} d ${Math.floor((seconds % 86_400) / 3600)} h`;
}

export const isDetected = cause => ['CrashConfirmed', 'LeaseExpired', 'SessionReplaced'].includes(cause);
export const isDetectionUnknown = ({ cause, detectionMs }) => isDetected(cause) && detectionMs === undefined;

/** The log has no time for a hand-over: release and promotion are one entry. */
export const vacantBefore = record => (record.vacantMs < 1 && record.cause !== 'FirstElection' && !isDetected(record.cause) ? '–'
  : isDetectionUnknown(record) ? 'unknown' : duration(record.vacantMs + (record.detectionMs ?? 0)));

export const vacantFor = election =>
  `${isDetectionUnknown(election) ? 'at least ' : ''}${lasting(new Date(Date.parse(election.since) - (election.detectionMs ?? 0)).toISOString())}`;

/** A reason as one line: what was pasted from a table or a mail brings tabs and line breaks along. */
export const oneLine = text => text.replace(/\s+/g, blanks => (/^ +$/.test(blanks) ? blanks : ' ')).trim();

const clock = new Intl.DateTimeFormat(undefined, { hour: '2-digit', minute: '2-digit', second: '2-digit', hour12: false });
const day = new Intl.DateTimeFormat(undefined, { year: 'numeric', month: 'short', day: 'numeric' });

/** The time of day, with the date where it is not today's. */
export function timeOf(text) {
  const at = new Date(text);
  return at.toDateString() === new Date().toDateString() ? clock.format(at) : `${day.format(at)} ${clock.format(at)}`;
}

/** How long ago, by this browser's clock; the cluster's may differ. */
export const ago = text => `${duration(Date.now() - Date.parse(text))} ago`;

let names = new Set();

/** Names of members and elections stay as they are, also where a sentence begins with one. */
export const keepNames = ({ members, rows, details }) => {
  names = new Set([...members, ...details, ...rows.map(row => row.election ?? row.set)].map(named => named.name));
};

/** The cluster's messages come without a capital letter and a full stop. */
export function sentence(text) {
  if (!text) return '';
  const begin = names.has(text.split(/[ ,;:#]/, 1)[0]) || /^[\w.-]+[~[]/.test(text) ? text[0] : text[0].toUpperCase();
  return `${begin}${text.slice(1)}${/[.!?]$/.test(text) ? '' : '.'}`;
}

/** Removes a member's advice after a timeout. An operator cannot follow it here, because each submission has a new idempotency key. */
export const withoutKeyAdvice = text => String(text ?? '').replace('; repeat the command with the same key to find out', '');

export const labelsOf = labels => Object.entries(labels ?? {}).map(([name, value]) => `${name}=${value}`).join(', ');

export const session = id => (id ? `${id.member} (session ${id.incarnation})` : 'none');
