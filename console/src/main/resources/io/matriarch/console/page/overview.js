// The Overview view: ensemble health, warnings, leader history and load.
import { ask } from './api.js';
import { commitLine } from './build.js';
import { h, link, path, picture, s, table } from './dom.js';
import { warnings } from './icons.js';
import { leadLine, legend, periodLine, withUnknown } from './lead.js';
import { chartDigits, electionLinkId } from './text.js';
import { answer, capital, day, figure, health, millis, moment, roleIcon, roleName, roleOf, since } from './words.js';

const SHOWN = 12; // elections in the leader timeline

const ends = { killed: 'was killed', lost: 'was lost', stopped: 'was stopped', silent: 'stopped responding' };

/** Returns the time range and the lanes of the timeline. The range ends with the latest poll. */
function history({ timeline, atMicros }) {
  const known = timeline.map(({ periods }) => periods.map((one) =>
    ({ ...one, from: one.fromMicros / 1000, to: one.toMicros / 1000, href: one.election && `#/elections/${one.election}` })));
  const all = known.flat().sort((a, b) => a.from - b.from);
  const to = all.length ? Math.max(...all.map((one) => one.to)) : atMicros / 1000;
  const from = (all.filter((one) => one.state === 'leading').slice(-SHOWN)[0] ?? all[0])?.from ?? to - 1000;
  return { from, to, lanes: known.map((periods) => withUnknown(periods.filter((one) => one.to > from), from, to)
    .map((one) => ({ ...one, title: `${capital(one.state)} from ${moment(one.from)} to ${moment(one.to)} UTC` }))) };
}

/** Returns the warnings that the headline and the table do not already show. */
const otherWarnings = ({ warnings: all }) => all
  .filter((one) => !/^[^;]+ did not respond: (?!remove)/.test(one))
  .map((one) => one.replace(/^(no responding server has a leader, (and|but)|there is no leader, so [^:]+:) /, ''))
  .map((one) => capital(one).replace(/\.?$/, '.'));

function now(server, next) {
  if (server.failure) return [roleIcon(server), 'unreachable', h('small', { title: server.failure }, server.failure)];
  return [roleIcon(server), roleName(server), server.sid === next && h('small', 'next leader')];
}

function version(server) {
  if (!server.product) return '–';
  const commit = commitLine(server);
  return h('span.version', { title: server.version }, `${server.product} ${server.release}`, commit && h('small', commit));
}

export const nameOf = (server) => [h('b', server.sid ?? '?'), h('span.at', server.address)];

function rows(data) {
  const { from, to, lanes } = history(data);
  const next = data.ifLeaderDied?.leader;
  return { from, rows: data.servers.map((server, i) => [{ class: `is-${roleOf(server)}` },
    nameOf(server), now(server, next),
    i === 0 ? leadLine(lanes, from, to, data.servers.findIndex((one) => next != null && one.sid === next)) : '',
    server.failure || server.sid === data.leader ? '–' : figure(server.lag),
    server.forceMedianMicros == null ? '–'
      : h(server.forceMedianMicros > 5e4 ? 'b.warn' : 'span', millis(server.forceMedianMicros / 1000)),
    server.failure ? '–' : figure(server.clients),
    server.startedMicros ? since(server.startedMicros / 1000) : '–', version(server)]) };
}

function overload(server) {
  const counts = (server.overload ?? []).filter((one) => !one.routine);
  const name = server.sid == null ? server.address : `server ${server.sid}`;
  return counts.length > 0 && [h('dt', { title: 'Counted since the server started' }, `Overload on ${name}`),
    h('dd', h('ul', counts.map((one) => h('li', `${capital(one.description)}: ${figure(one.count)}`,
      one.recent && ' (latest within a minute)', one.line && h('div', h('small', one.line))))))];
}

