// Confirmation dialogs and the read-only lock, which the user can lift for ten minutes in one tab.
import { $, h } from './dom.js';
import { notice } from './icons.js';
import { outcomeTitle, sentence } from './text.js';

const MINUTES = 10;
let timer = 0;

/** Shows a dialog and calls `run` if the user confirms. */
export function question(title, body, yes, run) {
  const dialog = $('#ask');
  const no = h('button', { type: 'button', click: () => dialog.close() }, 'Cancel');
  dialog.replaceChildren(h('form', { method: 'dialog', submit: () => run() }, h('h2', title), h('div', body),
    h('p', h('button.do', yes), no)));
  if (!dialog.open) dialog.showModal();
}

/**
 * Shows a form that stays open, with all that the user typed, until `run` succeeds. `run` may return a function that shows the next dialog.
 * If it throws, the form shows what `explain` returns for the error.
 */
export function form(title, body, yes, run, explain) {
  const dialog = $('#ask');
  const [button, alert] = [h('button.do', yes), h('div', { role: 'alert' })];
  const no = h('button', { type: 'button', click: () => dialog.close() }, 'Cancel');
  const open = () => {
    if (!element.isConnected) dialog.replaceChildren(element);
    if (!dialog.open) dialog.showModal();
  };
  async function submit(event) {
    event.preventDefault();
    button.disabled = true;
    no.textContent = 'Close'; // a request in flight cannot be canceled
    alert.replaceChildren();
    try {
      const next = await run();
      if (element.isConnected) dialog.close();
      next?.();
    } catch (error) {
      alert.replaceChildren(explain(error));
      open();
    }
    button.disabled = false;
  }
  const element = h('form', { submit }, h('h2', title), h('div', body), alert, h('p', button, no));
  open();
}

const explainWrite = ({ outcome, message }) => notice(outcome === 'not_done' ? 'warn' : 'bad', [h('b', outcomeTitle(outcome)), ' ',
  sentence(message), outcome === 'unknown' && ' The change may have been applied. Check before you retry.']);

/** Shows a form for a write. A failure is reported with its outcome. */
export const writeForm = (title, body, yes, run) => form(title, body, yes, run, explainWrite);

/** Shows a message that needs no decision. */
export function inform(title, body) {
  const dialog = $('#ask');
  dialog.replaceChildren(h('form', { method: 'dialog' }, h('h2', title), h('div', body), h('p', h('button.do', 'Close'))));
  if (!dialog.open) dialog.showModal();
}

export function lock(isLocked) {
  clearTimeout(timer);
  document.body.toggleAttribute('data-allowed', !isLocked);
  $('#lock').textContent = isLocked ? 'Read-only' : 'Changes allowed';
  if (!isLocked) timer = setTimeout(() => lock(true), MINUTES * 60000);
}

const allow = (run) => question('Allow changes?',
  `This page is read-only to prevent accidents. You can allow changes in this tab for ${MINUTES} minutes.`,
  'Allow changes', () => { lock(false); setTimeout(run); });

/** Enables the lock button if the console allows writes. */
export function setWritable(isWritable) {
  const button = $('#lock');
  button.disabled = !isWritable;
  button.title = isWritable ? '' : 'The console was started without --allow-writes';
  button.onclick = () => (document.body.matches('[data-allowed]') ? lock(true) : allow(() => {}));
}

/** A button for a write. If the page is locked, it first asks the user to allow changes. */
export const change = (text, run) => !$('#lock').disabled
  && h('button.change', { click: () => (document.body.matches('[data-allowed]') ? run() : allow(run)) }, text);
