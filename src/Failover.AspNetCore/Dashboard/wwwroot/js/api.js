// Talks to the member that served this page. Addresses are relative: the page lies at the interface's prefix.

import { backOff, isBackingOff, resetBackOff } from './redirects.js';
import { withoutKeyAdvice } from './words.js';

const READ_PATIENCE_MS = 4000;
const ACT_PATIENCE_MS = 45_000;
const BULK_TIMEOUT_MS = 600_000;
const SELECTION_TIMEOUT_MS = 15_000;

/** What a member answered that is not what was asked for. `outcome` is its word, or null; `status` 0 means no answer. */
export class ApiError extends Error {
  constructor(status, detail, outcome = null, field = null, term = 0) {
    super(withoutKeyAdvice(detail));
    this.status = status;
    this.outcome = outcome;
    this.field = field;
    this.term = term;
  }
}

/** Reads. */
export async function read(path, patience = READ_PATIENCE_MS) {
  return answerOf(await ask(path, { headers: { Accept: 'application/json' } }, patience));
}

/** Reads the overview. If it has not changed since `last`, the member sends only the remaining lease. */
export async function readOverview(query, last = null, timeout = READ_PATIENCE_MS) {
  const headers = { Accept: 'application/json', ...(last?.tag ? { 'If-None-Match': last.tag } : {}) };
  const response = await ask(`overview?${parametersOf(query)}`, { headers }, timeout);
  const leaseRemainingMs = Number(response.headers.get('Failover-Lease-Remaining-Ms'));
  const caller = response.headers.get('Failover-Caller');
  if (response.status === 304) {
    return { ...last, leaseRemainingMs, caller };
  }
  const overview = await answerOf(response);
  const members = overview.members.map(({ status, ...row }) => ({ ...status, ...row }));
  return { ...overview, members, leaseRemainingMs, caller, tag: response.headers.get('ETag') };
}

/** Reads the rows of all elections that match a selector. */
export const readSelection = selector => read(`overview/selection?${parametersOf(selector)}`, SELECTION_TIMEOUT_MS);

/** Reads the status of the paused elections. */
export const readPaused = async () => (await read('status?state=paused&history=0', SELECTION_TIMEOUT_MS)).elections;

// With a name, `member` has the same meaning as in the CLI and the bulk endpoints.
const parametersOf = query => new URLSearchParams(Object.entries({ ...query, name: query.name?.trim() || '*' }).filter(([, value]) => value));

/** Makes one attempt of a command. Use `Outcome.send`, which retries it and keeps track of what it may have done. */
export async function post(path, body, key) {
  const request = {
    method: 'POST',
    headers: { 'Content-Type': 'application/json', 'Accept': 'application/json', 'Idempotency-Key': key, 'Failover-Wording': 'display' },
    body: JSON.stringify(body),
  };
  return answerOf(await ask(path, request, body.expected || body.approve ? BULK_TIMEOUT_MS : ACT_PATIENCE_MS));
}

/** Deletes the cookie of the CLI's sign-in. */
export async function signOut() {
  const response = await ask('sign-out', { method: 'POST' }, READ_PATIENCE_MS);
  if (response.status !== 204) {
    const problem = await response.json().catch(() => null);
    throw new ApiError(response.status, problem?.detail ?? `status ${response.status}`);
  }
}

async function ask(path, request, patience) {
  if (isBackingOff()) {
    throw signedOut();
  }
  let response;
  try {
    response = await fetch(path, { cache: 'no-store', credentials: 'same-origin', redirect: 'manual', signal: AbortSignal.timeout(patience), ...request });
  } catch {
    throw new ApiError(0, 'The member is not responding.');
  }
  // The management API never redirects these requests, so the application's authentication did.
  if (response.type === 'opaqueredirect') {
    backOff();
    throw signedOut();
  }
  if (response.status < 400) {
    resetBackOff();
  }
  return response;
}

const signedOut = () => new ApiError(401, 'Sign in again to continue.');

async function answerOf(response) {
  let body;
  try {
    body = await response.json();
  } catch {
    throw new ApiError(response.ok ? 0 : response.status, `The response (status ${response.status}) is incomplete or did not come from the management API.`);
  }
  if (!response.ok) {
    throw new ApiError(response.status, body?.detail ?? `status ${response.status}`, body?.outcome ?? null, body?.field ?? null, body?.term ?? 0);
  }
  return body;
}

// randomUUID is for secure contexts only; a plain http address inside a network is none.
export const newKey = () => `page-${Array.from(crypto.getRandomValues(new Uint8Array(16)), byte => byte.toString(16).padStart(2, '0')).join('')}`;
