// Starts real servers and a console, runs console.mjs against it, and stops all processes.
// The trials open the views in Chromium, check their layout, and save screenshots.
//
//     node --experimental-websocket console/src/trial/ensembles.mjs PICTURES [TRIAL…]
//
// Trials: one, nine (its leader is killed while the page is open), apache (needs "mvn package -pl tooling/bench -am -DskipTests"), closed
// (TLS and a password), many (50,000 children), day (a page that was open for 24 simulated hours), classic (one address of a
// clientPort= ensemble, long names, then no quorum), names (ACLs and awkward names and data, on the admin port, then a server down),
// partial (undiscoverable servers), playground, faults (compares the charts with the faults of faults.mjs), words (a short whitelist),
// actions (the writes, searches and links of actions.mjs).
// MATRIARCH overrides the path of bin/matriarch. Exit code 1 if a trial fails.
// All servers listen on loopback addresses and are stopped within 20 minutes.
import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { runActions } from './actions.mjs';
import { injectFaults } from './faults.mjs';

const [pictures, ...wanted] = process.argv.slice(2);
const here = dirname(fileURLToPath(import.meta.url));
const root = resolve(here, '../../..');
const matriarch = process.env.MATRIARCH ?? join(root, 'bin/matriarch');
const WORDS = '4lw.commands.whitelist=srvr,jrnl,peer,cons,dump,busy,wchc,ruok,conf';
const work = mkdtempSync(join(tmpdir(), 'ensembles-'));
const running = new Set();
const sleep = (millis) => new Promise((passed) => { setTimeout(passed, millis); });

function begin(command, args, env = {}) {
  const child = spawn(command, args, { env: { ...process.env, ...env }, stdio: ['pipe', 'pipe', 'inherit'] });
  running.add(child);
  child.on('exit', () => running.delete(child));
  return child;
}
function end() {
  running.forEach((child) => child.kill('SIGKILL'));
}
process.on('exit', () => { end(); rmSync(work, { recursive: true, force: true }); });
['SIGINT', 'SIGTERM'].forEach((signal) => process.on(signal, () => process.exit(1)));
setTimeout(() => { console.log('the trials took more than 20 minutes'); process.exit(1); }, 1200000).unref();

async function freePorts(count) {
  const servers = await Promise.all(Array.from({ length: count }, () => new Promise((open) => {
    const server = createServer().listen(0, '127.0.0.1', () => open(server));
  })));
  const ports = servers.map((server) => server.address().port);
  await Promise.all(servers.map((server) => new Promise((closed) => { server.close(closed); })));
  return ports;
}

/** Starts an ensemble of `size` servers and waits until it accepts a write. */
async function ensemble(name, size, { isApache = false, isClassic = false, isHidden = false, hasConsole = false, words = WORDS } = {}) {
  const ports = await freePorts(3 * size + 1);
  const client = (i) => (isClassic ? `127.0.0.${i + 1}:${ports[2]}` : `127.0.0.1:${ports[3 * i + 2]}`);
  const members = Array.from({ length: size }, (_, i) => (isClassic ? `server.${i + 1}=127.0.0.${i + 1}:${ports[0]}:${ports[1]}`
    : `server.${i + 1}=127.0.0.1:${ports[3 * i]}:${ports[3 * i + 1]}${isHidden ? '' : `;${client(i)}`}`));
  const homeOf = (i) => join(work, `${name}-${i + 1}`);
  const start = (i) => {
    const home = homeOf(i);
    mkdirSync(home, { recursive: true });
    writeFileSync(join(home, 'myid'), `${i + 1}\n`);
    writeFileSync(join(home, 'zoo.cfg'), [`dataDir=${home}`, 'tickTime=1000', 'initLimit=20', 'syncLimit=10', words,
      ...(hasConsole && i === 0 ? ['admin.serverAddress=127.0.0.1', `admin.serverPort=${ports.at(-1)}`, 'console.enabled=true',
        'console.allowWrites=true'] : ['admin.enableServer=false']),
      ...(isHidden ? [`clientPort=${ports[3 * i + 2]}`, 'clientPortAddress=127.0.0.1'] : []), ...(size > 1 ? members : []),
      ...(size === 1 || isClassic ? [`clientPort=${ports[2]}`, `clientPortAddress=127.0.0.${i + 1}`] : []), ''].join('\n'));
    const child = isApache
      ? begin('java', ['-Xmx128m', '-cp', join(root, 'tooling/harness/target/apache-lib/*'),
        'org.apache.zookeeper.server.quorum.QuorumPeerMain', join(home, 'zoo.cfg')])
      : begin(matriarch, ['server', join(home, 'zoo.cfg')], { JVMFLAGS: '-Xmx192m', MATRIARCH_BUILD: 'never' });
    child.stdout.resume();
    return child;
  };
  const servers = members.map((_, i) => start(i));
  const addresses = members.map((_, i) => client(i)).join(',');
  await run('shell', '--servers', addresses, '--wait=60s', 'create', '/jobs');
  const transfer = (id) => run('ensemble', 'transfer-leader', '--servers', addresses, '--to', `${id}`);
  return { servers, addresses, start, transfer, home: homeOf, adminUrl: `http://127.0.0.1:${ports.at(-1)}/console` };
}

