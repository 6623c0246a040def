// The Elections view: a timeline of each election that the user can step through.
import { ask } from './api.js';
import { address, cross, h, item, link, path, picture, s, table } from './dom.js';
import { answer, clock, date, figure, millis, moment } from './words.js';

// Each phase's label, relative width in the drawing, and tooltip.
const PHASES = {
  starting: { label: 'startup', room: 0.7, means: 'The first server starts' },
  gathering: { label: 'gathering', room: 0.9, means: 'Until a quorum of servers is looking for a leader' },
  noticing: { label: 'detection', room: 0.9, means: 'From the last contact with the leader until a server detects the failure' },
  voting: { label: 'voting', room: 3.2, means: 'The servers exchange votes until a quorum agrees' },
  discovery: { label: 'discovery', room: 1.1, means: 'A quorum accepts the new epoch' },
  synchronization: { label: 'synchronization', room: 1.5, means: 'A quorum writes the leader’s history to disk' },
  'first write': { label: 'first write', room: 0.9, means: 'Until the first client write is committed' },
};
const DOING = { looking: 'looks', discovery: 'syncs', synchronization: 'syncs', leading: 'leads', following: 'follows',
  observing: 'observes', down: 'down', unknown: 'untold' };
const WORDS = { down: 'not running', untold: 'unknown', syncs: 'syncing', looks: 'looking', leads: 'leading',
  follows: 'following', observes: 'observing' };
const [TOP, LEFT, LANE] = [90, 132, 54]; // top margin for phase labels, left margin for server labels, lane height

/** Interpolates linearly between `points`, mapping `value` from dimension `given` to dimension `wanted`. */
function along(points, value, given = 0, wanted = 1) {
  const next = points.findIndex((point) => point[given] >= value);
  const i = next < 0 ? points.length - 1 : Math.max(1, next);
  const [a, b] = [points[i - 1], points[i]];
  const part = (Math.min(Math.max(value, a[given]), b[given]) - a[given]) / (b[given] - a[given] || 1);
  return +(a[wanted] + part * (b[wanted] - a[wanted])).toFixed(1);
}

/** Converts all times to milliseconds since the last contact with the previous leader. */
function prepare(e) {
  const since = (micros) => (micros - e.zeroMicros) / 1000;
  const last = since(e.shownMicros);
  const phases = e.phases.map((one) => [one.name, since(one.toMicros)]).filter(([, to]) => to <= last + 0.01);
  const goesOn = e.epoch == null;
  if (goesOn || !phases.length) phases.push([phases.length ? 'voting' : 'gathering', Math.max(last, 1)]);
  return { ...e, goesOn, phases, end: phases.at(-1)[1] * 1.2,
    leads: e.tookMicros == null ? null : e.tookMicros / 1000,
    ids: e.lanes.map((one) => one.server),
    lanes: e.lanes.map((one) => one.states.map((state) => [since(state.fromMicros), DOING[state.doing]])),
    ballots: e.ballots.map((one) => [since(one.atMicros), one.server, one.choice]),
    heard: e.heard.map((one) => ({ ...one, at: since(one.atMicros), cast: since(one.castMicros ?? one.atMicros) })),
    story: e.story.map((one) => [since(one.atMicros), one.server, one.text]) };
}

/** Returns [time, x] pairs. The scale is linear within a phase but differs between phases. */
function timeScale({ phases }, width) {
  const end = phases.at(-1)[1];
  const sum = phases.reduce((total, [name]) => total + PHASES[name].room, 0);
  const [start, stop] = [LEFT + 44, width - 84];
  let x = start;
  const points = phases.map(([name, to], i) => {
    const length = to - (phases[i - 1]?.[1] ?? 0);
    return [to, x += (stop - start) * ((0.75 * PHASES[name].room) / sum + (0.25 * length) / end)];
  });
  return [[-end * 0.08, LEFT], [0, start], ...points, [end * 1.2, width]];
}

