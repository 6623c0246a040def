// The leader timeline: one thick line that moves between the servers' lanes.
import { cross, path, picture, s } from './dom.js';

export const ROW = 48;

/**
 * Draws one lane for each server or candidate: thick while it is the leader, thin while it is only running.
 * runs: the [from, to] periods in which each lane was running. next: the lane of the next leader.
 * lead: for each term [lane, from, to, whether it ended in a failure, link to its election, title of that link].
 */
export function leadLine(runs, lead, from, to, next) {
  return picture(runs.length * ROW, null, (width) => {
    const end = width - 36;
    const x = (time) => +Math.min(end, Math.max(0, ((time - from) / Math.max(1, to - from)) * end)).toFixed(1);
    const y = (row) => (row + 0.5) * ROW;
    const [last, , until] = lead.at(-1) ?? [0, to, to];
    return [
      runs.map((one, row) => one.map(([start, stop]) => path('follows', `M${x(start)} ${y(row)}H${x(stop)}`))),
      lead.map(([row, start, stop, , href, title], i) => {
        const step = i > 0 && `M${x(start)} ${y(lead[i - 1][0])}V${y(row)}`;
        return [path('leads', `M${x(start)} ${y(row)}H${Math.max(x(stop), x(start) + 2)}`),
          step && s('a', { href, tabindex: -1 }, s('title', {}, title), path('step', step), path('hit', step))];
      }),
      lead.map(([row, , stop, broke]) => broke && cross('end', x(stop), y(row))),
      until < to && cross('lost', x(until), y(last)),
      next != null && next >= 0 && path('next', `M${end + 6} ${y(last)}h9V${y(next)}h8`),
      next != null && next >= 0 && path('step', `M${end + 23} ${y(next) - 4}l5 4l-5 4`),
    ];
  });
}
