import { countWhere } from '../collections/lists.ts';
import type { QueueSetting } from '../formats/parsedAttempt.ts';
import { groupBy, groupByTemplate, hideCredentials } from '../values/messageTemplates.ts';
import type { Occurrence } from './attachErrors.ts';
import type { ClassTally } from './classTally.ts';
import { findSuccess, hasRun, type TrackedJob } from './jobFates.ts';
import { findPageId } from './knownErrors.ts';
import { countFates, type Period, type ReportedError } from './logReport.ts';
import { findRemark, findSpan, type Span } from './remarks.ts';

type Group = Pick<ReportedError, 'kind' | 'message'> & {
  readonly items: readonly Occurrence[];
  readonly companions: { readonly message: string; readonly count: number }[];
};

export type Occurrences = { readonly [kind in ReportedError['kind']]: readonly Occurrence[] };

export type LogContext = {
  readonly span: Span;
  readonly tallies: ReadonlyMap<string | null, ClassTally>;
  readonly missingSettings: readonly QueueSetting[];
  formatPeriod(span: Span | undefined): Period | null;
};

/** This keeps the report small. The rarer messages of each kind form one group. */
const MAX_GROUPS = 200;
const OTHER_MESSAGES = '* (other messages)';
/** Only the most frequent failures are searched for companions, because each search takes a pass. */
const MAX_HOSTS = 20;

const byCount = (a: Pick<Group, 'items'>, b: Pick<Group, 'items'>) => b.items.length - a.items.length;

/** Without a text, only the class tells errors apart. */
function toGroups(kind: Group['kind'], occurrences: readonly Occurrence[]): readonly Group[] {
  const { 0: withText = [], 1: without = [] } = Object.fromEntries(
    groupBy(occurrences, ({ message }) => Number(message === undefined)),
  );
  const groups = [
    ...groupByTemplate(
      withText,
      ({ message }) => message!,
      (occurrence) => occurrence.job ?? occurrence,
    ),
    ...Array.from(groupBy(without, ({ job }) => job?.jobClass).values(), (items) => ({ message: null, items })),
  ].sort(byCount);
  const rare = groups.splice(MAX_GROUPS).flatMap(({ items }) => items);
  if (rare.length > 0) groups.push({ message: OTHER_MESSAGES, items: rare });
  return groups.map((group) => ({ ...group, kind, companions: [] }));
}

/** One failure often writes several errors. Lines that only a group's jobs logged join the smallest such group. Returns the others. */
function foldCompanions(failures: readonly Group[], lines: readonly Group[]): readonly Group[] {
  const hosts = failures
    .slice(0, MAX_HOSTS)
    .map((group) => ({ group, jobs: new Set(group.items.map(({ job }) => job)) }))
    .sort((a, b) => a.jobs.size - b.jobs.size);
  return lines.filter(({ message, items }) => {
    const host = hosts.find(
      ({ group, jobs }) => items.length >= group.items.length / 2 && items.every(({ job }) => jobs.has(job)),
    );
    host?.group.companions.push({ message: message!, count: items.length });
    return host === undefined;
  });
}

function findExample({ message, items }: Group): ReportedError['example'] {
  const variants = [...groupBy(items, (item) => hideCredentials(item.message ?? ''))];
  const [text, same] = variants.reduce((a, b) => (b[1].length > a[1].length ? b : a));
  return message === null || text === message ? null : { message: text, count: same.length };
}

const isRetried = ({ job, attempt }: Occurrence): boolean =>
  attempt !== undefined && hasRun(attempt) && job!.attempts.findLast(hasRun) !== attempt;

/** Attempts from before a job first had the error aren't its retries. */
function listRetried(items: readonly Occurrence[]): readonly TrackedJob[] {
  return [...new Set(items.filter(isRetried).map(({ job }) => job!))];
}

function summarize(group: Group, log: LogContext): ReportedError {
  const { kind, message, items, companions } = group;
  const jobs = [...new Set(items.flatMap(({ job }) => job ?? []))];
  const classes = [...groupBy(jobs, ({ jobClass }) => jobClass)]
    .sort((a, b) => b[1].length - a[1].length)
    .map(([name]) => name);
  // Beside named classes, the jobs without one may be of any.
  const tallies = classes
    .filter((name) => name !== null || log.tallies.size === 1)
    .map((name) => log.tallies.get(name)!);
  const remark = findRemark(kind, items, tallies, log.span) ?? null;
  const retried = listRetried(items);
  const isUnstarted = ({ attempts }: TrackedJob) => attempts.every(({ startedMs }) => startedMs === undefined);
  const recoveredCount = countWhere(retried, ({ attempts }) => findSuccess(attempts) !== undefined);
  const example = findExample(group);
  const messages = [example?.message ?? message ?? '', ...companions.map((companion) => companion.message)];
  return {
    kind,
    message,
    count: items.length,
    example,
    companions,
    firstLine: findSpan(items.map(({ line }) => line))?.fromMs ?? null,
    period: log.formatPeriod(findSpan(items.map(({ atMs }) => atMs))),
    classes,
    jobCount: jobs.length,
    fates: countFates(jobs),
    lastFates: countFates(items.filter((item) => item.attempt && !isRetried(item)).map(({ job }) => job!)),
    retriedCount: retried.length,
    recoveredCount,
    unstartedCount: kind === 'failure' ? countWhere(jobs, isUnstarted) : 0,
    remark,
    pageId: findPageId(
      messages,
      { classes, remark, retriedCount: retried.length, recoveredCount },
      log.missingSettings,
    ),
  };
}

/** Groups the errors, and says what became of each group's jobs. Each job must have its fate. */
export function summarizeErrors(occurrences: Occurrences, log: LogContext): readonly ReportedError[] {
  const failures = toGroups('failure', occurrences.failure);
  const logged = occurrences.line.filter(({ isResult }) => !isResult);
  const results = toGroups(
    'line',
    occurrences.line.filter(({ isResult }) => isResult),
  );
  const lines = foldCompanions(failures, toGroups('line', logged));
  return [...failures, ...toGroups('noEnd', occurrences.noEnd), ...results, ...lines]
    .sort(byCount)
    .map((group) => summarize(group, log));
}
