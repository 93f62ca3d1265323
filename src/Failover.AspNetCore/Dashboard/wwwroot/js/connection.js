// Whether the page is current: the connection line, the notice and the tab's title.

import { h, bdi, update } from './dom.js';
import { otherPages } from './move.js';
import { titleOf } from './totals.js';
import { sentence } from './words.js';

const MAX_LINKS = 5;

/** Shows the connection, and marks the page while it is out of date. */
export class Connection {
  #isLost = false;
  #text = document.getElementById('connection-text');
  #line = document.getElementById('connection');
  #notice = document.getElementById('notice');
  #view;
  #status = null;
  #reason = '';
  #errorStatus = 0;

  constructor(view) {
    this.#view = view;
    this.#notice.addEventListener('click', event => event.target.closest('[data-sign-in]') && location.reload());
  }

  /** What the member answered. */
  status(status) {
    this.#isLost = false;
    this.#status = status;
    this.#show();
  }

  /** It has not answered, or with an error. */
  lost(error) {
    this.#reason = error.status > 0 ? sentence(error.message) : '';
    this.#errorStatus = error.status;
    this.#isLost = true;
    this.#show();
  }

  #isSignedOut() {
    return this.#isLost && this.#errorStatus === 401;
  }

  /** Why the page may be out of date, or null. During an outage it is current, because it shows that no member leads. */
  #whyOutdated() {
    if (this.#isLost) {
      return this.#isSignedOut() ? 'Signed out' : 'Disconnected';
    }
    return this.#status.hasSession || this.#status.outage ? null : 'No session';
  }

  #show() {
    const status = this.#status;
    const whyOutdated = this.#whyOutdated();
    document.getElementById('main').classList.toggle('outdated', whyOutdated !== null);
    update(document.head.querySelector('title'), titleOf(status, whyOutdated));
    if (this.#isSignedOut()) {
      this.#offerSignIn();
    } else if (this.#isLost) {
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
    this.#notice.hidden = false;
    this.#notice.classList.toggle('bad', !isLost && Boolean(this.#status?.outage));
    update(this.#notice,
      h('p', null, h('strong', null, bdi(text)), ' ', isLost ? bdi(this.#reason) : null),
      this.#status?.certificateWarning ? h('p', null, h('strong', null, bdi(this.#status.certificateWarning))) : null,
      pages.length > 0 && h('p', { class: 'actions' },
        pages.slice(0, MAX_LINKS).map(page => h('a', { class: 'button', href: page.url, 'data-key': page.name }, 'Go to ', bdi(page.name)))));
  }
}
