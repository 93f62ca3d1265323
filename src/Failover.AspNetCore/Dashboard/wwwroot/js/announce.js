// Tells people who do not see the page what changed.

import { displayName } from './keys.js';
import { count, figure } from './words.js';

const MAX_ELECTIONS = 3;

/** Sentences for what differs between two overviews. Many changes, or changes on other pages, are announced as totals. */
export function changes(before, after) {
  const known = new Map(before.rows.map(({ election }) => [election?.name, election]));
  const changed = after.rows.map(row => row.election).filter(election => election && known.has(election.name))
    .map(election => describe(known.get(election.name), election)).filter(Boolean);
  const { elections, led, requests } = after.totals;
  const isSummarized = changed.length > MAX_ELECTIONS || (changed.length === 0 && (led !== before.totals.led || requests !== before.totals.requests));
  return [
    before.coordinator !== after.coordinator && after.coordinator ? `${after.coordinator} is the coordinator.` : null,
    ...(isSummarized ? [`${figure(led)} of ${count(elections, 'election')} led. ${count(requests, 'request')} waiting.`, ...after.vacancies.map(line => `${line.text}.`)] : changed),
  ].filter(Boolean);
}

function describe(old, { name, leader, term, vacancy, request }) {
  if (leader) {
    return old.term !== term || !old.leader ? `${leader} leads ${displayName(name)} in term ${term}.` : '';
  }
  const isNewRequest = request && (old.request?.number !== request.number || old.request.revision !== request.revision);
  return [
    old.leader ? `${displayName(name)} has no leader: ${vacancy}.` : '',
    isNewRequest ? `Promotion request ${request.number} for ${displayName(name)}, revision ${request.revision}, awaits ${request.candidate ? 'approval' : 'a candidate'}.` : '',
  ].join(' ').trim();
}

/** Puts them where screen readers hear them. */
export function announce(sentences) {
  if (sentences.length > 0) {
    document.getElementById('announcer').textContent = sentences.join(' ');
  }
}
