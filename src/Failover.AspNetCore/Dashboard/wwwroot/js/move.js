// The links to the other members' pages, with the current view. A page may connect only to its own member (content security policy, and
// no CORS), so it cannot check whether a link works, and never follows one by itself.

/** The other members' pages, those first that probably answer: with a session, the coordinator before the others. */
export function otherPages(status, view) {
  const self = status.members.find(member => member.name === status.member);
  const below = member => pathBelow([self?.address, member.address], status.dashboardPath ?? location.pathname);
  return status.members
    .filter(member => member.name !== status.member && baseOf(member.address))
    .sort((a, b) => weight(b, status) - weight(a, status) || (a.name < b.name ? -1 : 1))
    .map(member => ({ name: member.name, url: pageOf(baseOf(member.address), below(member), view) }));
}

const weight = (member, status) => (member.session ? 2 : 0) + (member.name === status.coordinator ? 1 : 0);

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

/** The page's path below the first address that contains it. The member's own address is unknown while it has no session. */
function pathBelow(addresses, ownPath) {
  const start = addresses
    .map(address => baseOf(address)?.pathname.replace(/\/$/, ''))
    .find(path => path && ownPath.startsWith(`${path}/`));
  return ownPath.slice(start?.length ?? 0);
}

function pageOf(base, below, view) {
  const url = new URL(base);
  url.pathname = base.pathname.replace(/\/$/, '') + below;
  url.search = '';
  url.hash = new URLSearchParams(view).toString();
  return url.href;
}
