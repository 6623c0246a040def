// Dialogs that send an operator's request to the leader of an election or a job.
import { ask } from './api.js';
import { change, inform, question } from './dialog.js';
import { h } from './dom.js';
import { notice } from './icons.js';
import { outcomeTitle, sentence, shorten } from './text.js';
import { capital } from './words.js';

const RESTS = [[1000, '1 second'], [300000, '5 minutes'], [1800000, '30 minutes'], [7200000, '2 hours'], [86400000, '1 day']];
const select = (options) => h('select', options.map(([value, text]) => h('option', { value }, text)));

async function send(action, parameters, done) {
  await new Promise((closed) => { setTimeout(closed); }); // the confirmation closes after its handler
  inform('Waiting for the leader…', h('p', 'This can take 30 seconds. Closing this dialog does not cancel the request.'));
  try {
    const { generalOutcome, message, warnings } = await ask(`leader/${action}`, parameters, { method: 'POST' });
    inform(outcomeTitle(generalOutcome), [h('p', message), warnings.map((text) => notice('warn', text))]);
  } catch (refusal) {
    inform(outcomeTitle(refusal.outcome), h('p', sentence(refusal.message)));
  }
  done();
}

function stepDown({ path, leader, line, job }, nameOf, done) {
  const to = select([['', 'The next candidate'], ...line.slice(1).map((one) => [one.name, nameOf(one)])]);
  const rest = select(RESTS);
  question(`Move the leadership of ${shorten(job?.path ?? path, 120)}?`, [
    h('p', `The leader, ${nameOf(leader)}, first ${job ? 'finishes any run in progress' : 'stops its work, as in a normal shutdown'}.`),
    h('label.choice', 'Hand over to', to), h('label.choice', 'Rejoin after', rest)],
  'Ask to step down', () => send('step-down', { path, leader: leader.name, to: to.value, forMillis: rest.value }, done));
}

/** Returns the buttons that apply to an election. A read-only console has none. */
export function requests(election, nameOf, done) {
  const { job, leader, obstacle, next } = election;
  const ofJob = (text, action, effect) => change(text, () => question(`${capital(action)} ${shorten(job.path, 120)}?`, h('p', effect),
    `${capital(action)} the job`, () => send(action, { path: job.path }, done)));
  return [
    next && !obstacle && change('Step down', () => stepDown(election, nameOf, done)),
    job && leader && !obstacle && ofJob('Run now', 'run', 'The job runs once, after any run in progress.'),
    job && (job.pausedSinceMillis ? ofJob('Resume', 'resume', 'The job continues at its next scheduled time.')
      : !obstacle && ofJob('Pause', 'pause', 'All instances skip the scheduled times until you resume. A run in progress continues.'))];
}
