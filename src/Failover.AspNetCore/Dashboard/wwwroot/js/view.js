// What the page shows, in the part of its address behind '#': so it survives a reload, and a link to another member.

import { isBackingOff } from './redirects.js';

const NAME = /^[A-Za-z0-9._~-]{1,100}$/;

// The syntax and the default of each value.
const FIELDS = {
  name: [/^.{1,1000}$/, ''],
  state: [/^(vacant|awaiting-approval|paused|handover|led)$/, ''],
  member: [NAME, ''],
  page: [/^[1-9]\d{0,5}$/, '1'],
  size: [/^(10|25|50|100)$/, '25'],
  window: [/^(60|600|3600|86400|0)$/, '600'],
  audit: [NAME, ''],
};

// Links that were shared or bookmarked may have these values, and `find` instead of `name`.
const STATE_ALIASES = new Map([['no-leader', 'vacant'], ['request', 'awaiting-approval']]);

/** Reads it; what is not well-formed counts as absent, since links come from anywhere. */
export function readView() {
  const given = new URLSearchParams(location.hash.slice(1));
  given.set('name', given.get('name') ?? given.get('find') ?? '');
  given.set('state', STATE_ALIASES.get(given.get('state')) ?? given.get('state') ?? '');
  return Object.fromEntries(Object.entries(FIELDS)
    .map(([key, [syntax, otherwise]]) => [key, syntax.test(given.get(key) ?? '') ? given.get(key) : otherwise]));
}

/** The values that differ from their defaults. */
export const shareable = view =>
  Object.fromEntries(Object.entries(FIELDS).filter(([key, [, otherwise]]) => view[key] !== otherwise).map(([key]) => [key, view[key]]));

/** Writes it, without a new entry in the history. */
export function writeView(view) {
  // Chromium requests the page's icon again whenever the address changes, and each request would begin a sign-in.
  if (isBackingOff()) {
    return;
  }
  history.replaceState(null, '', `#${new URLSearchParams(shareable(view))}`);
}