function facts({ lastElection: last, ifLeaderDied: next, leader, tree, servers }) {
  const after = next?.medianMicros ? ` in about ${millis(next.medianMicros / 1000)}` : '';
  return h('dl.facts',
    tree && [h('dt', 'Tree size'), h('dd', tree.summary)],
    last && [h('dt', 'Last election'), h('dd', `${since(last.atMicros / 1000)} ago. `,
      last.before != null && `Server ${last.before} ${ends[last.how] ?? last.how}, and `,
      link(`elections/${electionLinkId(last)}`, (last.before == null ? capital : String)(last.epoch == null
        ? 'an election is in progress'
        : `server ${last.leader} became the leader${last.tookMicros == null ? '' : ` ${millis(last.tookMicros / 1000)} later`}`)), '.')],
    next && [h('dt', 'Next leader'), h('dd', next.canLead
      ? `If server ${leader} failed now, server ${next.leader} would take over${after}.`
      : `If server ${leader} failed now, no leader could be elected.`)],
    servers.map(overload));
}

let minute = 60; // the minute under the cursor, shared by all charts

/** Draws small charts of the last hour. Each y-axis starts at zero. */
function charts(hour, redraw) {
  const point = ({ target, clientX }) => {
    const box = target.closest('.picture')?.getBoundingClientRect();
    minute = box ? Math.min(60, Math.max(0, Math.round(((clientX - box.left) / (box.width - 4)) * 60))) : 60;
    redraw();
  };
  const chart = (name, unit, minDigits, values) => {
    const known = values.filter((value) => value != null);
    if (!known.length) return null;
    const [high, digits] = [Math.max(...known), chartDigits(known, minDigits)];
    const [low, top] = [figure(Math.min(...known), digits), figure(high, digits)];
    const range = low === top ? low : `${low} to ${top}`;
    const at = (i, width) => [((i / 60) * (width - 4)).toFixed(1), (64 - (values[i] / (high || 1)) * 58).toFixed(1)];
    return h('figure', h('figcaption', name, h('span', minute < 60 ? `${60 - minute} min ago` : '')),
      h('p', h('b', figure(values[minute], digits)), unit),
      picture(68, `${name} in the last hour: ${range}${unit}`, (width) => [
        path('guide', `M0 64H${width - 4}`),
        withUnknown(values.flatMap((value, i) => (value == null ? [] : { from: i - 1, to: i })), 0, 60).filter((one) => one.state)
          .map((one) => periodLine({ ...one, title: 'Unknown' }, (i) => (i / 60) * (width - 4), 59)),
        path('curve', values.map((value, i) => (value == null ? ''
          : `${values[i - 1] == null ? 'M' : 'L'}${at(i, width).join(' ')}h0`)).join('')),
        values[minute] != null && s('circle', { r: 3, transform: `translate(${at(minute, width).join(' ')})` })]),
      h('small', range));
  };
  return h('section.hour', { 'aria-label': 'The last hour', pointermove: point, pointerleave: point },
    chart('Writes', '/s', 0, hour.writes), chart('Requests', '/s', 0, hour.requests),
    chart('Fsync latency', ' ms', 1, hour.forceMicros.map((one) => (one == null ? null : one / 1000))),
    chart('Sessions', '', 0, hour.sessions));
}

export default () => ({
  every: 2000, // keeps the load on the servers negligible
  load: () => ask('overview'),
  draw(data, redraw) {
    const { from, rows: servers } = rows(data);
    return h('div.overview', answer(data.say, data.means, health(data)),
      warnings(otherWarnings(data), data.level ?? 'info'),
      table('servers', ['Server', 'Role', `Leader history since ${day(from)}`,
        '#Lag|Transactions behind the leader',
        '#Fsync|Median latency of the last 256 fsyncs of the transaction log', '#Clients', '#Uptime', 'Version'], servers),
      legend({ leading: 'leader', running: 'running', stopped: 'stopped or unreachable', unknown: 'unknown' }),
      facts(data), charts(data.hour, redraw),
      data.omissions.length > 0 && h('p.hint', 'The load charts include only the servers that respond.'));
  },
});
