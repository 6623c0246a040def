// The Service leaders view: leader elections among client applications.
import { ask } from './api.js';
import { address, brief, h, item, link, picture, table } from './dom.js';
import { icon, notice } from './icons.js';
import { leadLine, legend, periodLine, withUnknown } from './lead.js';
import { requests } from './requests.js';
import { jobLabel, shorten } from './text.js';
import { answer, capital, connectionOptions, copyable, day, figure, millis, moment, plural, since } from './words.js';

/** Labels a candidate with its process, and its data if that is short, printable text. The last resort is the name of its znode. */
function nameOf({ data, encoding, name, host, pid, service, label }) {
  const text = data && encoding === 'utf-8' && data.length < 60 && !/[\0-\x1f]/.test(data) && data;
  const process = host ? `${service ?? `process ${pid}`} on ${host}` : label !== name && label;
  return text && process && text !== process ? `${text} (${process})` : text || process || shorten(name, 28);
}

const pathOf = (election) => election.job?.path ?? election.path;

/** Any other outcome of a run, such as failed, timed out or abandoned, is a failure. */
const RUN_STATES = { done: 'ok', running: 'info', unknown: 'warn' };
const runState = (run) => RUN_STATES[run.outcome] ?? 'bad';

const jobRuns = ({ runs, problem }) => (problem ? notice('warn', problem) : runs.length === 0 ? h('p.job-runs', 'No runs yet.')
  : table('job-runs', ['Run started', 'Scheduled for', 'Outcome', 'Instance', '#Took', '#Exit code'], runs.slice(-10).reverse().map((run) =>
    [{ class: runState(run) === 'bad' && 'failed' }, moment(Date.parse(run.started)),
      run.manual ? 'manual' : moment(Date.parse(run.scheduled)),
      [icon(runState(run)), run.outcome], brief(run.instance), millis(run.tookMillis), run.exitCode])));

function nextRun({ nextRunMillis, pausedSinceMillis }, leader) {
  const time = new Date(nextRunMillis ?? NaN).toJSON()?.replace('T', ' ').slice(0, -5);
  return pausedSinceMillis ? 'none while the job is paused' : !leader ? 'none until an instance starts'
    : !time ? 'unknown' : `${time} UTC${nextRunMillis < Date.now() ? ' (due)' : ''}`;
}

/** Shows a job's schedule and next run, and warns if its last run has failed. */
function jobState(job, leader) {
  const last = job.runs.findLast((run) => run.outcome !== 'running');
  return [h('p.schedule', 'Schedule: ', job.schedule ? h('code', job.schedule) : 'not recorded', `. Next run: ${nextRun(job, leader)}.`),
    last && runState(last) === 'bad' && notice('bad', `The last run ${last.outcome === 'abandoned' ? 'was ' : ''}${last.outcome}${
      last.exitCode == null ? '' : ` with exit code ${last.exitCode}`}. It started on ${moment(Date.parse(last.started))} UTC.`)];
}

/** Warns that the list may be incomplete, and lets the user open any path. */
const incomplete = () => [notice('warn', 'The tree is too large to search completely, so elections and jobs may be missing.'),
  h('input.filter', { 'aria-label': 'Path of an election or job', placeholder: 'Open the election or job at a path',
    keydown: ({ key, target }) => {
      if (key === 'Enter' && target.value.startsWith('/')) location.hash = address(`candidates${target.value}`);
    } })];

const term = (one) => ({ state: 'leading', from: one.fromMillis, to: one.toMillis });

const strip = (reigns, from, now) => picture(9, null, (width) => withUnknown(reigns.map(term), from, now)
  .map((one) => periodLine(one, (time) => ((time - from) / Math.max(1, now - from)) * width, 4.5)));

/** Returns a candidate's periods. The console polls, so it does not know who led between two terms, or when a candidate left. */
function lane(candidate, reigns, from, now) {
  const isOwn = (one) => one.name === candidate.name;
  const joined = Math.max(from, candidate.sinceMillis ?? from);
  return withUnknown(reigns.filter((one) => isOwn(one) || (candidate.sinceMillis && one.toMillis > joined))
    .map((one) => (isOwn(one) ? term(one) : { state: 'running', from: Math.max(joined, one.fromMillis), to: one.toMillis })), joined, now);
}

