import { show } from '../scenarios/sentences.ts';
import { formatCounted } from '../words/format.ts';
import type { Cells } from './cells.ts';
import type { Happening } from './eventWords.ts';
import type { FoundAttempt } from './foundAttempt.ts';
import { LoggedJob } from './loggedJob.ts';
import type { Columns } from './meanings.ts';
import { withoutRepeats } from './repeats.ts';
import type { Row, Table } from './table.ts';
import { Unreadable } from './unreadable.ts';

type Event = { readonly row: Row; readonly atMs: number; readonly job: string; readonly happening: Happening };

const ENDS: readonly Happening[] = ['done', 'failed'];

/** A log in which each row is a moment. Some programs give the newest one first. */
function eventsOf(table: Table, cells: Cells, odd: string[]): readonly Event[] {
  const events: Event[] = [];
  const unknown: Row[] = [];
  for (const row of table.rows) {
    const atMs = cells.moment('at', row);
    const job = cells.text('job', row);
    const happening = cells.happening(row);
    if (atMs === undefined || job === '' || happening === 'nothing') continue;
    if (happening === undefined) unknown.push(row);
    else events.push({ row, atMs, job, happening });
  }
  const [strange] = unknown;
  const word = strange && cells.text('event', strange);
  // Where all words are known, nothing has ended: that is the log of a queue that hangs.
  if (events.length === 0 || (unknown.length > 0 && !events.some(({ happening }) => ENDS.includes(happening))))
    throw new Unreadable(
      'columns',
      `${cells.name('event')} never says that a job ended: expected words such as done, completed or failed.`,
      word === undefined ? undefined : { about: 'word', word, answers: ['arrived', 'started', 'done', 'failed'] },
    );
  if (unknown.length > 0)
    odd.push(
      `We don’t know what ${show(word)} means, and leave out ${formatCounted(unknown.length, 'row')} with such words.`,
    );
  const once = withoutRepeats(
    events,
    {
      factsOf: ({ row, atMs, job, happening }) => [atMs, job, happening, cells.text('worker', row)],
      momentOf: ({ atMs }) => atMs,
    },
    odd,
  );
  const isNewestFirst = once[0]!.atMs > once.at(-1)!.atMs;
  return (isNewestFirst ? once.toReversed() : once).toSorted((a, b) => a.atMs - b.atMs);
}

/** A row for each moment of a job: it arrives, a worker starts it, it ends. */
export function attemptsOfEvents(table: Table, columns: Columns, cells: Cells, odd: string[]): readonly FoundAttempt[] {
  const events = eventsOf(table, cells, odd);
  const hasLasted = columns.lasted !== undefined;
  const startWord = hasLasted || events.some(({ happening }) => happening === 'started') ? 'started' : 'received';
  const jobs = new Map<string, LoggedJob>();
  const attempts: FoundAttempt[] = [];
  for (const { row, atMs, job, happening } of events) {
    const worker = cells.text('worker', row) || undefined;
    const end = happening === 'done' || happening === 'failed' ? happening : undefined;
    const isArrival = end === undefined && happening !== startWord && happening !== 'delayed';
    let logged = jobs.get(job);
    // After the end of a job its id may come back for a new one.
    if (logged === undefined || (isArrival && logged.isDone)) {
      logged?.leave();
      logged = new LoggedJob(job, attempts);
      jobs.set(job, logged);
    }
    const arrivedMs = isArrival ? atMs : cells.moment('arrived', row);
    if (happening === 'delayed' || (isArrival && logged.hasArrived)) logged.comeBack(atMs);
    if (arrivedMs !== undefined) logged.arrive(arrivedMs);
    if (happening === startWord) logged.start({ atMs, worker });
    else if (end !== undefined) logged.end(atMs, worker, end, () => (hasLasted ? cells.lastedMs(row) : undefined));
    logged.see(atMs);
  }
  for (const logged of jobs.values()) logged.leave();
  return attempts;
}
