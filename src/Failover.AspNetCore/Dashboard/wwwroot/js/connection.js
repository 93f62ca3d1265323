// Whether the page's member is there, and what to do when it is not: wait a little, then go to another member's page.

import { h, bdi, update } from './dom.js';
import { isDialogOpen } from './dialog.js';
import { findOwnPath, isDirect, otherPages } from './move.js';
import { sentence } from './words.js';

// After the first failure.
const PATIENCE_MS = 2000;
const MAX_LINKS = 5;

/** Shows the connection, and moves the page. */
export class Connection {
  #lostAt = null;
  #text = document.getElementById('connection-text');
  #line = document.getElementById('connection');
  #notice = document.getElementById('notice');
  #isStaying = false;
  #isMoving = false;
  #view;
  #status = null;
  #reason = '';
  #errorStatus = 0;

  constructor(view) {
    this.#view = view;
    this.#notice.addEventListener('click', event => {
      if (event.target.closest('[data-stay]')) {
        this.#isStaying = true;
        this.#show();
      } else if (event.target.closest('[data-sign-in]')) {
        location.reload();
      }
    });
  }

  /** The member has answered. */
  alive() {
    this.#lostAt = null;
    this.#isStaying = false;
  }

  /** What it answered. */
  status(status) {
    this.#status = status;
    findOwnPath(status);
    this.#show();
  }

  /** It has not answered, or with an error. */
  lost(error) {
    this.#reason = error.status > 0 ? sentence(error.message) : '';
    this.#errorStatus = error.status;
    const now = performance.now();
    this.#lostAt ??= now;
    this.#show();
    if (this.#status === null || this.#isStaying || this.#isMoving || isDialogOpen() || this.#isDenied()) {
      return;
    }
    // One failure may be an accident; and without a network of its own the browser reaches no other member either.
    const next = otherPages(this.#status, this.#view()).find(page => page.isLikely);
    if (next && isDirect(this.#status) && navigator.onLine && now - this.#lostAt > PATIENCE_MS) {
      this.#isMoving = true;
      location.assign(next.url);
    }
  }

  #isDenied() {
    return this.#errorStatus === 401 || this.#errorStatus === 403;
  }

  #show() {
    const status = this.#status;
    const isSignedOut = this.#lostAt !== null && this.#errorStatus === 401;
    document.getElementById('main').classList.toggle('outdated', isSignedOut);
    if (isSignedOut) {
      this.#offerSignIn();
    } else if (this.#lostAt !== null) {
      this.#line.className = 'connection bad';
      update(this.#text, status ? `Disconnected from ${status.member}` : 'Disconnected');
      this.#warn(status ? `The connection to ${status.member} is lost. This page is out of date.` : 'The dashboard could not be loaded from this member.', true);
    } else if (status?.outage) {
      this.#line.className = 'connection bad';
      update(this.#text, 'No majority');
      this.#warn(status.outage, false);
    } else if (status && !status.hasSession) {
      this.#line.className = 'connection warn';
      update(this.#text, `${status.member} has no session`);
      this.#warn(`${status.member} has no valid lease: it is partitioned from the voters, its disk hangs, or a coordinator is being elected. This page may be out of date.`, false);
    } else if (status) {
      this.#line.className = 'connection good';
      update(this.#text, `Live from ${status.member}${status.coordinator ? '' : '; no coordinator'}`);
      const warnings = [status.voterWarning, status.certificateWarning, ...status.failureWarnings ?? [], ...status.registrationWarnings ?? [], ...status.approvalNotices ?? []].filter(Boolean);
      this.#notice.hidden = warnings.length === 0;
      this.#notice.classList.remove('bad');
      update(this.#notice, warnings.map(warning => h('p', null, h('strong', null, bdi(warning)))));
    }
  }

  #offerSignIn() {
    document.title = 'Signed out · Failover';
    this.#line.className = 'connection bad';
    update(this.#text, 'Signed out');
    this.#notice.hidden = false;
    this.#notice.classList.remove('bad');
    update(this.#notice,
      h('p', null, h('strong', null, 'You are signed out. This page is out of date.')),
      h('p', { class: 'actions' }, h('button', { type: 'button', class: 'primary', 'data-sign-in': true }, 'Sign in')));
  }

  #warn(text, isLost) {
    // Without a majority the others are not there either.
    const pages = this.#status && (isLost || !this.#status.outage) ? otherPages(this.#status, this.#view()) : [];
    const willMove = isLost && this.#status && isDirect(this.#status) && !this.#isStaying && !this.#isDenied() && pages.some(page => page.isLikely);
    this.#notice.hidden = false;
    this.#notice.classList.toggle('bad', !isLost && Boolean(this.#status?.outage));
    update(this.#notice,
      h('p', null, h('strong', null, bdi(text)), ' ', isLost ? bdi(this.#reason) : null,
        willMove ? ' This page will move to another member shortly.' : null,
        willMove && isDialogOpen() ? ' It stays until the dialog is closed.' : null),
      this.#status?.certificateWarning ? h('p', null, h('strong', null, bdi(this.#status.certificateWarning))) : null,
      pages.length > 0 && h('p', { class: 'actions' },
        pages.slice(0, MAX_LINKS).map(page => h('a', { class: 'button', href: page.url, 'data-key': page.name }, 'Go to ', bdi(page.name))),
        willMove ? h('button', { type: 'button', class: 'quiet', 'data-stay': true }, 'Stay here') : null));
  }
}