export default (parts) => {
  const wanted = parts.length ? `/${parts.filter(Boolean).join('/')}` : null;
  return {
    every: 3000,
    async load() {
      const all = await ask('candidates');
      const path_ = wanted ?? all.elections[0]?.path ?? all.jobsWithoutInstances[0];
      return path_ ? { ...all, chosen: await ask('candidates', { path: path_ }) } : { ...all, overview: await ask('overview') };
    },
    draw({ elections: found, chosen, complete, unreadable, jobsWithoutInstances, overview }, redraw, reload) {
      const hidden = [!complete && incomplete(),
        unreadable > 0 && notice('locked', `${plural(unreadable, 'path')} could not be read, and may hold more elections.`)];
      if (!chosen) {
        return h('div.state', answer(`No service elections found${complete ? '' : ' in the part of the tree that was searched'}.`,
          'To run a service only on the elected leader:'),
          copyable(`matriarch elect ${connectionOptions(overview)} --path /elections/billing -- ./billing`), hidden);
      }
      const elections = chosen.leader && !complete && !found.some((one) => one.path === chosen.path) ? [...found, chosen] : found;
      const count = elections.length === 1 ? 'one service has' : `${figure(elections.length)} services have`;
      // A current term ends at the console's latest read. The browser's clock may differ from the console's.
      const terms = [...elections, chosen].flatMap((one) => one.reigns);
      const now = Math.max(...terms.map((one) => one.toMillis), chosen.leader && terms.length ? 0 : Date.now());
      const from = Math.min(now, ...terms.map((one) => one.fromMillis));
      const { line, leader, reigns, job, next, obstacle, leaderSinceMillis, stuckSinceMillis } = chosen;
      const gone = [...new Map(reigns.map((one) => [one.name, one])).values()]
        .filter((one) => !line.some((other) => other.name === one.name)).slice(-5);
      const rows = [...line, ...gone];
      const row = (name) => rows.findIndex((one) => one.name === name);
      const lanes = rows.map((one) => lane(one, reigns, from, now));
      return h('div.candidates',
        answer(`${complete && !unreadable ? capital(count) : `At least ${count}`} a leader.`, ''),
        hidden,
        table('picks', ['Election', 'Leader', 'Leader for|Unknown for other libraries', `Since ${day(from)}`,
          '#Changes|Leader changes since the console started',
          '#Waiting'], elections.map((one) => [{ 'aria-selected': String(one.path === chosen.path) },
          [item(`candidates${one.path}`, false, brief(pathOf(one))), one.job && ` (${jobLabel(one.job)})`],
          [nameOf(one.leader), one.stuckSinceMillis && ' (stuck)'], one.leaderSinceMillis && since(one.leaderSinceMillis),
          strip(one.reigns, from, now), one.reigns.length - 1, one.candidates - 1])),
        jobsWithoutInstances.map((one) => notice('info', ['The job ', link(`candidates${one}`, brief(one)), ' has no instances.'])),
        h('div.chosen',
          h('div', h('h2', leader ? ['The leader of ', brief(pathOf(chosen)), ' is ', brief(nameOf(leader)), '.']
            : [brief(pathOf(chosen)), ' has no leader.']),
            leaderSinceMillis && h('p', `Since ${moment(leaderSinceMillis)} UTC.`),
            leader && h('p', 'Fencing token ', h('b', leader.token), '. Reject requests that carry a lower token.')),
          h('div', h('p', `${plural(Math.max(0, chosen.candidates - 1), 'candidate')} waiting. `,
            next && ['Next: ', brief(nameOf(rows[row(next)] ?? { name: next })), '. '], link(`tree${pathOf(chosen)}`, 'Show znodes')),
          obstacle && !stuckSinceMillis && h('p', obstacle), h('div.tools', requests(chosen, nameOf, reload)))),
        job && jobState(job, leader),
        stuckSinceMillis && notice('warn', `Stuck since ${moment(stuckSinceMillis)} UTC. ${obstacle}`),
        job?.pausedSinceMillis && notice('warn', `Paused since ${moment(job.pausedSinceMillis)} UTC. ${
          obstacle && !stuckSinceMillis ? 'The leader ignores the pause.' : 'Scheduled times are skipped.'}`),
        table('servers', ['Candidate', 'State', `Leader history since ${day(from)}`, '#Token', 'Joined', 'Session'],
          rows.map((one, i) => [{ class: i === 0 && leader ? 'is-leader' : '', title: nameOf(one) }, nameOf(one),
            [!one.sinceMillis ? 'left' : i === 0 ? (stuckSinceMillis ? 'stuck' : 'leader') : one.name === next ? 'next' : 'waiting',
              one.priority > 0 && `, priority ${one.priority}`],
            i === 0 ? leadLine(lanes, from, now, row(next)) : '', one.token, moment(one.sinceMillis),
            one.sinceMillis && link(`sessions/${one.session}`, h('code', one.session))])),
        legend({ leading: 'leader', running: 'waiting', unknown: 'unknown' }),
        job && jobRuns(job));
    },
  };
};