/** Runs one command and waits for it to exit. */
function run(...command) {
  return new Promise((done, failed) => {
    const child = spawn(matriarch, command,
      { stdio: ['ignore', 'ignore', 'inherit'], env: { ...process.env, MATRIARCH_BUILD: 'never' } });
    child.on('exit', (code) => (code === 0 ? done() : failed(new Error(`${command[0]} exited with ${code}`))));
  });
}

/** Starts a console and returns its URL. */
function open(addresses, ...options) {
  const child = begin(matriarch, ['console', '--servers', addresses, '--port', '0', ...options], { MATRIARCH_BUILD: 'never' });
  return new Promise((opened) => {
    child.stdout.on('data', (text) => {
      const url = String(text).match(/https?:\/\/\S+[^/\s]/); // log lines have none
      if (url) opened(url[0]);
    });
  });
}

function walk(name, url, env = {}, views = []) {
  return new Promise((walked) => {
    const child = spawn(process.execPath, ['--experimental-websocket', join(here, 'console.mjs'), url, join(pictures, name), ...views],
      { stdio: 'inherit', env: { ...process.env, BRIEF: 'yes', ...env } });
    child.on('exit', (code) => walked(code));
  });
}

/** Polls an API endpoint until `isReady` accepts the response. */
async function until(url, endpoint, isReady) {
  const deadline = Date.now() + 120000;
  while (!await fetch(`${url}/api/v1/${endpoint}`).then((response) => response.json()).then(isReady).catch(() => false)) {
    if (Date.now() > deadline) throw new Error(`${endpoint} did not reach the expected state within two minutes`);
    await sleep(500);
  }
}

