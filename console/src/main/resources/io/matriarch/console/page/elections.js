// The Server elections view: a timeline of each election that the user can step through.
import { ask } from './api.js';
import { address, cross, h, item, link, path, picture, s, table, textWidth } from './dom.js';
import { warnings } from './icons.js';
import { electionLinkId, electionOfLink } from './text.js';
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
const [TOP, LANE] = [90, 54]; // top margin for phase labels, lane height
const NARROW = 640; // a narrower drawing has no room for the servers' states in its left margin
const HAS_PLAYGROUND = !location.pathname.startsWith('/console/'); // an admin port has none
const BALLOT = 22; // minimum distance between two ballots in a lane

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
  const labels = phases.map(([name, to], i) =>
    [goesOn && i === phases.length - 1 ? 'in progress' : PHASES[name].label, millis(to - (phases[i - 1]?.[1] ?? 0))]);
  return { ...e, goesOn, phases, labels, end: phases.at(-1)[1] * 1.2,
    leads: e.tookMicros == null ? null : e.tookMicros / 1000,
    ids: e.lanes.map((one) => one.server),
    lanes: e.lanes.map((one) => one.states.map((state) => [since(state.fromMicros), DOING[state.doing]])),
    ballots: e.ballots.map((one) => [since(one.atMicros), one.server, one.choice]),
    heard: e.heard.map((one) => ({ ...one, at: since(one.atMicros), cast: since(one.castMicros ?? one.atMicros) })),
    story: e.story.map((one) => [since(one.atMicros), one.server, one.text]) };
}

const sum = (values) => values.reduce((total, value) => total + value, 0);
const letter = (i) => String.fromCharCode(65 + i);

/**
 * Lays out a drawing of the given width. `scale` holds [time, x] pairs: it is linear within a phase but differs between phases.
 * Each phase is at least as wide as its label. If that is impossible, `isLettered` is set, and a legend explains the phases.
 */
function layOut({ phases, labels, ids }, width) {
  const isNarrow = width < NARROW;
  const idWidth = Math.max(24, ...ids.map((id) => textWidth(id, '600 17px') + 8));
  const left = idWidth + (isNarrow ? 0 : 108);
  const [start, stop] = isNarrow ? [left + 14, width - 24] : [left + 44, width - 84];
  const end = phases.at(-1)[1];
  const rooms = sum(phases.map(([name]) => PHASES[name].room));
  const wanted = phases.map(([name, to], i) =>
    (stop - start) * ((0.75 * PHASES[name].room) / rooms + (0.25 * (to - (phases[i - 1]?.[1] ?? 0))) / end));
  const labelWidths = labels.map(([name, took]) => Math.max(textWidth(name, '600 12px'), textWidth(took, '12px')) + 14);
  const isLettered = sum(labelWidths) > (stop - start) * 0.85;
  const least = labelWidths.map((one) => (isLettered ? 22 : one));
  const [missing, spare] = [1, -1].map((sign) => sum(wanted.map((one, i) => Math.max(0, sign * (least[i] - one)))));
  let x = start;
  const points = phases.map(([, to], i) =>
    [to, x += wanted[i] <= least[i] ? least[i] : wanted[i] - (missing * (wanted[i] - least[i])) / spare]);
  return { width, left, idWidth, isNarrow, isLettered, scale: [[-end * 0.08, left], [0, start], ...points, [end * 1.2, width]] };
}

/** Returns [time, x, choice] for the ballots of one voter, moved apart. If not all fit, it keeps the first and the latest. */
function placeBallots(ballots, { scale, left, width }) {
  const most = Math.floor((width - left) / BALLOT) - 1;
  const kept = ballots.length > most ? [ballots[0], ...ballots.slice(1 - most)] : ballots;
  let free = left + BALLOT / 2;
  return kept.map(([time, , choice], i) => {
    const x = Math.min(Math.max(along(scale, time), free), width - (kept.length - i - 0.5) * BALLOT);
    free = x + BALLOT;
    return [time, x, choice];
  });
}

/** Returns the start of a label of `size` pixels between `from` and `to` that touches no ballot, or undefined if there is no room. */
function placeLabel(size, from, to, ballots, isFromRight) {
  const xs = ballots.map(([, x]) => x);
  const starts = isFromRight ? [to, ...xs.map((x) => x - 12).reverse()].map((x) => x - size) : [from, ...xs.map((x) => x + 12)];
  return starts.find((start) => start >= from && start + size <= to && xs.every((x) => x + 11 < start || x - 11 > start + size));
}