/** Draws a lane for each server, votes as arrows between lanes, and the leader as a thick line. */
function drawElection(e, scale, width) {
  const bottom = TOP + e.ids.length * LANE;
  const lane = (id) => TOP + (e.ids.indexOf(id) + 0.5) * LANE;
  const x = (time) => along(scale, time);
  const even = (time) => along([scale[0], scale.at(-1)], time);
  const line = (kind, from, to, y) => path(kind, `M${from} ${y}H${to}`);
  const bounds = [0, ...e.phases.map(([, to]) => to)];
  const led = even(e.leads ?? Infinity);

  const spots = new Map(e.ids.map((id) => [id, []])); // x positions of each voter's ballots, shifted to avoid overlaps
  for (const [time, id] of e.ballots) {
    const own = spots.get(id);
    own.push([time, Math.max(x(time), (own.at(-1)?.[1] ?? 0) + 22)]);
  }
  const spot = (id, time) => spots.get(id)?.find(([when]) => Math.abs(when - time) <= 0.11)?.[1] ?? x(time);
  const arrow = ({ changed, cast, from, at, server }) => {
    const [start, end] = [10, changed ? 11 : 1].map((gap) => gap * Math.sign(lane(server) - lane(from)));
    const to = changed ? spot(server, at) : x(at);
    return path(changed ? 'vote changed' : 'vote',
      `M${Math.min(spot(from, cast), to)} ${lane(from) + start}L${to} ${lane(server) - end}`);
  };
  const told = new Set(); // each state is labeled only once
  const states = (all, row) => all.map(([time, does], i) => {
    const y = lane(e.ids[row]);
    const [from, to] = [i ? x(time) : LEFT, all[i + 1] ? x(all[i + 1][0]) : width];
    const ends = i > 0 && does === 'down';
    const word = ends && e.ids[row] === e.before ? e.how : WORDS[does] ?? does;
    const place = does === 'looks' ? { x: to - 6, 'text-anchor': 'end' } : { x: from + (ends ? 12 : 1) };
    const isTold = told.has(word) || to - from < 60 || !told.add(word);
    return [line(does, from, Math.max(from, to), y), ends && cross('end', from, y),
      !isTold && s('text', { class: 'state', ...place, y: y - 10 }, word)];
  });
  const gap = e.leads == null ? `${millis(bounds.at(-1))} without a leader so far` : `${millis(e.leads)} without a leader`;
  return [
    // The top line is drawn to scale. The guides below it show how the phases are stretched.
    line('down', even(0), led, 12), e.before != null && line('leads', LEFT, even(0), 12),
    e.leads != null && line('leads', led, width, 12),
    s('text', { class: 'gap', x: (even(0) + led) / 2, y: 16 }, gap),
    bounds.map((time) => path('guide', `M${even(time)} 20v4L${x(time)} 44V${bottom}`)),
    e.phases.map(([name, to], i) => s('text', { class: 'phase', x: x(bounds[i]) + 7, y: 59 },
      s('title', {}, PHASES[name].means), e.goesOn && i === e.phases.length - 1 ? 'in progress' : PHASES[name].label,
      s('tspan', { x: x(bounds[i]) + 7, dy: 15 }, millis(to - bounds[i])))),
    e.lanes.map(states),
    e.heard.filter((one) => e.ids.includes(one.from)).map(arrow),
    e.ballots.map(([time, id, choice]) => s('g', { class: choice === e.leader ? 'ballot winner' : 'ballot',
      transform: `translate(${spot(id, time)} ${lane(id)})` }, s('circle', { r: 10 }), s('text', { y: 4 }, choice))),
  ];
}

let seconds = 12; // playback duration of a whole election

