// The history of a subtree in the Tree view. It reads the server's log, so it loads on request and is never polled.
import { ask, user } from './api.js';
import { lineDifferences, textDifferences } from './differences.js';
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

/** Returns the newest loaded change in an earlier transaction that wrote the same part of the znode. Returns null after a gap. */
function previous(rows, at) {
  const { path, operation, zxid } = rows[at];
  const found = rows.find((one, i) => i > at && one.zxid !== zxid
    && (one.isGap || (one.path === path && [operation, 'create'].includes(one.operation))));
  return found?.isGap ? null : found;
}

/** Shows the entries that a setAcl added and removed. */
function aclChange(one, before) {
  if (!one.acl.length) return h('small', icon('locked'), 'You may not read the new ACL.');
  return before?.acl.length ? lineDifferences(before.acl, one.acl, 'The same entries. Password hashes are not compared.')
    : h('small', `${one.acl.join(', ')} (the previous ACL is not in this list)`);
}

/** Loads the data of `one` and of the write before it, which is null if that is not in the list. */
async function compare(one, before, redraw) {
  one.versions = [];
  redraw();
  try {
    one.versions = await Promise.all([before, one].map((write) => write && ask('history/data', { path: one.path, zxid: write.zxid })));
    Object.assign(one, { base: before?.zxid, error: null });
  } catch (refusal) {
    Object.assign(one, { versions: null, error: refusal.message });
  }
  redraw();
}

/** Shows how a create or a setData changed the data, or the button that loads both versions. */
function dataChange(one, at, rows, redraw) {
  const isCreate = one.operation === 'create';
  const before = () => (isCreate ? null : previous(rows, at));
  if (!one.versions?.length) {
    return [h('button.quiet', { click: () => compare(one, before(), redraw), disabled: !!one.versions },
      one.versions ? 'Loading…' : isCreate ? 'Show data' : 'Show changes'), one.error && notice('warn', `${capital(one.error)}.`)];
  }
  const [old, now] = one.versions;
  const notes = [one.versions.some((version) => version?.encoding === 'base64') && 'Binary data is shown as base64.',
    !isCreate && (old ? `Compared with ${one.base}.` : 'The previous data is not in this list.')];
  return [textDifferences(old?.data ?? '', now.data), h('small', notes.filter(Boolean).join(' '))];
}

function row(one, at, rows, redraw) {
  if (one.isGap) return [{}, '–', [icon('warn'), 'gap'], `Changes up to ${one.zxid} are missing from this server's log.`, ''];
  const acl = one.acl.join(', ');
  const notes = [one.detail, one.multi && 'multi', one.operation === 'create' && acl !== 'world:anyone:cdrwa' && acl];
  return [{}, [moment(one.timeMillis), h('small', h('code', one.zxid))], h(`span.operation.${one.operation}`, one.operation),
    [znodeLink(one.path), h('small', notes.filter(Boolean).join(', ')), one.operation === 'setAcl' && aclChange(one, previous(rows, at)),
      ['create', 'setData'].includes(one.operation) && dataChange(one, at, rows, redraw)],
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
    its.rows.length > 0 && table('changes', ['Time (UTC)', 'Operation', 'Znode', 'Session'],
      its.rows.map((one, at) => row(one, at, its.rows, redraw))),
    its.error && h('div', { role: 'alert' }, notice('bad', `${capital(its.error)}.`)),
    its.isLoaded && !its.rows.length && h('p.hint', its.older ? `No changes that you may read after ${its.older}.`
      : 'This server\'s log has no changes here that you may read.'),
    its.older && h('p', button('Show older changes', () => load(its, redraw))),
    clientHint(its));
}
