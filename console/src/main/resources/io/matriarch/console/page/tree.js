// The Tree view: znodes with their data, stat and ACL.
import { ask, user } from './api.js';
import { changes } from './changes.js';
import { address, brief, fitted, h, item, link } from './dom.js';
import { history } from './history.js';
import { icon, notice } from './icons.js';
import { indentJson } from './json.js';
import { shorten } from './text.js';
import { answer, capital, figure, moment, permissions, plural, since } from './words.js';

const PAGE = 100;
const MAX_PARTS = 20000; // of highlighted JSON; more elements would slow the page down
const MAX_HEX_BYTES = 65536;
const MAX_OPEN = 40; // expanded znodes; each poll lists all of them
const MOST = 1000; // children per response; the user must filter to see others

/** View state that survives navigation. `open` has the expanded znodes, least recently used first. */
const kept = { open: new Set(['/']), limits: new Map(), format: null, hasHistory: null };

/** Decodes a znode's data from either encoding. */
const bytes = ({ data, encoding }) =>
  (encoding === 'utf-8' ? new TextEncoder().encode(data) : Uint8Array.from(atob(data), (one) => one.charCodeAt(0)));
const hex = (value, width) => value.toString(16).padStart(width, '0');

/** Data formats in order of preference. Each returns parts of text, with keys at odd indexes, or null if it does not apply. */
const FORMATS = {
  JSON: ({ data }) => indentJson(data),
  Text: ({ data, encoding }) => (encoding !== 'utf-8' || /[\0-\x08\x0e-\x1f\x7f-\x9f]/.test(data) ? null : [data]),
  Hex: (node) => {
    const all = bytes(node).slice(0, MAX_HEX_BYTES);
    const rows = Array.from({ length: Math.ceil(all.length / 16) }, (_, i) => {
      const row = [...all.slice(i * 16, i * 16 + 16)];
      const text = row.map((one) => (one > 31 && one < 127 ? String.fromCharCode(one) : '·')).join('');
      return `${hex(i * 16, 6)}  ${row.map((one) => hex(one, 2)).join(' ').padEnd(48)}  ${text}`;
    });
    return [[...rows, ...(node.size > all.length ? [`… ${plural(node.size - all.length, 'more byte')}`] : [])].join('\n')];
  },
};

const parent = (path) => path.slice(0, path.lastIndexOf('/')) || '/';
const ancestors = (path) => (path === '/' ? ['/'] : [...ancestors(parent(path)), path]);

/** Expands `path` and its ancestors, and collapses the least recently used znodes beyond the limit, children first. */
function expand(path) {
  const line = ancestors(path);
  for (const one of line.toReversed()) {
    kept.open.delete(one);
    kept.open.add(one);
  }
  [...kept.open].slice(0, -Math.max(MAX_OPEN, line.length)).forEach((one) => kept.open.delete(one));
}

/** Builds the left pane: the children of all expanded znodes, or the selected znode's children that match the filter. */
function branches(pages, path, depth, chosen, redraw, reload) {
  const page = pages.get(path);
  if (!page) return [];
  const toggle = (event, name) => {
    event.preventDefault();
    if (!kept.open.delete(name)) expand(name);
    reload();
  };
  const more = () => {
    kept.limits.set(path, Math.min(MOST, (kept.limits.get(path) ?? PAGE) * 3));
    reload();
  };
  return [page.znodes.map((one) => {
    const sign = !one.children ? 'none' : pages.has(one.path) ? 'open' : 'closed';
    return [h('li', { class: one.readable === false ? 'unreadable' : one.kind === 'ephemeral' && 'ephemeral', style: { '--depth': depth } },
      item(`tree${one.path}`, one.path === chosen, h(`i.${sign}`, { click: (event) => toggle(event, one.path) }),
        fitted(one.name), one.readable === false && h('small', { title: 'Not readable with your credentials' }, icon('locked')),
        one.children > 0 && h('small', figure(one.children)))),
    pages.has(one.path) && branches(pages, one.path, depth + 1, chosen, redraw, reload)];
  }), page.next && h('li.more', { style: { '--depth': depth } }, page.znodes.length < MOST
    ? h('button.quiet', { click: more }, `Show more of ${figure(page.total)}`)
    : h('small', `${figure(page.total)} in total: use the filter`))];
}

/** Formats each ACL entry as scheme:id:perms. A digest's password hash is masked. */
const access = (acl) => acl.map(({ scheme, id, perms }) =>
  h('p', h('code', `${scheme}:${scheme === 'digest' ? id.replace(/:.*/, ':***') : id}:${permissions(perms)}`)));

