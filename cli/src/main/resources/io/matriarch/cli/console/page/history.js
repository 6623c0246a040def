// The history of a subtree in the Tree view. It reads the server's log, so it loads on request and is never polled.
import { ask, user } from './api.js';
import { lineDifferences } from './differences.js';
import { h, link, table, znodeLink } from './dom.js';
import { icon, notice } from './icons.js';
import { capital, moment } from './words.js';

/** The pages loaded so far, for one path and one user. */
let kept = null;

async function load(its, redraw) {
  Object.assign(its, { isLoading: true, error: null });
  redraw();
  try {
    const page = await ask('history', { path: its.path, until: its.older });
    const gaps = page.gaps.map((zxid) => ({ zxid, isGap: true }));
    const rows = [...page.changes, ...gaps].sort((a, b) => Number(BigInt(b.zxid) - BigInt(a.zxid)));
    Object.assign(its, { rows: [...its.rows, ...rows], older: page.older, showsClients: page.showsClients, isLoaded: true });
  } catch (refusal) {
    its.error = refusal.message;
  }
  its.isLoading = false;
  redraw();
}

function author({ session, address, users }) {
  if (!session) return 'the server';
  return [link(`sessions/${session}`, h('code', session)), address && h('small', [address, ...users].join(', '))];
}

/** Returns the newest loaded change before `rows[at]` that wrote the same part of the znode. Returns null after a gap. */
function previous(rows, at) {
  const { path, operation } = rows[at];
  const found = rows.find((one, i) => i > at && (one.isGap || (one.path === path && [operation, 'create'].includes(one.operation))));
  return found?.isGap ? null : found;
}

/** Shows the entries that a setAcl added and removed. */
function aclChange(one, before) {
  if (!one.acl.length) return h('small', icon('locked'), 'You may not read the new ACL.');
  return before?.acl.length ? lineDifferences(before.acl, one.acl, 'The same entries. Password hashes are not compared.')
    : h('small', `${one.acl.join(', ')} (the previous ACL is not in this list)`);
}

function row(one, at, rows) {
  if (one.isGap) return [{}, '–', [icon('warn'), 'gap'], `Changes up to ${one.zxid} are missing from this server's log.`, ''];
  const acl = one.acl.join(', ');
  const notes = [one.detail, one.multi && 'multi', one.operation === 'create' && acl !== 'world:anyone:cdrwa' && acl];
  return [{}, [moment(one.timeMillis), h('small', h('code', one.zxid))], h(`span.operation.${one.operation}`, one.operation),
    [znodeLink(one.path), h('small', notes.filter(Boolean).join(', ')), one.operation === 'setAcl' && aclChange(one, previous(rows, at))],
    author(one)];
}

function clientHint({ rows, showsClients }) {
  if (!rows.some((one) => one.session && !one.address)) return null;
  return h('p.hint', showsClients ? 'This server knows only the clients that connected to it. matriarch history can merge all servers.'
    : 'Sign in as an administrator to see client addresses and users.');
}

/** Renders the history of `path`, or the button that loads it. */
export function history(path, redraw) {
  if (kept?.path !== path || kept.user !== user()) kept = { path, user: user(), rows: [], older: null };
  const its = kept;
  const restart = () => {
    kept = { path, user: user(), rows: [], older: null };
    load(kept, redraw);
  };
  const button = (text, click) => h('button', { click, disabled: its.isLoading }, its.isLoading ? 'Loading…' : text);
  return h('div.history',
    h('div.tools', h('h2', 'History'), h('span'), button(its.isLoaded ? 'Refresh' : 'Show history', restart)),
    its.rows.length > 0 && table('changes', ['Time (UTC)', 'Operation', 'Znode', 'Session'], its.rows.map(row)),
    its.error && h('div', { role: 'alert' }, notice('bad', `${capital(its.error)}.`)),
    its.isLoaded && !its.rows.length && h('p.hint', its.older ? `No changes that you may read after ${its.older}.`
      : 'This server\'s log has no changes here that you may read.'),
    its.older && h('p', button('Show older changes', () => load(its, redraw))),
    clientHint(its));
}