/** Builds the timeline and its playback controls. `start` is the initial position, or null for the end. */
function board(e, start, base) {
  let [now, width, scale, playing] = [start ?? e.end, 0, [], 0];
  const bottom = TOP + e.ids.length * LANE;
  const favourite = e.leader ?? e.ballots.at(-1)?.[2];
  const needed = Math.floor(e.voters / 2) + 1;
  const [veil, head] = [s('rect', { class: 'veil', y: 20, height: bottom - 20 }), path('head', '')];
  const states = e.ids.map((id, row) => s('text', { x: 24, y: TOP + (row + 0.5) * LANE + 2 }));
  const [tally, needs] = [s('text', { class: 'phase', y: 59 }), s('text', { y: 74 })];
  const slider = h('input', { type: 'range', max: 1000, 'aria-label': 'Time in the election' });
  const button = h('button', { click: () => play() });
  const speed = h('select', { 'aria-label': 'Speed', change: () => { seconds = Number(speed.value); if (playing) play(false); } },
    [[4, 'Fast'], [12, 'Normal speed'], [60, 'Slow']].map(([value, text]) => h('option', { value, selected: value === seconds }, text)));
  const story = h('ol.story', e.story.map(([time, id, text]) => h('li', h('button', { click: () => seek(time) },
    h('span', time < 1e4 ? figure(time, time < 1e3 ? 1 : 0) : millis(time)), h('b', id), text))));

  /** Shows the election as it was at `time`. Later events are masked, so votes appear in flight. */
  function seek(time) {
    now = Math.min(Math.max(time, 0), e.end);
    if (!width) return;
    const [x, over] = [along(scale, now), now >= e.end];
    veil.setAttribute('x', x);
    veil.setAttribute('width', width - x);
    head.setAttribute('d', over ? '' : `M${along([scale[0], scale.at(-1)], now)} 4V24L${x} 44V${bottom}`);
    slider.value = ((x - LEFT) / (width - LEFT)) * 1000;
    const votes = e.ids.map((id) => e.ballots.findLast(([when, voter]) => voter === id && when <= now)?.[2]);
    states.forEach((label, i) => {
      const does = e.lanes[i].findLast(([when]) => when <= now)?.[1] ?? 'untold';
      label.textContent = does === 'looks' && votes[i] ? `votes for ${votes[i]}`
        : does === 'down' && e.ids[i] === e.before ? e.how : WORDS[does] ?? does;
    });
    tally.textContent = e.ballots.length
      ? `${votes.filter((vote) => vote === favourite).length} of ${e.voters} votes` : 'No votes';
    needs.textContent = e.ballots.length ? `for ${favourite}; ${needed} needed` : 'were needed';
    const current = Math.max(0, e.story.findLastIndex(([when]) => when <= now + 0.05));
    [...story.children].forEach((line, i) => line.toggleAttribute('data-now', !over && i === current));
    if (!over && story.children.length) {
      story.scrollTop = story.children[Math.max(0, current - 3)].offsetTop - story.offsetTop;
    }
    const [, server, text] = e.story[current] ?? [0, '', ''];
    slider.setAttribute('aria-valuetext', `${figure(now, 1)} ms: server ${server} ${text}`);
  }
  function play(stop = playing) {
    cancelAnimationFrame(playing);
    playing = 0;
    button.textContent = stop ? 'Play' : 'Pause';
    if (stop) return;
    const [from, started] = [now >= e.end ? LEFT : along(scale, now), performance.now()];
    playing = requestAnimationFrame(function frame(at) {
      if (!slider.isConnected) return;
      const x = from + ((at - started) * (width - LEFT)) / (seconds * 1000);
      seek(along(scale, x, 1, 0));
      if (x < width) playing = requestAnimationFrame(frame);
      else play(true);
    });
  }
  slider.addEventListener('input', () => seek(along(scale, LEFT + (slider.value / 1000) * (width - LEFT), 1, 0)));
  slider.addEventListener('change', () =>
    history.replaceState(null, '', address(`${base}/${e.id}/${Math.round(now * 10) / 10}`)));
  play(true);

  const drawing = picture(bottom, `${e.say} The Events section describes this timeline as text.`, (wide) => {
    width = wide;
    scale = timeScale(e, width);
    seek(now);
    return [drawElection(e, scale, width), veil, head, tally, needs, states, e.ids.map((id, row) =>
      s('text', { class: 'server', y: TOP + (row + 0.5) * LANE + 6 }, id))];
  });
  drawing.isAlive = true;
  return { story, speed, board: h('div.board', drawing, h('div.scrub', button, slider)), keys: {
    ArrowLeft: () => seek(e.story.findLast(([time]) => time < now - 0.05)?.[0] ?? 0),
    ArrowRight: () => seek(e.story.find(([time]) => time > now + 0.05)?.[0] ?? e.end), ' ': () => play() },
  position: () => (now >= e.end ? null : now) };
}

