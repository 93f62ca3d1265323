// The links to the other members' pages, with the current view. A page may connect only to its own member (content security policy, and
// no CORS), so it cannot check whether a link works, and never follows one by itself.

import { read } from './api.js';

const LOOPBACK = ['localhost', '127.0.0.1', '[::1]'];

let ownPath = location.pathname;
let pathLookup = null;

/** A proxy may have changed the page's path. The OpenAPI document has the member's own, and must be read while the member responds. */
export function findOwnPath(status) {
  if (pathLookup === null && !isDirect(status)) {
    pathLookup = read('openapi.json').then(
      api => { ownPath = Object.keys(api.paths).find(path => path.endsWith('/status')).slice(0, -'status'.length); },
      () => { pathLookup = null; });
  }
}

/** The other members' pages, those first that probably answer: with a session, the coordinator before the others. */
export function otherPages(status, view) {
  const self = status.members.find(member => member.name === status.member);
  const below = pathBelow(baseOf(self?.address));
  return status.members
    .filter(member => member.name !== status.member && baseOf(member.address))
    .sort((a, b) => weight(b, status) - weight(a, status) || (a.name < b.name ? -1 : 1))
    .map(member => ({ name: member.name, url: pageOf(baseOf(member.address), below, view) }));
}

/** Whether this page was opened at its member's own address. */
function isDirect(status) {
  const base = baseOf(status.members.find(member => member.name === status.member)?.address);
  return base !== null && base.protocol === location.protocol && portOf(base) === portOf(location)
    && (base.hostname === location.hostname || (LOOPBACK.includes(base.hostname) && LOOPBACK.includes(location.hostname)));
}

const weight = (member, status) => (member.session ? 2 : 0) + (member.name === status.coordinator ? 1 : 0);

const portOf = url => url.port || (url.protocol === 'https:' ? '443' : '80');

/** An advertised address, if a browser can go there. */
function baseOf(address) {
  // Safari 16 has no URL.canParse.
  try {
    const url = new URL(address);
    return (url.protocol === 'http:' || url.protocol === 'https:') && !url.username && !url.password ? url : null;
  } catch {
    return null;
  }
}

/** The page's path below its member's address: the same at the others. */
function pathBelow(base) {
  const start = base ? base.pathname.replace(/\/$/, '') : '';
  return ownPath.startsWith(`${start}/`) ? ownPath.slice(start.length) : ownPath;
}

function pageOf(base, below, view) {
  const url = new URL(base);
  url.pathname = base.pathname.replace(/\/$/, '') + below;
  url.search = '';
  url.hash = new URLSearchParams(view).toString();
  return url.href;
}
