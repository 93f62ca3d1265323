// Keeps the page current. An event stream reports that something has changed, and the page then reads the rows that it shows. It also
// revalidates them every second, which returns the lease and detects a frozen member, whose stream stays open but silent. A hidden tab
// closes its stream, because a browser has six connections per host for all its tabs, and polls slowly to keep its title current.

import { readOverview } from './api.js';

const POLL_MS = 1000;
const HIDDEN_POLL_MS = 5000;
const TIMEOUT_MS = 2500;
const MIN_INTERVAL_MS = 200;

const delay = ms => new Promise(resolve => setTimeout(resolve, ms));

/** Calls `on.status(overview)` and `on.lost(error)`. `on.query()` returns the parameters of the rows to read. */
export class Live {
  #on;
  #source = null;
  #last = null;
  #isReading = false;
  #isDue = false;

  constructor(on) {
    this.#on = on;
  }

  async start() {
    document.addEventListener('visibilitychange', () => (document.hidden ? this.#source?.close() : this.refresh()));
    for (;;) {
      if (!this.#isReading) {
        this.refresh();
      }
      await delay(document.hidden ? HIDDEN_POLL_MS : POLL_MS);
    }
  }

  /** Reads the overview now, or after the read in progress. One read at a time keeps the responses in order. */
  async refresh() {
    this.#isDue = true;
    if (this.#isReading) {
      return;
    }
    this.#isReading = true;
    try {
      while (this.#isDue) {
        this.#isDue = false;
        await Promise.all([this.#read(), delay(MIN_INTERVAL_MS)]);
      }
    } finally {
      this.#isReading = false;
    }
  }

  async #read() {
    const query = this.#on.query();
    try {
      this.#last = await readOverview(query, this.#last, TIMEOUT_MS);
    } catch (error) {
      // The stream would reconnect by itself, and each attempt could begin a sign-in.
      if (error.status === 401) {
        this.#source?.close();
      }
      this.#on.lost(error);
      return;
    }
    this.#listen();
    if (JSON.stringify(query) === JSON.stringify(this.#on.query())) {
      this.#on.status(this.#last);
    } else {
      this.#isDue = true;
    }
  }

  #listen() {
    if (!document.hidden && (this.#source === null || this.#source.readyState === EventSource.CLOSED)) {
      this.#source = new EventSource('events?only=changes');
      this.#source.addEventListener('change', () => this.refresh());
    }
  }
}
