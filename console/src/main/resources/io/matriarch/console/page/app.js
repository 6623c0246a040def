// Entry point: routing, polling, search and keyboard shortcuts.
import { openAccount, verify } from './account.js';
import { ask } from './api.js';
import candidates from './candidates.js';
import { setWritable } from './dialog.js';
import { $, brief, h, item, link, render } from './dom.js';
import elections from './elections.js';
import { icon } from './icons.js';
import loadView from './load.js';
import members from './members.js';
import overview from './overview.js';
import playground from './playground.js';
import sessions from './sessions.js';
import { visible } from './text.js';
import tree from './tree.js';
import { answer, capital, connectionOptions, copyable, health } from './words.js';

// Each view is created from the rest of the URL's path, and its query.
// load() fetches data, draw() renders it, and `every` is the poll interval in ms.
const VIEWS = { overview, elections, candidates, tree, sessions, load: loadView, members, playground };
const LOADING_DELAY_MILLIS = 400; // before the loading message appears

let view = null;
let shown = null;
let options = null; // how a command connects to the ensemble, once that is known

const parts = () => location.hash.slice(2).split('?')[0].split('/').map((one) => {
  try { return decodeURIComponent(one); } catch { return one; }
});

const query = () => new URLSearchParams(location.hash.match(/\?(.*)/)?.[1]);
/** Returns the znode that the view shows, or the root. */
const viewedPath = () => (['tree', 'candidates'].includes(parts()[0]) ? `/${parts().slice(1).filter(Boolean).join('/')}` : '/');

/** Renders the view's data. A view returns its previous element if nothing has changed. */
function draw(its) {
  if (its !== view || !its.data) return;
  const element = its.draw(its.data, () => draw(its), () => load(its));
  if (element !== shown) render($('#view'), element);
  shown = element;
}

function complain(its, refusal) {
  shown = null;
  const title = { 0: 'The console is not responding.', 401: 'Authentication failed.', 403: 'Permission denied.',
    404: 'Not found.', 503: 'The servers are unavailable.' }[refusal.status] ?? 'The request failed.';
  const box = refusal.status === 503 ? 'div.state.error.unavailable' : 'div.state.error';
  render($('#view'), h(box, answer(title, refusal.status === 0 ? 'Retrying.'
    : `${capital(refusal.message)}.`, refusal.status === 404 ? null : 'bad'),
  refusal.status === 0 && options && copyable(`matriarch console ${options}`)));
}

async function load(its) {
  clearTimeout(its.timer);
  const turn = its.turn = (its.turn ?? 0) + 1; // identifies responses that a newer request has superseded
  try {
    const data = await its.load();
    if (its !== view || turn !== its.turn) return;
    its.data = data;
    draw(its);
  } catch (refusal) {
    if (its !== view || turn !== its.turn) return;
    if (refusal.status === undefined) console.error(refusal);
    complain(its, refusal);
  }
  its.timer = setTimeout(() => load(its), document.hidden ? 10 * its.every : its.every);
}

function show() {
  const [name, ...rest] = parts();
  const known = VIEWS[name] ? name : 'overview';
  clearTimeout(view?.timer);
  document.querySelectorAll('dialog[open]').forEach((one) => one.close());
  view = VIEWS[known](rest, query());
  const its = view;
  document.querySelectorAll('nav a').forEach((tab) =>
    (tab.hash === `#/${known === 'playground' ? 'elections' : known}` ? tab.setAttribute('aria-current', 'page') : tab.removeAttribute('aria-current')));
  document.body.toggleAttribute('data-simulation', known === 'playground');
  showName();
  setTimeout(() => {
    if (its === view && !its.data) render($('#view'), h('div.state.loading', { key: its }, answer('Loading…', '')));
  }, LOADING_DELAY_MILLIS);
  load(its);
  watch();
  verify(viewedPath());
}

// --- Header and alert banner ----- ------------------------------------------------------------------------------------

let ensembleName = 'Matriarch';
/** Shows the ensemble's name, except in the playground, whose servers could be mistaken for the ensemble's. */
function showName() {
  const name = document.body.matches('[data-simulation]') ? 'Simulation' : visible(ensembleName);
  $('#name').textContent = name;
  document.title = `${name} · ${$('nav [aria-current]').textContent}`;
}

