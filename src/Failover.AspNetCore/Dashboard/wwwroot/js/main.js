// The page: takes in what happens, and draws it.

import { announce, changes } from './announce.js';
import { readOverview, readSelection } from './api.js';
import { Audit } from './audit.js';
import { chooseCommand, confirmCommand } from './bulk.js';
import { Connection } from './connection.js';
import { ask, explain, tellDialog, watchedElection } from './dialog.js';
import { h, update } from './dom.js';
import { keepFocus } from './focus.js';
import { displayName } from './keys.js';
import { Live } from './live.js';
import { findMembers, memberTable } from './members.js';
import { forgetUser, learn, mayOperate, mayOperateAny, userOf } from './permissions.js';
import { drawPicture } from './picture.js';
import { Selection, selectionBar } from './selection.js';
import { electionTable, pageButtons, stateFilters } from './table.js';
import { Times } from './times.js';
import { toast } from './toasts.js';
import { clusterName, totalTiles } from './totals.js';
import { showUser } from './user.js';
import { endVacancies, vacancyLines } from './vacancies.js';
import { readView, shareable, writeView } from './view.js';
import { count, keepNames, sentence } from './words.js';

const TICK_MS = 200;
const MEMBERS_PER_PAGE = 10;
const MAX_UNFILTERED = 5;
const MAX_OPEN = 20;
const PADDING = 32;

const at = id => document.getElementById(id);
const view = readView();
const audit = new Audit({ list: at('audit-list'), place: at('audit-place'), newer: at('audit-newer'), older: at('audit-older') });
const connection = new Connection(() => shareable(view));
const selection = new Selection();
const times = new Times();
const openElections = new Set();
const openSets = new Set();
let closedOnlyMatch = null;
let memberPage = 1;
let status = null;
let seenAt = 0;

const live = new Live({
  query: () => ({
    name: view.name,
    state: view.state,
    member: view.member,
    offset: (view.page - 1) * view.size,
    limit: view.size,
    expand: [...openSets].join(),
    details: [...openElections, watchedElection() ?? ''].join(),
  }),
  status: take,
  lost: lose,
});

function lose(error) {
  connection.lost(error);
  if (error.status === 401 || error.status === 403) {
    forgetUser();
    showUser(null);
  }
}

function take(next) {
  const before = status;
  status = next;
  seenAt = performance.now();
  const page = String(Math.floor(status.offset / view.size) + 1);
  if (page !== view.page) {
    view.page = page;
    writeView(view);
  }
  keepNames(status);
  connection.status(status);
  times.observe(status);
  selection.follow(status);
  if (before) {
    announce(changes(before, status));
  } else {
    writeView(view);
  }
  tellDialog(status);
  draw();
  audit.follow(status.auditCount, status.isAuditTruncated);
  learn(status).then(isNews => isNews && draw());
}

function draw() {
  const focused = document.activeElement;
  update(at('cluster-id'), clusterName(status));
  showUser(userOf(status));
  update(at('vacancies'), vacancyLines(status));
  update(at('totals'), totalTiles(status));
  drawElections();
  drawMembers();
  fillChoice(at('audit-election'), 'All records', status.rows.map(row => row.election?.name), view.audit);

  // A row that changes its position loses the focus.
  if (focused?.isConnected && focused !== document.activeElement) {
    focused.focus({ preventScroll: true });
  }
}

// The only match is expanded without a click.
const isOpen = name => openElections.has(name) || (status.matches === 1 && name !== closedOnlyMatch);

const isFiltered = () => Boolean(view.name || view.state || view.member);

// A stopped replica with a generated name is no longer a member, but its vacancies still name it.
const filterableMembers = () => [
  ...status.members.filter(member => member.isCandidate || !member.isUp).map(member => member.name),
  ...status.vacancies.map(line => line.member),
];