/** Draws a lane for each server, votes as arrows between lanes, and the leader as a thick line. */
function drawElection(e, layout) {
  const { scale, left, width, isLettered } = layout;
  const bottom = TOP + e.ids.length * LANE;
  const lane = (id) => TOP + (e.ids.indexOf(id) + 0.5) * LANE;
  const x = (time) => along(scale, time);
  const even = (time) => along([scale[0], scale.at(-1)], time);
  const line = (kind, from, to, y) => path(kind, `M${from} ${y}H${to}`);
  const bounds = [0, ...e.phases.map(([, to]) => to)];
  const led = even(e.leads ?? Infinity);

  const spots = new Map(e.ids.map((id) => [id, placeBallots(e.ballots.filter(([, voter]) => voter === id), layout)]));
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
    const [from, to] = [i ? x(time) : left, all[i + 1] ? x(all[i + 1][0]) : width];
    const ends = i > 0 && does === 'down' && (all[i - 1][1] !== 'untold' || all[i - 2]?.[1] === 'leads');
    const word = ends && e.ids[row] === e.before ? e.how : WORDS[does] ?? does;
    const start = told.has(word) ? undefined
      : placeLabel(textWidth(word, '11px'), from + (ends ? 12 : 1), to - 6, spots.get(e.ids[row]), does === 'looks');
    if (start !== undefined) told.add(word);
    return [line(does, from, Math.max(from, to), y), ends && cross('end', from, y),
      start !== undefined && s('text', { class: 'state', x: start, y: y - 10 }, word)];
  });
  const gap = `${e.leads == null || e.before == null ? 'at least ' : ''}${millis(e.leads ?? bounds.at(-1))} without a leader`;
  const half = textWidth(gap, '600 12px') / 2 + 4;
  return [
    // The top line is drawn to scale. The guides below it show how the phases are stretched.
    line('down', even(0), led, 12), line(e.before == null ? 'untold' : 'leads', left, even(0), 12),
    e.leads != null && line('leads', led, width, 12),
    s('text', { class: 'gap', x: Math.min(Math.max((even(0) + led) / 2, left + half), width - half), y: 16 }, gap),
    bounds.map((time, i) => path('guide', `M${even(time)} 20v4L${scale[i + 1][1]} 44V${bottom}`)),
    e.phases.map(([name], i) => s('text', { class: 'phase', x: scale[i + 1][1] + 7, y: 59 }, s('title', {}, PHASES[name].means),
      isLettered ? letter(i) : [e.labels[i][0], s('tspan', { x: scale[i + 1][1] + 7, dy: 15 }, e.labels[i][1])])),
    e.lanes.map(states),
    e.heard.filter((one) => e.ids.includes(one.from)).map(arrow),
    [...spots].map(([id, own]) => own.map(([, at, choice]) => s('g', { class: choice === e.leader ? 'ballot winner' : 'ballot',
      transform: `translate(${at} ${lane(id)})` }, s('circle', { r: 10 }), s('text', { y: 4 }, choice)))),
  ];
}

/** Returns the view of an election. A simulation never continues, so its ids are stable. */
const viewOf = (base, one) => `${base}/${base === 'elections' ? electionLinkId(one) : one.id}`;

let seconds = 12; // playback duration of a whole election

