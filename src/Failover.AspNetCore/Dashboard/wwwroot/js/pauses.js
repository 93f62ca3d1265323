// Identifies the pause that a resume would lift. The command names no pause, so only the page can notice that it is a newer one.

import { readPaused } from './api.js';
import { bdi } from './dom.js';
import { duration } from './words.js';

/** Who paused an election, for how long and why, for example "by ann until resumed: a restore". */
export const describePause = ({ by, durationMs }) =>
  ['by ', bdi(by.actor), durationMs ? ` for ${duration(durationMs)}` : ' until resumed', ': ', bdi(by.reason)];

/** Whether an election has another pause than the one that was shown. Each pause has the idempotency key of its command. */
export const isPausedAgain = (shown, now) => Boolean(now.pause) && now.pause.by.key !== shown.pause?.by.key;

/** Adds the current pause to each row, because a row reports only whether there is one. */
export async function withPauses(rows) {
  const pauses = new Map((await readPaused()).map(election => [election.name, election.pause]));
  return rows.map(row => ({ ...row, isPaused: pauses.has(row.name), pause: pauses.get(row.name) }));
}
