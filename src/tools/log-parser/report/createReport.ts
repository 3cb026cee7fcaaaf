import type { LogFinding } from '#engine/simulation/log-evidence/finding.ts';
import { countWhere } from '../collections/lists.ts';
import { median } from '../collections/median.ts';
import { isOmission, mayHideFailure } from '../formats/omission.ts';
import type { ParsedAttempt, ParsedAttempts } from '../formats/parsedAttempt.ts';
import { ZONE_STEP_MS } from '../formats/text/timestamps.ts';
import { findClass } from '../jobs/detectFindings.ts';
import type { ParsedJobs } from '../jobs/jobs.ts';
import { isOverdue } from '../jobs/overdue.ts';
import { createClock, formatClockTime } from '../values/clock.ts';
import { DAY_MS } from '../values/dates.ts';
import { attachErrors, type Occurrence } from './attachErrors.ts';
import { ClassTally } from './classTally.ts';
import { findSuccess, getFate, hasEnded, hasFailed, hasRun, type TrackedJob } from './jobFates.ts';
import { JobIndex } from './jobIndex.ts';
import { type Caveat, countUndone, type LogReport, sumCounts } from './logReport.ts';
import { findOverdueRetries } from './overdueRetries.ts';
import { findSpan, type Span } from './remarks.ts';
import { summarizeErrors } from './summarizeErrors.ts';

/** What a report needs of a log. It holds only the jobs that had trouble, so the other attempts can be freed. */
export type LogFacts = ReturnType<typeof gatherFacts>;

const isPlain = (attempts: readonly ParsedAttempt[]): boolean =>
  attempts.length === 1 && findSuccess(attempts) !== undefined;

/** `latestArrivalMs` is that of the last job to have ended. In a backlog, all jobs that came later are still waiting. */
function listUnended(
  job: TrackedJob,
  longestMs: number,
  endMs: number,
  latestArrivalMs: number,
): readonly Occurrence[] {
  if (job.disposal !== undefined) return [];
  return job.attempts.flatMap((attempt) => {
    const { startedMs, arrivedMs, isDelivered, line } = attempt;
    const isSuperseded = hasRun(attempt) && attempt !== job.attempts.findLast(hasRun);
    const hasOverdueStart = startedMs !== undefined && (isSuperseded || isOverdue(endMs - startedMs, longestMs));
    const isPassedOver = isDelivered && job.attempts.length === 1 && isOverdue(latestArrivalMs - arrivedMs!, longestMs);
    const isUnended = !hasEnded(attempt) && (hasOverdueStart || isPassedOver);
    return isUnended ? [{ message: undefined, line, atMs: startedMs ?? arrivedMs, job, attempt }] : [];
  });
}

function measureWaits({ attempts: jobs }: ParsedJobs): LogReport['waits'] {
  const waitsMs: number[] = [];
  let waitingCount = 0;
  for (const attempts of jobs) {
    const { arrivedMs, startedMs, isTimeAssumed, isDelivered, disposal } = attempts[0]!;
    if (arrivedMs !== undefined && startedMs !== undefined && !isTimeAssumed)
      waitsMs.push(Math.max(0, startedMs - arrivedMs));
    if (!attempts.some(hasRun) && !isDelivered && disposal === undefined) waitingCount++;
  }
  if (waitsMs.length === 0) return null;
  return { typicalMs: Math.round(median(waitsMs)), longestMs: Math.round(findSpan(waitsMs)!.toMs), waitingCount };
}

function listCaveats(
  { attempts, report, errorLines, isPairedByOrder, omissions = [] }: ParsedAttempts,
  tracked: readonly TrackedJob[],
): readonly Caveat[] {
  const hasOutcomes = attempts.some(({ end }) => end !== undefined);
  const undecided = tracked
    .filter(({ fate }) => fate === 'failed')
    .map((job) => job.attempts.at(-1)!)
    .filter(({ isLastAttempt, nextRetry }) => !isLastAttempt && nextRetry === undefined);
  const unlinkedCount = countWhere(undecided, ({ isUnlinked }) => isUnlinked === true);
  // A worker that logs its jobs' arrivals or starts would log their successes too.
  const isBareFailure = (one: ParsedAttempt) => hasFailed(one) && one.line === one.endLine && !one.arrivedMs;
  const hasOnlyFailures = errorLines !== undefined && attempts.length > 1 && attempts.every(isBareFailure);
  const counted = [
    { kind: 'unlinkedRetries', count: unlinkedCount },
    { kind: 'unknownRetries', count: undecided.length - unlinkedCount },
    { kind: 'warnings', count: errorLines?.warningCount ?? 0 },
  ] as const;
  return [
    ...omissions,
    ...(report.unusedFailures ? [{ kind: 'unreadFailures', ...report.unusedFailures } as const] : []),
    ...(attempts.length === 0 ? [{ kind: 'noJobLines' } as const] : []),
    ...(isPairedByOrder ? [{ kind: 'noIds' } as const] : []),
    ...(hasOnlyFailures ? [{ kind: 'onlyFailures' } as const] : []),
    ...(!hasOutcomes && attempts.some(hasEnded) ? [{ kind: 'noOutcomes' } as const] : []),
    ...counted.filter(({ count }) => count > 0),
  ];
}