const past = (list, chosen, base) => h('ul.past', list.slice(0, 200).map((one) => h('li',
  item(`${base}/${one.id}`, one.id === chosen.id, h('span', base !== 'elections' ? `+${figure(one.atMicros / 1e6, 1)} s` : Date.now() - one.atMicros / 1000 > 864e5
    ? date(one.atMicros / 1000) : clock(one.atMicros / 1000)),
  h('b', `${one.before ?? '–'} → ${one.leader ?? '?'}`), h('span', one.how),
  one.tookMicros == null ? 'in progress' : millis(one.tookMicros / 1000)))));

const why = (e) => table('why', ['Server', 'Epoch', 'Last zxid', 'Outcome'],
  e.compared.map((one) => [{}, one.server, one.epoch, one.zxid, one.outcome]));

/** Renders one election in full, either a real one or one from the playground. */
export function show(data, list, start, base = 'elections') {
  const e = prepare(data);
  const { board: drawing, story, speed, keys, position } = board(e, start, base);
  const at = list.findIndex((one) => one.id === e.id);
  const turn = (i, text) => list[i] && link(`${base}/${list[i].id}`, text);
  const [earlier, later] = [turn(at + 1, '← Earlier'), turn(at - 1, 'Later →')];
  const view = h('div.elections', { key: {} }, answer(e.say, e.means, e.goesOn ? 'bad' : null),
    h('p.when', h('span', base === 'elections' ? `${moment(e.atMicros / 1000)} UTC` : `after ${figure(e.atMicros / 1e6, 1)} s`), h('span', e.epoch == null ? 'no epoch yet' : `epoch ${e.epoch}`),
      earlier, later, speed),
    drawing,
    h('div.columns',
      h('section', h('h2', 'Elections'), past(list, e, base),
        base === 'elections' && h('p.waited', link('playground', 'Try elections in the playground'))),
      h('section', h('h2', e.leader == null ? 'Participants' : `Why server ${e.leader} won`), why(e),
        h('p.waited', `Waited: ${e.waited}`)),
      h('section', h('h2', 'Events'), story)));
  return Object.assign(view, { position,
    keys: { ...keys, '[': () => earlier?.click(), ']': () => later?.click() } });
}

export default ([id, start]) => {
  let [shown, last] = [null, ''];
  return {
    every: 1000,
    async load() {
      const { elections } = await ask('elections');
      const chosen = id ?? elections[0]?.id;
      return { elections, election: chosen == null ? null : await ask(`elections/${chosen}`) };
    },
    draw({ elections, election }) {
      if (!election) {
        return h('div.state', answer('No elections recorded.',
          'Only Matriarch servers in an ensemble keep an election journal. Standalone and ZooKeeper servers do not.'));
      }
      const text = JSON.stringify([elections.length, election]);
      if (text !== last) { // redraw only on a change, so that playback is not disturbed
        shown = show(election, elections, shown ? shown.position() : start && Number(start));
        last = text;
      }
      return shown;
    },
  };
};