const TRIALS = {
  one: async () => walk('one', await open((await ensemble('one', 1)).addresses)),
  async nine() {
    const { servers, addresses } = await ensemble('nine', 9);
    const url = await open(addresses);
    const { leader } = await (await fetch(`${url}/api/v1/overview`)).json();
    setTimeout(() => servers[leader - 1].kill('SIGKILL'), 5000);
    return walk('nine', url);
  },
  apache: async () => walk('apache', await open((await ensemble('apache', 3, { isApache: true })).addresses)),
  async closed() {
    const { addresses } = await ensemble('closed', 1);
    const store = join(work, 'key.p12');
    const made = spawn('keytool', ['-genkeypair', '-alias', 'console', '-keyalg', 'EC', '-dname', 'CN=127.0.0.1', '-ext',
      'SAN=IP:127.0.0.1', '-keystore', store, '-storetype', 'PKCS12', '-storepass', 'trial-password'], { stdio: 'inherit' });
    await new Promise((done) => { made.on('exit', done); });
    writeFileSync(join(work, 'password'), 'trial-password\n');
    const secret = join(work, 'password');
    return walk('closed', await open(addresses, '--tls', store, '--tls-password', secret, '--password', secret),
      { PASSWORD: 'trial-password' });
  },
  async many() {
    const { addresses } = await ensemble('many', 1);
    const url = await open(addresses, '--allow-writes');
    for (let first = 0; first < 50000; first += 1000) {
      const ops = Array.from({ length: 1000 }, (_, i) => ({ op: 'create', path: `/jobs/child-${first + i}` }));
      if (!(await fetch(`${url}/api/v1/multi`, { method: 'POST', body: JSON.stringify(ops) })).ok) throw new Error('no znodes were created');
    }
    await fetch(`${url}/api/v1/znode?path=${encodeURIComponent('/jobs/<img src=x onerror=alert(1)>')}`, { method: 'POST', body: '<b>' });
    return walk('many', url, {}, ['tree', 'tree/jobs', 'overview']);
  },
  async classic() {
    const { servers, addresses } = await ensemble('classic', 3, { isClassic: true });
    const path = '/jobs/billing_reconciliation_service_production_eu_central_1';
    for (const host of ['a', 'b']) {
      begin(matriarch, ['elect', '--servers', addresses, '--path', path,
        '--data', `billing_${host}.production.eu_central_1.example.com:8080`,
        '--', 'sleep', '600'], { MATRIARCH_BUILD: 'never' }).stdout.resume();
    }
    const url = await open(addresses.split(',')[0], '--name', 'zookeeper.production.example.com:2181', '--allow-writes');
    await until(url, `znodes?path=${path}`, ({ total }) => total === 2);
    await until(url, 'overview', ({ servingVoters }) => servingVoters === 3);
    const healthy = await walk('classic', url, { BRIEF: process.env.BRIEF ?? '' }, ['overview=!not queried=!3.9.5',
      'elections', 'candidates', `tree${path}`, 'sessions=this console', `sessions/${path}`, 'members=rolling-restart', 'members/stop/1']);
    [servers[0], servers[1]].forEach((server) => server.kill('SIGKILL'));
    await until(url, 'overview', ({ level }) => level === 'bad');
    const views = ['overview=!--servers', 'elections', 'members=Restore the quorum=!rolling-restart=!remove'];
    return await walk('outage', url, {}, views) || healthy;
  },
  async names() {
    const { servers, addresses, adminUrl: url } = await ensemble('names', 3, { hasConsole: true });
    await until(url, 'overview', ({ servingVoters }) => servingVoters === 3);
    const write = async (method, endpoint, path, body) => {
      const response = await fetch(`${url}/api/v1/${endpoint}?version=-1&path=${encodeURIComponent(path)}`, { method, body });
      if (!response.ok) throw new Error(await response.text());
    };
    const anyone = (perms) => ({ scheme: 'world', id: 'anyone', perms });
    const long = `/jobs/${'billing_reconciliation_'.repeat(12)}0000000042`;
    await write('POST', 'znode', '/jobs/config', '{"id":9007199254740993,"mode":"first","mode":"old","ratio":1.10}');
    await write('PUT', 'znode', '/jobs/config', '{"id":9007199254740993,"mode":"first","mode":"second","ratio":1.10}');
    await write('PUT', 'acl', '/jobs/config', JSON.stringify([anyone('r'), { scheme: 'ip', id: '10.0.0.0/8', perms: 'rw' }]));
    await write('POST', 'znode', '/jobs/invoice\u202efdp.exe', 'owner: null, <b>\u202eabc');
    await write('POST', 'znode', long, '');
    await write('POST', 'znode', '/jobs/vault', '');
    for (const path of ['/jobs/vault/payroll', long, '/jobs/billing', '/jobs/billing']) {
      begin(matriarch, ['elect', '--servers', addresses, '--path', path, '--data', 'host\u202e1', '--', 'sleep', '600'],
        { MATRIARCH_BUILD: 'never' }).stdout.resume();
    }
    await until(url, 'sessions', ({ sessions }) => sessions.filter((one) => one.ephemeralCount).length === 4);
    await write('PUT', 'acl', '/jobs/vault', JSON.stringify([anyone('a')]));
    const healthy = await walk('names', url, {}, ['overview=Healthy', 'elections', 'members',
      'candidates=/jobs/billing=host‹U+202E›1=!payroll',
      'tree/jobs/config=@Show history=@Show changes=−   "mode": "old",=+   "mode": "second",'
        + '=9007199254740993="first"=1.10=− world:anyone:cdrwa=+ ip:10.0.0.0/8:rw',
      'tree/jobs/invoice%E2%80%AEfdp.exe=owner: null, <b>‹U+202E›abc', `tree${long}=…`,
      'sessions=!payroll=1 hidden=waits for=are connected', 'load/watches=!payroll']);
    servers[2].kill('SIGKILL');
    await until(url, 'overview', ({ level, leader }) => level === 'warn' && leader != null);
    return await walk('degraded', url, {}, ['overview', 'members', 'candidates', 'tree/jobs',
      ...['elections', 'sessions', 'load'].map((view) => `${view}=not included`)]) || healthy;
  },
  async faults() {
    const three = await ensemble('faults', 3);
    const url = await open(three.addresses);
    await until(url, 'overview', ({ servingVoters }) => servingVoters === 3);
    const polling = setInterval(() => fetch(`${url}/api/v1/overview`).then((response) => response.text()).catch(() => {}), 500);
    let failed = 0;
    await injectFaults(three, join(pictures, 'faults-recording'), async (name, periods) => {
      const views = ['overview=!did not respond=!is not serving', 'elections',
        ...(name === 'outage' ? ['members', 'sessions=!whitelist', 'load=!whitelist'] : [])];
      failed += await walk(`faults-${name}`, url, { FAULTS: JSON.stringify({ periods, isWatched: true }) }, views);
      // A console that starts after the faults has only the journals.
      failed += await walk(`faults-${name}-late`, await open(three.addresses), { FAULTS: JSON.stringify({ periods }) }, ['overview']);
    });
    clearInterval(polling);
    return failed;
  },
  async words() {
    const { addresses } = await ensemble('words', 1, { words: '4lw.commands.whitelist=ruok,srvr,mntr,jrnl,peer' });
    return walk('words', await open(addresses), {},
      ['sessions=Append=,cons,dump,busy,wchc', 'load=Append=,cons,dump,busy,wchc', `candidates=${addresses}`]);
  },
  async partial() {
    const url = await open((await ensemble('partial', 3, { isHidden: true })).addresses.split(',')[0]);
    return walk('partial', url, {}, ['overview=!Healthy', 'members',
      ...['elections', 'sessions', 'load'].map((view) => `${view}=Only the known servers`)]);
  },
  async playground() {
    const url = await open((await ensemble('playground', 1)).addresses, '--name', 'production');
    return walk('playground', url, { BRIEF: process.env.BRIEF ?? '' }, ['playground=Simulation=!production', 'playground/3-2/2/kill-3-4000',
      'playground/9/1/kill-9-4000', 'playground/5/3/pause-5-4000', 'playground/3/1/kill-3-4000,kill-2-8000']);
  },
  async actions() {
    const two = await ensemble('actions', 2);
    const client = (command, ...rest) => {
      const child = begin(matriarch, [command, '--servers', two.addresses, ...rest], { MATRIARCH_BUILD: 'never' });
      child.stdout.resume();
      return child;
    };
    mkdirSync(join(pictures, 'actions'), { recursive: true });
    return runActions(await open(two.addresses, '--allow-writes'), two, client, join(pictures, 'actions'));
  },
  day: async () => walk('day', await open((await ensemble('day', 3)).addresses), { HOURS: '24' }),
};

mkdirSync(pictures, { recursive: true });
let failures = 0;
for (const name of wanted.length ? wanted : Object.keys(TRIALS)) {
  console.log(`--- ${name}`);
  failures += await TRIALS[name]() ? 1 : 0;
  end();
  await sleep(500);
}
process.exit(failures ? 1 : 0);