let watching = 0;
/** Polls the ensemble's name and health. The banner is hidden on views whose headline already reports the problem. */
async function watch() {
  clearTimeout(watching);
  const isOverview = ['overview', 'elections', 'members', 'playground', ''].includes(parts()[0]);
  try {
    const data = await ask('overview');
    const { name, say, level, writable } = data;
    render($('#health'), h('span', { title: say }, icon(health(data))));
    setWritable(writable);
    ensembleName = name;
    options = connectionOptions(data);
    showName();
    render($('#alarm'), ...(level && !isOverview ? [h(`p.alarm.${level}`, icon(level), link('overview', say))] : []));
  } catch {
    render($('#health'));
    render($('#alarm'));
  }
  watching = setTimeout(watch, document.hidden ? 60000 : 5000);
}

$('#user').addEventListener('click', () => openAccount(viewedPath(), () => load(view)));

// --- Search and keyboard shortcuts------------------------------------------------------------------------------------

let known = [];
/** Searches servers, elections, paths and clients by substring. */
async function find() {
  const wanted = $('#find input').value.trim();
  const list = () => {
    const all = [...(wanted.startsWith('/') ? [['Znode', wanted, `tree${wanted}`], ['Sessions', `owning ${wanted}`, `sessions/${wanted}`]] : []),
      ...known.filter((one) => one.join(' ').toLowerCase().includes(wanted.toLowerCase()))];
    $('#find ul').replaceChildren(...all.slice(0, 9).map(([kind, words, to]) =>
      h('li', item(to, false, h('small', kind), brief(words, 64)))));
  };
  list();
  const { sessions: clients } = wanted ? await ask('sessions', { find: wanted }).catch(() => ({ sessions: [] })) : { sessions: [] };
  known = [...known.filter(([kind]) => kind !== 'Client'),
    ...clients.slice(0, 9).map((one) => ['Client', `${one.client} ${one.session}`, `sessions/${one.session}`])];
  if (wanted === $('#find input').value.trim()) list();
}

async function openFind() {
  $('#find').showModal();
  $('#find input').select();
  find();
  const [ensemble, lines] = await Promise.all([ask('overview'), ask('candidates')].map((one) => one.catch(() => ({}))));
  known = [...(ensemble.servers ?? []).map((one) => ['Server', `${one.sid} ${one.address}`, 'overview']),
    ...(lines.elections ?? []).map((one) => ['Service', one.path, `candidates${one.path}`])];
  find();
}

let before = '';
addEventListener('keydown', (event) => {
  const { key, target } = event;
  if (event.ctrlKey || event.metaKey || event.altKey || target.matches('textarea')) return;
  const isTyping = target.matches('input:not([type="range"])');
  const items = [...($('dialog[open]') ?? $('#view')).querySelectorAll('[data-item]')];
  const move = (by) => items[Math.max(0, items.indexOf(target) + by)]?.focus();
  const field = $('#view [data-find]');
  const keys = isTyping ? (target.closest('dialog') ? { Enter: target.closest('#find') && (() => items[0]?.click()) }
    : { Escape: !target.value && (() => target.blur()) }) // the browser empties the field first
    : $('dialog[open]') ? {}
      : before === 'g' ? { [key]: () => $(`[data-key="${CSS.escape(key)}"]`)?.click() }
        : { ...(shown?.keys ?? view.keys), '/': () => (field ? field.focus() : openFind()), '?': () => $('#keys').showModal() };
  const run = { ArrowDown: () => move(1), ArrowUp: () => move(-1), ...keys }[key];
  before = isTyping ? '' : key;
  if (!run || (key === ' ' && target.matches('button'))) return;
  event.preventDefault();
  run();
});

addEventListener('hashchange', show);
document.addEventListener('visibilitychange', () => !document.hidden && load(view));
$('#open-find').addEventListener('click', openFind);
$('#find').addEventListener('input', find);
$('#find').addEventListener('click', ({ target }) => target.closest('a') && $('#find').close());
show();
