// The Candidates view: leader elections among client applications.
import { ask } from './api.js';
import { brief, h, item, link, path, picture, table } from './dom.js';
import { leadLine } from './lead.js';
import { shorten } from './text.js';
import { answer, copyable, day, figure, moment, plural, since } from './words.js';

/** Labels a candidate with its data if that is short, printable text, and otherwise with the end of its znode name. */
export const nameOf = ({ data, encoding, name }) =>
  (data && encoding === 'utf-8' && data.length < 60 && !/[\0-\x1f]/.test(data) ? data : shorten(name, 28));

const strip = (reigns, from, now) => picture(9, null, (width) => reigns.map((one, i) => {
  const [start, stop] = [one.fromMillis, i === reigns.length - 1 ? now : one.toMillis].map((time) => ((time - from) / Math.max(1, now - from)) * width);
  return path('leads', `M${Math.max(0, start).toFixed(1)} 4.5H${Math.max(start + 1, stop - 2).toFixed(1)}`);
}));

const began = Date.now();

export default (parts) => {
  const wanted = parts.length ? `/${parts.filter(Boolean).join('/')}` : null;
  return {
    every: 3000,
    async load() {
      const all = await ask('candidates');
      const path_ = wanted ?? all.elections[0]?.path;
      return { ...all, chosen: path_ ? await ask('candidates', { path: path_ }) : null };
    },
    draw({ elections, chosen, complete }) {
      if (!chosen) {
        return h('div.state', answer('No candidates found.', 'To run a service only on the elected leader:'),
          copyable('matriarch elect --servers HOST:2181 --path /elections/billing -- ./billing'));
      }
      const now = Date.now();
      const from = Math.min(began, ...elections.flatMap((one) => one.reigns.slice(0, 1).map((first) => first.fromMillis)));
      const { line, leader, reigns } = chosen;
      const gone = [...new Map(reigns.map((one) => [one.name, one])).values()]
        .filter((one) => !line.some((other) => other.name === one.name)).slice(-5);
      const rows = [...line, ...gone];
      const row = (name) => rows.findIndex((one) => one.name === name);
      const lead = reigns.filter((one) => row(one.name) >= 0).map((one, i, all) => [row(one.name), one.fromMillis,
        i === all.length - 1 && leader ? now : one.toMillis, false]);
      const runs = rows.map((one) => [[Math.max(from, one.sinceMillis ?? one.fromMillis), one.sinceMillis ? now : one.toMillis]]);
      return h('div.candidates',
        answer(elections.length === 1 ? 'One election has a leader.' : `${figure(elections.length)} elections have a leader.`,
          complete ? '' : 'The tree is large: only its top levels were searched.'),
        table('picks', ['Election', 'Leader', 'Candidate for', `Since ${day(from)}`, '#Changes|Leader changes since the console started',
          '#Waiting'], elections.map((one) => [{ 'aria-selected': String(one.path === chosen.path) },
          item(`candidates${one.path}`, false, brief(one.path)), nameOf(one.leader), since(one.leader.sinceMillis),
          strip(one.reigns, from, now), one.reigns.length - 1, one.candidates - 1])),
        h('div.chosen',
          h('div', h('h2', leader ? [brief(nameOf(leader)), ' is the leader of ', brief(chosen.path), '.']
            : [brief(chosen.path), ' has no leader.']),
            leader && h('p', 'Fencing token ', h('b', leader.token), '. Reject requests that carry a lower token.')),
          h('p', `${plural(Math.max(0, line.length - 1), 'candidate')} waiting. `, link(`tree${chosen.path}`, 'Show znodes'))),
        table('servers', ['Candidate', 'State', `Leader history since ${day(from)}`, '#Token', 'Joined', 'Session'],
          rows.map((one, i) => [{ class: i === 0 && leader ? 'is-leader' : '', title: nameOf(one) }, nameOf(one),
            !one.sinceMillis ? 'left' : i === 0 ? 'leader' : `waiting for ${nameOf(line[i - 1])}`,
            i === 0 ? leadLine(runs, lead, from, now, line[1] ? 1 : null) : '', one.token, moment(one.sinceMillis),
            one.sinceMillis && link(`sessions/${one.session}`, h('code', one.session))])));
    },
  };
};
