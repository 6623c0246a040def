// Dialogs that modify a znode. Each write passes the expected version, so it cannot overwrite a concurrent change.
import { ask } from './api.js';
import { change, inform, question } from './dialog.js';
import { textDifferences } from './differences.js';
import { address, h } from './dom.js';
import { notice } from './icons.js';
import { shorten, visible } from './text.js';
import { capital, permissions, plural } from './words.js';

const field = (label, text = '') => {
  const area = h('textarea', { 'aria-label': label, spellcheck: 'false' });
  area.value = text;
  return area;
};
const named = (path) => shorten(path, 120);
const tell = ({ message }) => inform('Nothing was changed.', h('p', `${capital(message)}.`));

/** Writes the data. On a version conflict, shows both versions. */
async function write(path, text, version, done) {
  try {
    await ask('znode', { path, version }, { method: 'PUT', body: text });
    done();
  } catch (refusal) {
    if (refusal.code !== 'BADVERSION') return tell(refusal);
    const now = await ask('znode', { path });
    const mine = field('Your data', text);
    question(`${named(path)} was modified by another client.`, [
      h('p.hint', `Current data (version ${now.version}):`), h('pre', now.data),
      h('p.hint', 'Your write would change:'), textDifferences(now.data, text),
      h('p.hint', 'Your data:'), mine], `Overwrite version ${now.version}`, () => write(path, mine.value, now.version, done));
  }
  return null;
}

function edit(path, node, done) {
  const area = field('Data', node.data);
  question(`Edit ${named(path)}`, [area,
    visible(node.data) !== node.data && notice('warn', 'The data has invisible characters, which this field does not show.'),
    node.data.includes('\r') && notice('warn', 'Saving replaces the carriage returns in the data with line feeds.'),
    h('p.hint', `The write fails if the znode is no longer at version ${node.version}.`)],
    `Save as version ${node.version + 1}`, () => write(path, area.value, node.version, done));
}

function create(path) {
  const name = h('input.filter', { 'aria-label': 'Name', placeholder: 'name', required: true, pattern: '[^\\/]+' });
  const area = field('Data');
  question(`Create a child of ${named(path)}`, [name, area], 'Create', () => {
    const made = `${path === '/' ? '' : path}/${name.value}`;
    ask('znode', { path: made }, { method: 'POST', body: area.value }).then(() => { location.hash = address(`tree${made}`); }, tell);
  });
}

/** Asks for confirmation, lists the consequences, and deletes the znode. */
function remove(path, node) {
  question(`Delete ${named(path)}?`, [
    node.session && h('p', h('b', `Session ${node.session} owns this znode and will lose any lock or leadership based on it.`)),
    node.children > 0 && h('p', `This also deletes ${plural(node.children, 'child znode')} and all other descendants.`),
    h('p', node.size ? `${plural(node.size, 'byte')} of data will be lost.` : 'The znode has no data.')],
  node.children ? 'Delete recursively' : `Delete version ${node.version}`, () => {
    ask('znode', { path, version: node.version, recursive: node.children > 0 }, { method: 'DELETE' })
      .then(() => { location.hash = address(`tree${path.slice(0, path.lastIndexOf('/'))}`); }, tell);
  });
}

function permit(path, node, done) {
  const area = field('ACL', node.acl.map((one) => `${one.scheme}:${one.id}:${permissions(one.perms)}`).join('\n'));
  question(`Edit the ACL of ${named(path)}`, [area, h('p.hint', 'One scheme:id:perms entry per line, such as world:anyone:cdrwa.')],
    'Save ACL', () => {
      const acl = area.value.split('\n').filter((line) => line.trim()).map((line) => {
        const [, scheme, id, perms] = line.trim().match(/^([^:]*):(.*):([^:]*)$/) ?? ['', '', '', '?'];
        return { scheme, id, perms };
      });
      ask('acl', { path, version: node.aclVersion }, { method: 'PUT', body: JSON.stringify(acl) }).then(done, tell);
    });
}

/** Returns the edit buttons for a znode. A read-only console has none. */
export const changes = (path, node, done) => [
  node.encoding === 'utf-8' && change('Edit', () => edit(path, node, done)),
  node.kind !== 'ephemeral' && change('Create child', () => create(path)),
  change('Edit ACL', () => permit(path, node, done)),
  path !== '/' && change('Delete', () => remove(path, node))];
