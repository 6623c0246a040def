// The playground: runs the real server core in a simulated network. The URL reproduces a run.
import { ask } from './api.js';
import { address, h, link, path, picture } from './dom.js';
import { show } from './elections.js';
import { answer, figure, millis, plural } from './words.js';

const PAUSE = 4000; // simulated milliseconds between consecutive actions
const WORDS = { kill: 'is killed', start: 'starts', pause: 'pauses for 3 s', cut: 'is isolated' };
let chosen = '1'; // the selected server, which survives navigation

const say = (one) => {
  const [what, server, time] = one.split('-');
  return `${figure(time / 1000, 1)} s: ${what === 'heal' ? 'the network heals' : `server ${server} ${WORDS[what]}`}`;
};

const notice = () => h('p.simulation', h('b', 'Simulation. '), 'These servers are simulated. Nothing on this page affects your ensemble. ',
  link('elections', 'Back to the real elections'));

/** Charts acknowledged writes over time, with a vertical guide at each action. */
function writing({ acknowledged, gapMillis, gapFromMillis, per100Millis }, clients, reached, all) {
  const high = Math.max(1, ...per100Millis);
  const text = `${plural(Number(clients), 'client')}: ${plural(acknowledged, 'write')} acknowledged. `
    + `Longest gap: ${millis(gapMillis)}, starting at ${figure(gapFromMillis / 1000, 1)} s.`;
  return h('div.writing', h('p', text), picture(40, text, (width) => {
    const x = (time) => ((time / reached) * width).toFixed(1);
    return [all.map((one) => path('guide', `M${x(one.split('-')[2])} 0V40`)),
      path('', `M0 39${per100Millis.map((count, i) => `V${(39 - (count / high) * 36).toFixed(1)}H${x(Math.min(reached, (i + 1) * 100))}`).join('')}`)];
  }));
}

export default ([ensemble = '5', seed = '1', happenings = '-', election, start]) => {
  const [servers, clients = '0'] = ensemble.split('-');
  if (Number(chosen) > Number(servers)) chosen = '1';
  const all = happenings === '-' ? [] : happenings.split(',');
  const go = (who, number, list) => { location.hash = address(`playground/${who}/${number}/${list.join(',') || '-'}`); };
  const add = (what) => go(ensemble, seed, [...all, `${what}-${chosen}-${Number(all.at(-1)?.split('-')[2] ?? 0) + PAUSE}`]);
  const option = (value, text, isChosen) => h('option', { value, selected: isChosen }, text);
  let shown = null;
  return {
    every: 3600e3, // the simulation is deterministic, so there is no need to poll
    load: () => ask('playground', { servers, clients, seed, happenings: all.join(','), election }),
    draw({ elections, election: one, complete, writes, reachedMillis, leader, down }) {
      const base = `playground/${ensemble}/${seed}/${happenings}`;
      const tools = h('div.tools.play',
        h('select', { 'aria-label': 'Servers', change: ({ target }) => go(`${target.value}-${clients}`, seed, []) },
          [3, 5, 7, 9].map((count) => option(count, `${count} servers`, String(count) === servers))),
        h('select', { 'aria-label': 'Writing clients', change: ({ target }) => go(`${servers}-${target.value}`, seed, all) },
          [0, 1, 2, 3, 4, 5].map((count) => option(count, count ? plural(count, 'client') : 'No clients', String(count) === clients))),
        h('button', { click: () => go(ensemble, Number(seed) + 1, all) }, 'Next seed'),
        h('select', { 'aria-label': 'Server', change: ({ target }) => { chosen = target.value; } },
          Array.from({ length: Number(servers) }, (_, i) =>
            option(i + 1, `Simulated server ${i + 1}${i + 1 === leader ? ' (leader)' : down.includes(i + 1) ? ' (killed)' : ''}`,
              String(i + 1) === chosen))),
        ['kill', 'start', 'pause', 'cut'].map((what) =>
          h('button', { click: () => add(what) }, { kill: 'Kill', start: 'Start', pause: 'Pause', cut: 'Isolate' }[what])),
        h('button', { click: () => add('heal') }, 'Heal the network'),
        all.length > 0 && h('button', { click: () => go(ensemble, seed, all.slice(0, -1)) }, 'Undo'));
      const course = h('p.when', h('span', all.length ? all.map(say).join(', ') : 'No faults injected.'),
        h('b', leader ? `At the end, server ${leader} is the leader.` : 'At the end, there is no leader.'),
        h('span', complete ? '' : 'The simulation reached its limit and was stopped.'));
      shown = one ? show(one, elections, start && Number(start), base) : answer('No leader was elected.', '');
      return Object.assign(h('div', { key: {} }, notice(), tools, course,
        writes && writing(writes, clients, reachedMillis, all), shown), { keys: shown.keys });
    },
  };
};