/** A line that names no job may be in another time zone, so it counts only if it is nearer to the jobs than that. */
function findPeriod(jobs: Span | undefined, lines: Span | undefined): Span | undefined {
  if (jobs === undefined || lines === undefined) return jobs;
  const choose = (jobMs: number, lineMs: number) => (Math.abs(lineMs - jobMs) < ZONE_STEP_MS ? lineMs : jobMs);
  return { fromMs: choose(jobs.fromMs, lines.fromMs), toMs: choose(jobs.toMs, lines.toMs) };
}

/** Reads the whole log, before anything is changed for the replay. */
export function gatherFacts(parsed: ParsedAttempts, jobs: ParsedJobs) {
  const index = new JobIndex(jobs);
  for (const group of jobs.order)
    if (!isPlain(jobs.attempts.get(group)) || jobs.unseenCounts[group]! > 0) index.track(group);
  const { failures, others } = attachErrors(parsed.errorLines, index);

  const tallies = new Map<string | null, ClassTally>();
  const getTally = (name: string | null) => tallies.get(name) ?? tallies.set(name, new ClassTally(name)).get(name)!;
  let latestArrivalMs = Number.NEGATIVE_INFINITY;
  let endMs = Number.NEGATIVE_INFINITY;
  for (const group of jobs.order) {
    const attempts = jobs.attempts.get(group);
    if (attempts.some(hasEnded)) latestArrivalMs = jobs.arrivalsMs[group]!;
    for (const { arrivedMs, startedMs, endedMs } of attempts)
      endMs = Math.max(endMs, endedMs ?? startedMs ?? arrivedMs!);
    if (index.tracked.has(group)) continue;
    const tally = getTally(findClass(attempts) ?? null);
    tally.plainCount++;
    tally.addAttempts(attempts);
  }
  const tracked = [...index.tracked.values()];
  for (const job of tracked) {
    job.fate = getFate(job);
    getTally(job.jobClass).tracked.push(job);
    getTally(job.jobClass).addAttempts(job.attempts);
  }

  const jobTimesMs = jobs.order.length === 0 ? [] : [jobs.arrivalsMs[jobs.order[0]!], endMs];
  const lineTimesMs = parsed.errorLines?.timesMs ?? [];
  const span = findSpan(lineTimesMs.length > 0 ? lineTimesMs : jobTimesMs);
  // An error line may be all that the log has of a job.
  const unstartedMs = failures.flatMap(({ attempt, atMs }) => (attempt!.startedMs === undefined ? atMs : []));
  const loggedMs = parsed.errorLines && [...parsed.errorLines.jobTimesMs, ...unstartedMs];
  const noEnd = [...tallies.values()].flatMap(({ tracked: own, longestMs }) =>
    own.flatMap((job) => listUnended(job, longestMs ?? 0, span!.toMs, latestArrivalMs)),
  );
  const waits = measureWaits(jobs);
  return {
    format: parsed.attempts.length === 0 ? null : parsed.report.format,
    clockFormat: parsed.clockFormat,
    span,
    period: findPeriod(findSpan(loggedMs ?? []), findSpan(parsed.errorLines?.timesMs ?? [])) ?? span,
    /** By the job's index. A job that isn't listed is done. */
    fates: new Map(Array.from(index.tracked, ([group, { fate }]) => [group, fate])),
    tallies,
    occurrences: { failure: failures, line: others, noEnd },
    waits,
    missingSettings: parsed.missingSettings ?? [],
    caveats: [...findOverdueRetries(tracked, endMs, waits?.longestMs ?? 0), ...listCaveats(parsed, tracked)],
  };
}

export function createReport(facts: LogFacts, findings: readonly LogFinding[]): LogReport {
  const { format, span = { fromMs: 0, toMs: 0 }, tallies, waits, missingSettings } = facts;
  const clock = { ...createClock(span.fromMs, facts.clockFormat), zeroMs: 0 };
  // Without dates, only the day's number tells a long log's times apart.
  const countsDays = !clock.hasDate && span.toMs - span.fromMs >= DAY_MS;
  const getDay = (ms: number) => 1 + Math.floor(ms / DAY_MS) - Math.floor(span.fromMs / DAY_MS);
  const formatTime = (ms: number) => (countsDays ? `day\u00a0${getDay(ms)} ` : '') + formatClockTime(clock, ms);
  const formatPeriod = (times: Span | undefined) =>
    times ? { from: formatTime(times.fromMs), to: formatTime(times.toMs) } : null;
  const classes = Array.from(tallies.values(), (tally) => tally.toRow());
  return {
    format,
    period: formatPeriod(facts.period),
    ...sumCounts(classes),
    waits,
    classes: classes.sort((a, b) => countUndone(b) - countUndone(a) || b.jobCount - a.jobCount),
    errors: summarizeErrors(facts.occurrences, { span, tallies, missingSettings, formatPeriod }),
    findings,
    isIncomplete: facts.caveats.filter(isOmission).some(mayHideFailure),
    caveats: facts.caveats,
  };
}