function drawElections() {
  const { totals } = status;
  at('election-filters').hidden = totals.elections <= MAX_UNFILTERED && !isFiltered();
  update(at('election-states'), stateFilters(totals, view.state));
  fillChoice(at('election-member'), 'All members', filterableMembers(), view.member);
  at('selection').hidden = !mayOperateAny() || (status.selected < 2 && selection.size === 0);
  update(at('selection'), selectionBar(selection, status, isFiltered()));
  times.windowSeconds = Number(view.window);
  times.width = at('elections-list').clientWidth - 2 * PADDING;
  update(at('elections-list'), electionTable(status, { isOpen, selection, times }));
  at('election-size-label').hidden = status.matches <= Number(at('election-size').options[0].value);
  update(at('election-pages'), pageButtons('page', 'elections', status.offset, Number(view.size), status.matches));
}

function drawMembers() {
  const left = Math.max(0, status.leaseRemainingMs - (performance.now() - seenAt));
  const found = findMembers(status.members, at('member-filter').value);
  const offset = (Math.min(memberPage, Math.ceil(found.length / MEMBERS_PER_PAGE)) - 1) * MEMBERS_PER_PAGE;
  at('member-filters').hidden = status.members.length <= MEMBERS_PER_PAGE && !at('member-filter').value;
  at('member-pager').hidden = found.length <= MEMBERS_PER_PAGE;
  update(at('members'), memberTable(found.slice(offset, offset + MEMBERS_PER_PAGE), status, left));
  update(at('member-pages'), pageButtons('member-page', 'members', offset, MEMBERS_PER_PAGE, found.length));
  drawPicture(at('picture'), at('cluster').clientWidth - PADDING, status, status.leaseMs > 0 ? Math.min(1, left / status.leaseMs) : 0);
}

function fillChoice(select, all, names, chosen) {
  update(select, h('option', { value: '' }, all), [...new Set([...names, chosen])].filter(Boolean).sort().map(name => h('option', { value: name, 'data-key': name }, displayName(name))));
  if (select.value !== chosen) {
    select.value = chosen;
  }
}

function changeView(values) {
  const isNewFilter = ['name', 'state', 'member'].some(key => key in values && values[key] !== view[key]);
  Object.assign(view, values);
  writeView(view);
  showView();
  if (isNewFilter && selection.size > 0) {
    selection.clear();
    draw();
  }
  live.refresh();
}

const filter = values => changeView({ ...values, page: '1' });

function showView() {
  if (at('election-filter').value !== view.name) {
    at('election-filter').value = view.name;
  }
  at('election-size').value = view.size;
  at('times-window').value = view.window;
}

function setOpen(names, name, isOn) {
  names.delete(name);
  if (isOn) {
    names.add(name);
  }
  if (names.size > MAX_OPEN) {
    names.delete([...names][0]);
  }
  live.refresh();
}

function goTo(id) {
  at(id).scrollIntoView();
  at(id).tabIndex = -1;
  at(id).focus({ preventScroll: true });
}

function showElections(values) {
  filter({ name: '', state: '', member: '', ...values });
  goTo('elections-heading');
}

function chooseAudit(election) {
  changeView({ audit: election });
  return audit.choose(election);
}

const shownElections = () => status.rows.map(row => row.election).filter(Boolean);

// Without a search text, `set` spares reading the other elections.
const readFiltered = (set = '') => readSelection({ name: view.name || set, member: view.member, state: view.state });

// A checked election may have left the chosen state or member since, but its name still matches.
async function readChecked() {
  selection.refresh(await readSelection({ name: view.name }));
  return [...selection.values()];
}

