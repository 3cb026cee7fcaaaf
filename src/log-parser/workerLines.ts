import type { Table } from './table.ts';

/*
 * What workers of Celery, Sidekiq and RQ print by themselves, as a table. Other lines are passed over.
 */

type Found = { readonly [name: string]: string | undefined };

type Program = {
  /** Tells the program from others. */
  readonly sign: RegExp;
  /** The first one that fits a line counts. What happened is a group, or stands beside the pattern. */
  readonly lines: readonly (readonly [RegExp, event?: string])[];
  readonly warning?: string;
};

const CELERY =
  /\[(?<at>\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3}): \w+\/(?<worker>[^\]\s]+)\] Task \S+?\[(?<job>[\w-]+)\] (?<event>[a-z]+)(?: in (?<lasted>[\d.]+)s\b)?/;
/** After a failure Sidekiq goes on with a new thread, so only the process says which worker it was. */
const SIDEKIQ =
  /(?<at>\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)) .*?pid=(?<worker>\d+) .*?jid=(?<job>\w+)(?:.*? elapsed=(?<lasted>[\d.]+))?.*?: (?<event>start|done|fail)$/;
/** RQ doesn't say which worker it was. Docker Compose does, before each line. */
const rq = (said: string) =>
  new RegExp(
    String.raw`^(?:(?<worker>[\w.-]+) +\| )?.*?(?<at>(?:\d{4}-\d\d-\d\d[ T])?\d\d:\d\d:\d\d(?:[.,]\d+)?) .*?${said}`,
  );

const PROGRAMS: readonly Program[] = [
  {
    sign: CELERY,
    lines: [[CELERY]],
    warning:
      'Celery’s “received” means that a worker has fetched the job. It arrived earlier, and really waited longer.',
  },
  { sign: SIDEKIQ, lines: [[SIDEKIQ]] },
  {
    sign: /: Job OK \([\w-]+\)$|[Jj]ob [\w-]+\]?: exception raised while executing /,
    lines: [
      [rq(String.raw`: Job OK \((?<job>[\w-]+)\)$`), 'done'],
      [rq(String.raw`[Jj]ob (?<job>[\w-]+)\]?: exception raised while executing `), 'failed'],
      [rq(String.raw`: .+\((?<job>[\w-]+)\)$`), 'started'],
    ],
  },
];

/** No line of theirs that matters is longer, and a line can be a whole file. */
const LONGEST = 1_000;

function foundIn(line: string, { lines }: Program): Found | undefined {
  for (const [pattern, event] of lines) {
    const found = pattern.exec(line)?.groups;
    if (found) return { event, ...found };
  }
  return undefined;
}

export function tableOfWorker(text: string): Table | undefined {
  const lines = text.split(/\r\n|[\r\n]/).map((line) => (line.length > LONGEST ? '' : line.trimEnd()));
  const beginning = lines.slice(0, 1_000);
  const program = PROGRAMS.find(({ sign }) => beginning.some((line) => sign.test(line)));
  if (program === undefined) return undefined;
  const rows = lines.flatMap((line, index) => {
    const found = foundIn(line, program);
    if (found === undefined) return [];
    const { at, job, event, worker = '', lasted = '' } = found;
    return [{ line: index + 1, cells: [at!, job!, event!, event === 'received' ? '' : worker, lasted] }];
  });
  const warnings = program.warning === undefined ? [] : [program.warning];
  return { headers: ['time', 'job', 'event', 'worker', 'duration (s)'], rows, rowLabel: 'Line', warnings };
}
