// Starts headless Chromium, and controls one tab through the DevTools protocol. Needs chromium on the PATH.
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/**
 * Opens a blank tab for the console at `base`. `ask` sends a command to the tab, and `onEvent` receives its events.
 * @param {string} base
 * @param {(method: string, params: any) => void} onEvent
 */
export async function openBrowser(base, onEvent) {
  const profile = mkdtempSync(join(tmpdir(), 'console-'));
  const chromium = spawn('chromium', ['--headless', '--disable-gpu', '--disable-quic', '--no-first-run',
    '--disable-background-networking', '--disable-component-update', '--disable-sync', '--remote-debugging-port=0',
    `--user-data-dir=${profile}`, ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
    // The trial uses a self-signed certificate.
    ...(base.startsWith('https://127.0.0.1:') ? ['--ignore-certificate-errors'] : []), 'about:blank'],
  { stdio: ['ignore', 'ignore', 'pipe'] });
  process.on('exit', () => chromium.kill());
  const address = await new Promise((found) => {
    let said = '';
    chromium.stderr.on('data', (text) => {
      said += text;
      const url = said.match(/ws:\/\/\S+/);
      if (url) found(url[0]);
    });
  });

  const socket = new WebSocket(address);
  await new Promise((opened) => { socket.onopen = opened; });
  const answers = new Map();
  socket.onmessage = ({ data }) => {
    const { id, result, error, method, params } = JSON.parse(data);
    if (id) answers.get(id)(result ?? error);
    else onEvent(method, params);
  };
  let count = 0;
  const send = (method, params = {}, sessionId = undefined) => new Promise((answered) => {
    answers.set(++count, answered);
    socket.send(JSON.stringify({ id: count, method, params, sessionId }));
  });
  const { targetId } = await send('Target.createTarget', { url: 'about:blank' });
  const { sessionId } = await send('Target.attachToTarget', { targetId, flatten: true });
  const ask = (method, params = {}) => send(method, params, sessionId);
  for (const domain of ['Page', 'Runtime', 'Log']) await ask(`${domain}.enable`);
  return {
    ask,
    evaluate: async (expression) => (await ask('Runtime.evaluate', { expression, returnByValue: true })).result?.value,
    async close() {
      const closed = new Promise((done) => { chromium.on('exit', done); });
      await send('Browser.close');
      await closed;
      rmSync(profile, { recursive: true, force: true, maxRetries: 5, retryDelay: 200 });
    },
  };
}
