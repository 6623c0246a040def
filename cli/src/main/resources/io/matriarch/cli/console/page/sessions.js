// The Sessions view: connected clients and the ephemeral znodes they own.
import { ask } from './api.js';
import { change, question } from './dialog.js';
import { address, h, item, link, table } from './dom.js';
import { answer, capital, copyable, figure, plural, since } from './words.js';

const MOST = 4; // ephemeral znodes listed per session

/** Maps the path of each sequential ephemeral znode to its position among its siblings, starting at 0. */
function places(sessions) {
  const lines = new Map();
  for (const path of sessions.flatMap((one) => one.ephemerals)) {
    const cut = path.lastIndexOf('/');
    const number = path.slice(cut + 1).match(/\d{10}$/)?.[0];
    if (number) lines.set(path.slice(0, cut), [...(lines.get(path.slice(0, cut)) ?? []), [number, path]]);
  }
  return new Map([...lines.values()].flatMap((line) => line.sort().map(([, path], i) => [path, i])));
}

const paths = (all, none) => (all.length
  ? h('ul.paths', all.map((path) => h('li', link(`tree${path}`, path)))) : h('p.hint', none));

/** Asks for confirmation, lists the session's ephemeral znodes, and closes the session. */
function end(one, done) {
  question(`Close the session of ${one.client}?`, [
    h('p.hint', `The client must open a new session. ${one.ephemeralCount
      ? `This deletes ${plural(one.ephemeralCount, 'ephemeral znode')}:` : 'The session owns no ephemeral znodes.'}`),
    one.ephemeralCount > 0 && paths(one.ephemerals)], 'Close the session',
  () => ask('sessions', { session: one.session }, { method: 'DELETE' }).then(done, ({ message }) =>
    question('The session was not closed.', h('p', `${capital(message)}.`), 'Close', () => {})));
}

/** Renders one session's ephemeral znodes and watches. */
const details = (one, mayEnd, reload) => h('div.all',
  h('h2', 'Ephemeral znodes'), paths(one.ephemerals, 'None.'),
  h('h2', 'Watches'), one.watches ? paths(one.watches, 'No data or exists watches.')
    : [h('p.hint', 'To see watches, allow wchc in the server’s zoo.cfg:'),
      copyable('4lw.commands.whitelist=srvr,jrnl,peer,cons,dump,wchc')],
  mayEnd ? change('Close the session', () => end(one, reload))
    : h('p.hint', 'To close sessions, use the console on a server’s admin port with console.allowWrites=true.'));

export default (parts) => {
  let text = parts.join('/');
  return {
    every: 3000,
    load: () => ask('sessions', { find: text, watches: text.startsWith('0x') || null }),
    draw({ sessions, total, consoleSessions, matching, notTold, mayEnd }, redraw, reload) {
      if (!total && notTold.length) {
        return h('div.state', answer('The servers do not list their clients.', 'Add this line to zoo.cfg:'),
          copyable('4lw.commands.whitelist=srvr,jrnl,peer,cons,dump'));
      }
      const place = places(sessions);
      const parent = (path) => path.slice(0, path.lastIndexOf('/')) || '/';
      const owns = (path) => (place.has(path)
        ? [place.get(path) ? 'waits for ' : 'holds ', link(`tree${parent(path)}`, parent(path))]
        : ['owns ', link(`tree${path}`, path)]);
      const isPath = text.startsWith('/');
      const holder = isPath && sessions.find((one) => one.ephemerals.some((path) => path.startsWith(text) && !place.get(path)));
      const [busiest, clients] = [sessions[0], total - consoleSessions]; // the console's own sessions come last
      const title = holder ? answer(`${holder.client} holds ${text}.`, matching > 1
        ? `${plural(matching - 1, 'client')} waiting.` : 'No clients are waiting.')
        : text ? answer(matching ? `${plural(matching, 'client')} of ${figure(total)}.` : `No client ${isPath ? 'holds' : 'matches'} ${text}.`, '')
          : answer(`${plural(clients, 'client')} ${clients === 1 ? 'is' : 'are'} connected`
            + (consoleSessions ? ', besides this console.' : '.'),
            clients > 1 && busiest?.requestsPerSecond >= 1.5
              ? `The busiest is ${busiest.client}, with ${figure(busiest.requestsPerSecond)} requests/s.` : '');
      const input = ({ target }) => {
        text = target.value;
        history.replaceState(null, '', address(`sessions/${text}`));
        reload();
      };
      return h('div.all', title,
        h('input.filter', { type: 'search', 'data-find': '', value: text, input, 'aria-label': 'Find clients',
          placeholder: 'Client address, session id or path' }),
        notTold.length > 0 && h('p.waited', `No client list from ${notTold.join(', ')}.`),
        h('div.board', table('sessions', ['Client', 'Session', 'Server', 'Ephemeral znodes', '#Requests/s',
          '#Latency (ms)|Average', '#Timeout (s)', '#Connected for'], sessions.map((one) => [
          { 'aria-selected': String(one.session === text) },
          [item(`sessions/${one.session}`, false, one.client), one.console && h('small', 'this console')],
          h('code', one.session), one.server,
          [one.ephemerals.slice(0, MOST).map((path, i) => [i > 0 && ', ', owns(path)]),
            one.ephemeralCount > MOST && ` and ${figure(one.ephemeralCount - MOST)} more`],
          figure(one.requestsPerSecond), figure(one.latencyMillis), figure(one.timeoutMillis / 1000),
          one.establishedMillis > 0 ? since(one.establishedMillis) : '–']))),
        sessions.length === 1 && sessions[0].session === text && details(sessions[0], mayEnd, reload),
        matching > sessions.length && h('p.waited', `Showing the first ${figure(sessions.length)} of ${figure(matching)}.`));
    },
  };
};
