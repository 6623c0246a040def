// The Sessions view: connected clients and the ephemeral znodes they own.
import { ask } from './api.js';
import { change, inform, writeForm } from './dialog.js';
import { address, h, item, table, znodeLink } from './dom.js';
import { icon, notice, warnings } from './icons.js';
import { outcomeTitle, searchText, shorten, withoutWhitelistAdvice } from './text.js';
import { answer, figure, plural, since, whitelistAdvice } from './words.js';

const MOST = 4; // ephemeral znodes listed per session

const parent = (path) => path.slice(0, path.lastIndexOf('/')) || '/';

/** Lists `all`, and reports how many other paths the ACLs hide. */
const paths = (all, hidden, none) => [all.length > 0 && h('ul.paths', all.map((path) => h('li', znodeLink(path)))),
  hidden > 0 ? notice('locked', `${plural(hidden, 'path')} hidden: not readable with your credentials.`)
    : !all.length && h('p.hint', none)];

/** Summarizes a session's ephemeral znodes for its row. */
function owned({ ephemerals, positions, ephemeralCount, hiddenEphemerals: hidden }) {
  const shown = ephemerals.slice(0, MOST).map((path, i) => (positions[i] == null ? ['owns ', znodeLink(path)]
    : [positions[i] ? 'waits for ' : 'holds ', znodeLink(parent(path))]));
  const more = ephemeralCount - shown.length - hidden;
  return [...shown,
    hidden > 0 && h('span.hidden', { title: 'Not readable with your credentials' }, icon('locked'), `${figure(hidden)} hidden`),
    more > 0 && `${figure(more)} more`].filter(Boolean).map((part, i) => [i > 0 && ', ', part]);
}

/** Returns the headline for the clients that match `text`. */
function headline({ sessions, total, consoleSessions, matching, omissions, owner }, text) {
  const isPath = text.startsWith('/');
  const [busiest, clients] = [sessions[0], total - consoleSessions]; // the console's own sessions come last
  const [wanted, isPartial] = [shorten(text, 80), omissions.length > 0];
  if (owner) {
    return owner.waiting == null ? answer(`${owner.client} owns ${wanted}.`, '') : answer(`${owner.client} holds ${wanted}.`,
      owner.waiting ? `${plural(owner.waiting, 'client')} waiting.` : isPartial ? '' : 'No clients are waiting.');
  } else if (isPath) {
    return answer(`No owner found for ${wanted}.`, matching
      ? `Showing ${plural(matching, 'client')} with other znodes that match this text.`
      : 'Only znodes that you may read were searched.');
  } else if (text) {
    return answer(matching ? `${plural(matching, 'client')} of ${figure(total)}.` : `No client found for ${wanted}.`, '');
  }
  return answer(`${plural(clients, 'client')} ${isPartial ? 'found' : `${clients === 1 ? 'is' : 'are'} connected`}`
    + (consoleSessions ? ', besides this console.' : '.'),
  clients > 1 && busiest?.requestsPerSecond >= 1.5
    ? `The busiest is ${busiest.client}, with ${figure(busiest.requestsPerSecond)} requests/s.` : '');
}

/** Asks for confirmation, lists the session's ephemeral znodes, and closes the session. */
function end(one, done) {
  writeForm(`Close the session of ${one.client}?`, [
    h('p.hint', `The client must open a new session. ${one.ephemeralCount
      ? `This deletes ${plural(one.ephemeralCount, 'ephemeral znode')}:` : 'The session owns no ephemeral znodes.'}`),
    one.ephemeralCount > 0 && paths(one.ephemerals, one.hiddenEphemerals)], 'Close the session',
  async () => {
    const { outcome } = await ask('sessions', { session: one.session }, { method: 'DELETE' }).finally(done);
    return outcome === 'done' ? null : () => inform(outcomeTitle(outcome), h('p', 'The server did not confirm the close.'));
  });
}

/** Renders one session's ephemeral znodes and watches. */
const details = (one, mayEnd, reload) => h('div.all',
  h('h2', 'Ephemeral znodes'), paths(one.ephemerals, one.hiddenEphemerals, 'None.'),
  h('h2', 'Watches'), one.watches ? paths(one.watches, one.hiddenWatches, 'No data or exists watches.')
    : [h('p.hint', 'The server does not list its watches.'), whitelistAdvice()],
  mayEnd ? change('Close the session', () => end(one, reload))
    : h('p.hint', 'To close sessions, use the console on a server’s admin port with console.allowWrites=true.'));

export default (parts) => {
  let text = parts.join('/');
  const key = {}; // a reused field would keep the text that was typed at another URL
  return {
    every: 3000,
    load: () => ask('sessions', {
      find: searchText(text), ...(searchText(text).startsWith('0x') ? { watches: true } : { ephemerals: MOST }) }),
    draw(data, redraw, reload) {
      const { sessions, total, matching, notTold, omissions, mayEnd } = data;
      if (!total && notTold.length) {
        return h('div.state', answer('The servers do not list their clients.', '', 'warn'),
          whitelistAdvice(), warnings(withoutWhitelistAdvice(omissions)));
      }
      const input = ({ target }) => {
        text = target.value;
        history.replaceState(null, '', address(`sessions/${text}`));
        reload();
      };
      const chosen = sessions.find((one) => one.session === searchText(text));
      return h('div.all', headline(data, searchText(text)), warnings(omissions),
        h('input.filter', { key, type: 'search', 'data-find': '', value: text, input, 'aria-label': 'Find clients',
          placeholder: 'Client address, session id or path' }),
        h('div.board', table('sessions', ['Client', 'Session', 'Server', 'Ephemeral znodes', '#Requests/s',
          '#Latency (ms)|Average', '#Timeout (s)', '#Connected for'], sessions.map((one) => [
          { 'aria-selected': String(one === chosen) },
          [item(`sessions/${one.session}`, false, one.client), one.console && h('small', 'this console')],
          h('code', one.session), one.server, owned(one),
          figure(one.requestsPerSecond), figure(one.latencyMillis), figure(one.timeoutMillis / 1000),
          one.establishedMillis > 0 ? since(one.establishedMillis) : '–']))),
        chosen && details(chosen, mayEnd, reload),
        matching > sessions.length && h('p.waited', `Showing the first ${figure(sessions.length)} of ${figure(matching)}.`));
    },
  };
};