// What an element with `data-do` does; the argument is its `data-name`.
const ACTIONS = {
  'toggle': name => {
    const isOn = !isOpen(name);
    closedOnlyMatch = isOn || status.matches > 1 ? null : name;
    setOpen(openElections, name, isOn);
  },
  'expand': name => setOpen(openSets, name, !openSets.has(name)),
  'state': state => filter({ state }),
  'clear-filters': () => showElections({}),
  'show-requests': () => showElections({ state: 'awaiting-approval' }),
  'led-by': member => showElections({ member, state: 'led' }),
  'page': page => changeView({ page }),
  'member-page': page => { memberPage = Number(page); },
  'select': (name, box) => selection.choose(shownElections().filter(row => row.name === name), box.checked),
  'select-page': (_, box) => selection.choose(shownElections().filter(row => mayOperate(row.name)), box.checked),
  'select-none': () => selection.clear(),
  'commands': async () => {
    const rows = selection.size > 0 ? await readChecked() : await readFiltered();
    if (rows.length === 0) {
      toast('bad', 'The elections have changed', 'Review their current state, then try again.', { expires: true });
      return;
    }
    openMenu(count(rows.length, 'election'), rows, () => selection.clear());
  },
  'set-commands': async name => openMenu(name, (await readFiltered(name)).filter(row => row.set === name)),
  'end-vacancies': vacancy => endVacancies(status.vacancies, vacancy || null),
  'audit': name => { goTo('audit-heading'); return chooseAudit(name); },
};

const openMenu = (title, rows, onSent) => chooseCommand(title, rows, verb => attempt(() => (verb === 'balance'
  ? ask(verb, { name: title, rows, isAll: rows.length === status.totals.elections }, status)
  : confirmCommand(verb, rows, status.members, onSent))));

async function openCommand({ act, election, member }) {
  if (act === 'explain') {
    return explain(election);
  }
  if (!election) {
    return ask(act, status.members.find(found => found.name === member), status);
  }
  const isNamed = found => found.name === election;
  const shown = shownElections().find(isNamed);
  const subject = status.details.find(isNamed) ?? (await readOverview({ details: election, limit: 1 })).details.find(isNamed);
  const isDecision = act === 'approve' || act === 'reject';
  if (!subject || (isDecision && (!subject.request || (shown?.request && !isSameRevision(shown.request, subject.request))))) {
    live.refresh();
    return toast('bad', `${displayName(election)} has changed`, 'Review its current state, then try again.');
  }
  return ask(act, subject, status);
}

const isSameRevision = (one, other) => one.number === other.number && one.revision === other.revision;

async function attempt(action) {
  try {
    await action();
  } catch (error) {
    toast('bad', 'The data could not be read.', sentence(error.message), { expires: true });
  }
  if (status) {
    draw();
  }
}

document.addEventListener('click', event => {
  const target = event.target.closest('a[href^="#"], [data-act], [data-do], label');
  if (target?.matches('a')) {
    // The part behind '#' holds the view, so links within the page are followed by hand.
    event.preventDefault();
    goTo(target.getAttribute('href').slice(1));
  } else if (target?.dataset.act) {
    attempt(() => openCommand(target.dataset));
  } else if (target?.dataset.do) {
    attempt(() => ACTIONS[target.dataset.do](target.dataset.name, target));
  }
});

at('election-filter').addEventListener('input', event => filter({ name: event.target.value }));
at('election-member').addEventListener('change', event => filter({ member: event.target.value }));
at('election-size').addEventListener('change', event => filter({ size: event.target.value }));
at('times-window').addEventListener('change', event => changeView({ window: event.target.value }));
at('member-filter').addEventListener('input', () => { memberPage = 1; });
at('audit-election').addEventListener('change', event => attempt(() => chooseAudit(event.target.value)));
at('audit-newer').addEventListener('click', () => attempt(() => audit.turn(-1)));
at('audit-older').addEventListener('click', () => attempt(() => audit.turn(1)));
window.addEventListener('hashchange', () => {
  changeView(readView());
  attempt(() => audit.choose(view.audit));
});
window.addEventListener('resize', () => status && draw());

keepFocus();
showView();
audit.election = view.audit;
setInterval(() => status && !document.hidden && drawMembers(), TICK_MS);
live.start();
