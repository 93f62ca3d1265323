// What the page shows, in the part of its address behind '#': so it survives a reload, and the move to another member.

const NAME = /^[A-Za-z0-9._~-]{1,100}$/;

// The syntax and the default of each value.
const FIELDS = {
  find: [/^.{1,100}$/, ''],
  state: [/^(no-leader|request|paused|led)$/, ''],
  member: [NAME, ''],
  page: [/^[1-9]\d{0,5}$/, '1'],
  size: [/^(10|25|50|100)$/, '25'],
  window: [/^(60|600|3600|86400|0)$/, '600'],
  audit: [NAME, ''],
};

/** Reads it; what is not well-formed counts as absent, since links come from anywhere. */
export function readView() {
  const given = new URLSearchParams(location.hash.slice(1));
  return Object.fromEntries(Object.entries({ ...FIELDS, from: [NAME, ''] })
    .map(([key, [syntax, otherwise]]) => [key, syntax.test(given.get(key) ?? '') ? given.get(key) : otherwise]));
}

/** The values that differ from their defaults. */
export const shareable = view =>
  Object.fromEntries(Object.entries(FIELDS).filter(([key, [, otherwise]]) => view[key] !== otherwise).map(([key]) => [key, view[key]]));

/** Writes it, without a new entry in the history. */
export function writeView(view) {
  history.replaceState(null, '', `#${new URLSearchParams(shareable(view))}`);
}