const facts = (node) => ({ Version: node.version, Modified: moment(node.changedMillis),
  Created: moment(node.createdMillis), Size: plural(node.size, 'byte'), Children: figure(node.children),
  Type: node.kind, 'Ephemeral owner': node.session ? link(`sessions/${node.session}`, h('code', node.session)) : 'none',
  ACL: access(node.acl), 'Last modified zxid': h('code', node.mzxid) });

/** Renders one znode: its path, its formatted data, the edit buttons and its history. */
function content(path, node, redraw, reload) {
  const past = kept.hasHistory && history(path, redraw);
  const names = path.split('/').slice(1);
  const title = path === '/' ? '/' : names.map((name, i) => ['/', link(`tree/${names.slice(0, i + 1).join('/')}`, brief(name, 48))]);
  if (node instanceof Error) {
    return h('section.node', answer(title, ''), node.status === 403
      ? notice('locked', `The ACL does not allow you to read this znode. ${user()
        ? 'Your password may be wrong.' : 'Sign in to use other credentials.'}`)
      : notice('warn', `${capital(shorten(node.message, 200))}.`), past);
  }
  const formatted = Object.fromEntries(Object.entries(FORMATS).map(([name, format]) => [name, format(node)]));
  const fits = Object.keys(FORMATS).filter((name) => formatted[name]);
  const format = fits.includes(kept.format) ? kept.format : fits[0];
  const parts = formatted[format].length > MAX_PARTS ? [formatted[format].join('')] : formatted[format];
  return h('section.node', answer(title, node.changedMillis > 0 ? `Modified ${since(node.changedMillis)} ago.` : ''),
    h('div.tools', Object.keys(FORMATS).map((name) => h('button.tab', { 'aria-pressed': String(name === format),
      disabled: !fits.includes(name), click: () => { kept.format = name; redraw(); } }, name)), h('span'), changes(path, node, reload)),
    h('pre', { tabindex: 0 }, parts.map((part, i) => (i % 2 ? h('i', part) : part || (node.size ? '' : 'No data')))), past);
}

export default (parts, query) => {
  const path = `/${parts.filter(Boolean).join('/')}`;
  const key = {}; // a reused field would keep the text that was typed at another URL
  let filter = query.get('find') ?? '';
  expand(path);
  return {
    every: 2000,
    async load() {
      const node = ask('znode', { path }).catch((refusal) => refusal);
      kept.hasHistory ??= await ask('overview').then((overview) => overview.history, () => null);
      const open = filter ? [path] : [...kept.open].filter((one) => ancestors(one).every((above) => kept.open.has(above)));
      const pages = await Promise.all(open.map((one) => ask('znodes',
        { path: one, limit: kept.limits.get(one) ?? PAGE, find: filter }).then((page) => [one, page], () => null)));
      // A visited leaf must not take the place of an expanded znode.
      pages.filter((one) => one?.[1].total === 0 && one[0] !== path && one[0] !== '/').forEach(([leaf]) => kept.open.delete(leaf));
      const found = await node;
      if (found.status === 0 || found.status === 503) throw found;
      return { node: found, pages: new Map(pages.filter(Boolean)) };
    },
    draw({ node, pages }, redraw, reload) {
      const find = ({ target }) => {
        filter = target.value;
        window.history.replaceState(null, '', address(`tree${path}`) + (filter && `?${new URLSearchParams({ find: filter })}`));
        reload();
      };
      const fold = (isOpen) => {
        const here = document.activeElement?.getAttribute('href')?.split('/').slice(2).map(decodeURIComponent).join('/');
        if (here && isOpen) expand(`/${here}`);
        else if (here) kept.open.delete(`/${here}`);
        reload();
      };
      const from = filter ? path : '/';
      this.keys = { ArrowLeft: () => fold(false), ArrowRight: () => fold(true) };
      return h('div.split',
        h('section', h('input.filter', { key, type: 'search', 'data-find': '', placeholder: `Filter children of ${path}`,
          'aria-label': `Filter children of ${path}`, value: filter, input: find }),
        h('ul.tree', branches(pages, from, 0, path, redraw, reload),
          !pages.get(from)?.znodes.length && h('li', h('small', !pages.has(from) ? 'The children cannot be listed.'
            : filter ? 'No matching znodes.' : 'The tree is empty.')))),
        content(path, node, redraw, reload),
        !(node instanceof Error) && h('dl.stat', Object.entries(facts(node)).map(([name, value]) => [h('dt', name), h('dd', value)])));
    },
  };
};
