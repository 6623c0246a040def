// Signing in and out. The servers accept any digest password, so the page shows whether an ACL has confirmed it.
import { ask, digest, useCredentials } from './api.js';
import { form, inform, question } from './dialog.js';
import { $, h } from './dom.js';
import { notice } from './icons.js';
import { sentence, visible } from './text.js';

let account = null; // the user's name, and whether the password is verified

function setAccount(to) {
  account = to;
  $('#user').textContent = to ? `${visible(to.name)}${to.isVerified ? '' : ' (unverified)'}` : 'Sign in';
  $('#user').title = to ? 'Sign out' : 'Authenticate to the servers';
}

function signIn(path, changed) {
  const name = h('input.filter', { placeholder: 'User', 'aria-label': 'User', autocomplete: 'off', required: true, pattern: '[^:]+' });
  const password = h('input.filter', { type: 'password', placeholder: 'Password', 'aria-label': 'Password', autocomplete: 'off' });
  form('Sign in to the ensemble', [h('p.hint', 'Same as addauth digest. The password is kept only in this tab.'), name, password],
    'Sign in', async () => {
      const [headers, who] = [digest(name.value, password.value), name.value];
      const { outcome, message } = await ask('identity', { path }, { headers });
      if (outcome === 'not_done') throw new Error(message);
      useCredentials(headers);
      setAccount({ name: who, isVerified: outcome === 'done' });
      changed();
      return outcome === 'done' ? null : () => inform('The password is not verified.', h('p', message));
    }, ({ message }) => notice('bad', sentence(message)));
}

const signOut = (changed) => question(`Signed in as ${account.name}`, h('p', 'This tab forgets the password.'), 'Sign out', () => {
  useCredentials(null);
  setAccount(null);
  changed();
});

/** Shows the dialog to sign in or out. `path` is the znode that the user is looking at. */
export const openAccount = (path, changed) => (account ? signOut(changed) : signIn(path, changed));

/** Checks an unverified password against the ACLs up to `path`. */
export async function verify(path) {
  const its = account;
  if (!its || its.isVerified) return;
  const { outcome } = await ask('identity', { path }).catch(() => ({}));
  if (its === account && outcome === 'done') setAccount({ ...its, isVerified: true });
}
