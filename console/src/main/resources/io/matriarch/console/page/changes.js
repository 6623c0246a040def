// Dialogs that modify a znode. Each write names the czxid and the version that the user saw, so it cannot overwrite a concurrent change.
import { ask } from './api.js';
import { change, inform, writeForm } from './dialog.js';
import { textDifferences } from './differences.js';
import { address, h } from './dom.js';
import { notice } from './icons.js';
import { outcomeTitle, shorten, visible } from './text.js';
import { permissions, plural } from './words.js';

const field = (label, text = '') => {
  const area = h('textarea', { 'aria-label': label, spellcheck: 'false' });
  area.value = text;
  return area;
};
const named = (path) => shorten(path, 120);
const aclText = (node) => node.acl.map((one) => `${one.scheme}:${one.id}:${permissions(one.perms)}`).join('\n');

/** Returns the dialog that follows a successful write, if there is one. */
const warn = ({ outcome, warnings }) => warnings && (() => inform(outcomeTitle(outcome), warnings.map((text) => notice('warn', text))));

/** Returns an error handler that words a conflict for the user. The API's message addresses programs. */
const explainConflict = (path, modified, step) => (refusal) => {
  const problem = { BADVERSION: modified, RECREATED: `${named(path)} was deleted and created again` }[refusal.code];
  if (problem && refusal.outcome === 'not_done') refusal.message = `${problem} after you opened it. Close this dialog, ${step}.`;
  throw refusal;
};

/** Writes the data. On a conflict, returns the dialog that shows both versions. */
async function write(path, text, { version, czxid }, done) {
  try {
    return warn(await ask('znode', { path, version, czxid }, { method: 'PUT', body: text }));
  } catch (refusal) {
    const now = ['BADVERSION', 'RECREATED'].includes(refusal.code) && await ask('znode', { path }).catch(() => null);
    if (!now) throw refusal;
    const mine = field('Your data', text);
    return () => writeForm(`${named(path)} was ${now.czxid === czxid ? 'modified' : 'deleted and created again'} after you opened it.`, [
      h('p.hint', `Current data (version ${now.version}):`), h('pre', now.data),
      h('p.hint', 'Your write would change:'), textDifferences(now.data, text),
      h('p.hint', 'Your data:'), mine], `Overwrite version ${now.version}`, () => write(path, mine.value, now, done));
  } finally {
    done();
  }
}

function edit(path, node, done) {
  const area = field('Data', node.data);
  writeForm(`Edit ${named(path)}`, [area,
    visible(node.data) !== node.data && notice('warn', 'The data has invisible characters, which this field does not show.'),
    node.data.includes('\r') && notice('warn', 'Saving replaces the carriage returns in the data with line feeds.'),
    h('p.hint', `The write fails if the znode is no longer at version ${node.version}.`)],
    `Save as version ${node.version + 1}`, () => write(path, area.value, node, done));
}

function create(path, node) {
  const name = h('input.filter', { 'aria-label': 'Name', placeholder: 'name', required: true, pattern: '[^\\/]+' });
  const [area, acl] = [field('Data'), field('ACL', aclText(node))];
  acl.className = 'short';
  writeForm(`Create a child of ${named(path)}`, [name, area, h('p.hint', 'The ACL is that of the parent, unless you change it:'), acl],
    'Create', async () => {
      const made = `${path === '/' ? '' : path}/${name.value}`;
      // A multi keeps password hashes out of the URL. Without an ACL, the console copies the parent's current one.
      const op = { op: 'create', path: made, data: area.value, acl: acl.value === aclText(node) ? '' : acl.value };
      await ask('multi', {}, { method: 'POST', body: JSON.stringify([op]) });
      location.hash = address(`tree${made}`);
    });
}

/** Asks for confirmation, lists the consequences, and deletes the znode. */
function remove(path, node, done) {
  writeForm(`Delete ${named(path)}?`, [
    node.session && h('p', h('b', `Session ${node.session} owns this znode and will lose any lock or leadership based on it.`)),
    node.children > 0 && h('p', `This also deletes ${plural(node.children, 'child znode')} and all other descendants.`),
    h('p', node.size ? `${plural(node.size, 'byte')} of data will be lost.` : 'The znode has no data.')],
  node.children ? 'Delete recursively' : `Delete version ${node.version}`, async () => {
    await ask('znode', { path, version: node.version, czxid: node.czxid, recursive: node.children > 0 }, { method: 'DELETE' })
      .catch((refusal) => { done(); throw refusal; })
      .catch(explainConflict(path, `${named(path)} was modified`, 'review the znode, and choose Delete again'));
    location.hash = address(`tree${path.slice(0, path.lastIndexOf('/'))}`);
  });
}

function permit(path, node, done) {
  const area = field('ACL', aclText(node));
  writeForm(`Edit the ACL of ${named(path)}`, [area, h('p.hint', 'One scheme:id:perms entry per line.')], 'Save ACL', async () => {
    const acl = area.value.split('\n').filter((line) => line.trim()).map((line) => {
      const [, scheme, id, perms] = line.trim().match(/^([^:]*):(.*):([^:]*)$/) ?? ['', '', '', '?'];
      return { scheme, id, perms };
    });
    const expected = { path, version: node.aclVersion, czxid: node.czxid };
    return warn(await ask('acl', expected, { method: 'PUT', body: JSON.stringify(acl) }).finally(done)
      .catch(explainConflict(path, `The ACL of ${named(path)} was modified`, 'review the current ACL, and choose Edit ACL again')));
  });
}

/** Returns the edit buttons for a znode. A read-only console has none. */
export const changes = (path, node, done) => [
  node.encoding === 'utf-8' && change('Edit', () => edit(path, node, done)),
  node.kind !== 'ephemeral' && change('Create child', () => create(path, node)),
  change('Edit ACL', () => permit(path, node, done)),
  path !== '/' && change('Delete', () => remove(path, node, done))];