/** Builds the timeline and its playback controls. `start` is the initial position, or null for the end. */
function board(e, start, base) {
  let [now, width, left, scale, playing] = [start ?? e.end, 0, 0, [], 0];
  const bottom = TOP + e.ids.length * LANE;
  const favourite = e.leader ?? e.ballots.at(-1)?.[2];
  const needed = Math.floor(e.voters / 2) + 1;
  const [veil, head] = [s('rect', { class: 'veil', y: 20, height: bottom - 20 }), path('head', '')];
  const states = e.ids.map((id, row) => s('text', { y: TOP + (row + 0.5) * LANE + 2 }));
  const [tally, needs] = [s('text', { class: 'phase', y: 59 }), s('text', { y: 74 })];
  const slider = h('input', { type: 'range', max: 1000, 'aria-label': 'Time in the election' });
  const button = h('button', { click: () => play() });
  const speed = h('select', { 'aria-label': 'Speed', change: () => { seconds = Number(speed.value); if (playing) play(false); } },
    [[4, 'Fast'], [12, 'Normal speed'], [60, 'Slow']].map(([value, text]) => h('option', { value, selected: value === seconds }, text)));
  const story = h('ol.story', e.story.map(([time, id, text]) => h('li', h('button', { click: () => seek(time) },
    h('span', time < 0 ? `−${millis(-time)}` : time < 1e4 ? figure(time, time < 1e3 ? 1 : 0) : millis(time)), h('b', id), text))));

  /** Shows the election as it was at `time`. Later events are masked, so votes appear in flight. */
  function seek(time) {
    now = Math.min(Math.max(time, 0), e.end);
    if (!width) return;
    const [x, over] = [along(scale, now), now >= e.end];
    veil.setAttribute('x', x);
    veil.setAttribute('width', width - x);
    head.setAttribute('d', over ? '' : `M${along([scale[0], scale.at(-1)], now)} 4V24L${x} 44V${bottom}`);
    slider.value = ((x - left) / (width - left)) * 1000;
    const votes = e.ids.map((id) => e.ballots.findLast(([when, voter]) => voter === id && when <= now)?.[2]);
    states.forEach((label, i) => {
      const does = e.lanes[i].findLast(([when]) => when <= now)?.[1] ?? 'untold';
      label.textContent = does === 'looks' && votes[i] ? `voted for ${votes[i]}`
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
    const [from, started] = [now >= e.end ? left : along(scale, now), performance.now()];
    playing = requestAnimationFrame(function frame(at) {
      if (!slider.isConnected) return;
      const x = from + ((at - started) * (width - left)) / (seconds * 1000);
      seek(along(scale, x, 1, 0));
      if (x < width) playing = requestAnimationFrame(frame);
      else play(true);
    });
  }
  slider.addEventListener('input', () => seek(along(scale, left + (slider.value / 1000) * (width - left), 1, 0)));
  slider.addEventListener('change', () =>
    history.replaceState(null, '', address(`${viewOf(base, e)}/${Math.round(now * 10) / 10}`)));
  play(true);

  const legend = h('p.phases', { hidden: true }, e.labels.map(([name, took], i) => h('span', h('b', letter(i)), ` ${name} ${took}`)));
  const drawing = picture(bottom, `${e.say} The Events section describes this timeline as text.`, (wide) => {
    const layout = layOut(e, wide);
    ({ width, left, scale } = layout);
    legend.hidden = !layout.isLettered;
    states.forEach((label) => label.setAttribute('x', layout.idWidth));
    seek(now);
    return [drawElection(e, layout), veil, head, !layout.isNarrow && [tally, needs, states], e.ids.map((id, row) =>
      s('text', { class: 'server', y: TOP + (row + 0.5) * LANE + 6 }, id))];
  });
  drawing.isAlive = true;
  return { story, speed, board: h('div.board', drawing, legend, h('div.scrub', button, slider)), keys: {
    ArrowLeft: () => seek(e.story.findLast(([time]) => time < now - 0.05)?.[0] ?? 0),
    ArrowRight: () => seek(e.story.find(([time]) => time > now + 0.05)?.[0] ?? e.end), ' ': () => play() },
  position: () => (now >= e.end ? null : now) };
}

const past = (list, chosen, base) => h('ul.past', list.slice(0, 200).map((one) => h('li',
  item(viewOf(base, one), one.id === chosen.id, h('span', base !== 'elections' ? `+${figure(one.atMicros / 1e6, 1)} s` : Date.now() - one.atMicros / 1000 > 864e5
    ? date(one.atMicros / 1000) : clock(one.atMicros / 1000)),
  h('b', `${one.before ?? '–'} → ${(one.epoch != null && one.leader) || '?'}`), h('span', one.how),
  one.epoch == null ? 'in progress' : millis(one.tookMicros && one.tookMicros / 1000)))));

const why = (e) => table('why', ['Server', 'Epoch', 'Last zxid', 'Outcome'],
  e.compared.map((one) => [{}, one.server, one.epoch, one.zxid, one.outcome]));

/** Renders one election in full, either a real one or one from the playground. */
export function show(data, list, start, base = 'elections') {
  const e = prepare(data);
  const { board: drawing, story, speed, keys, position } = board(e, start, base);
  const at = list.findIndex((one) => one.id === e.id);
  const turn = (i, text) => list[i] && link(viewOf(base, list[i]), text);
  const [earlier, later] = [turn(at + 1, '← Earlier'), turn(at - 1, 'Later →')];
  const view = h('div.elections', { key: {} }, answer(e.say, e.means, e.goesOn ? 'bad' : null),
    h('p.when', h('span', base === 'elections' ? `${moment(e.atMicros / 1000)} UTC` : `after ${figure(e.atMicros / 1e6, 1)} s`), h('span', e.epoch == null ? 'no epoch yet' : `epoch ${e.epoch}`),
      earlier, later, speed),
    drawing,
    h('div.columns',
      h('section', h('h2', 'Elections'), past(list, e, base),
        base === 'elections' && HAS_PLAYGROUND && h('p.waited', link('playground', 'Simulate elections in the playground'))),
      h('section', h('h2', e.leader == null || e.goesOn ? 'Participants' : `Why server ${e.leader} won`), why(e),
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
      const { elections, omissions } = await ask('elections');
      const chosen = electionOfLink(elections, id);
      return { elections, omissions, election: chosen == null ? null : await ask(`elections/${chosen}`) };
    },
    draw({ elections, omissions, election }) {
      if (!election) {
        return h('div.state', answer('No server elections recorded.',
          'Only Matriarch servers in an ensemble keep an election journal. Standalone and ZooKeeper servers do not.'), warnings(omissions));
      }
      const text = JSON.stringify([elections.length, election, omissions]);
      if (text !== last) { // redraw only on a change, so that playback is not disturbed
        shown = show(election, elections, shown ? shown.position() : start && Number(start));
        shown.querySelector('.when').after(warnings(omissions));
        last = text;
      }
      return shown;
    },
  };
};
