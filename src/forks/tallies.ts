import { formatMs } from '../format/duration.ts';
import { formatCount } from '../format/format.ts';
import { countedHarm, type Harm, SEVERITY, type Severity } from '../simulation/scenarios/harm.ts';
import type { PlaygroundAlarm } from '../worlds/shared/picture/playground.ts';
import type { SetupTally } from '../worlds/shared/picture/setup.ts';
import type { PlaygroundRun } from './playgroundRun.ts';
import { readLevel, readPeak, readRaisedMs, readRise, type Samples } from './samples.ts';

/** A number about a stretch of a run. */
export type Tally = {
  /** The id of its metric, if it has one. */
  readonly id: string;
  /** A total's rise, a level at the end, or the time spent in a state. */
  readonly kind: 'total' | 'level' | 'time';
  readonly unit: Harm['unit'];
  readonly severity: Severity;
  /** More of it is better. */
  readonly isWork?: true;
  /** It counts only for a change that is expected to affect it. */
  readonly isOptional?: true;
  readonly resolution?: number | undefined;
  read(samples: Samples): number;
  /** "9 lost jobs". */
  describe(amount: number): string;
};

/** The world's harms, the alarms that measure their own time, the work, and the set-up's own. The worst comes first. */
export function getTallies(run: PlaygroundRun): readonly Tally[] {
  const levelIds = getLevelIds(run);
  const harms = run.playground.harmRules.harms
    .filter((harm) => isTallied(harm, run))
    .map((harm) => toTally(harm, levelIds.includes(harm.id)));
  const states = run.playground.alarms.flatMap((alarm) => toStateTally(alarm) ?? []);
  const optional = (run.playground.tallies ?? []).map(toOptionalTally);
  return [...harms, ...states, getWorkTally(run), ...optional].sort((a, b) => b.severity - a.severity);
}

export const getTallyId = ({ tally, metricId }: PlaygroundAlarm): string => tally?.id ?? metricId!;

/** An alarm's level that is none of the world's harms is some part of the backlog. */
export const toBacklogTally = (id: string): Tally =>
  toTally(
    {
      id,
      unit: 'backlog',
      severity: SEVERITY.delay,
      describe: (count) => (count === 0 ? 'no backlog' : `a backlog of ${formatCount(count)}`),
    },
    true,
  );

function getLevelIds({ world, playground, history: { frontier } }: PlaygroundRun): readonly string[] {
  const values = world.metrics.flatMap((metric) => metric.getValues(frontier.foldState(metric.id), frontier.nowMicros));
  return [
    ...values.filter(({ window }) => window === 'now').map(({ id }) => id),
    ...playground.meters.filter(({ kind }) => kind === 'level').map(({ metricId }) => metricId),
  ];
}

function isTallied(harm: Harm, { playground, scenario }: PlaygroundRun): boolean {
  if (harm.statistic || harm.isResidual || harm.appliesTo?.(scenario) === false) return false;
  // Only an alarm tells that a duration is the time in a state, and not an age or a sum over processes.
  if (harm.unit === 'ms') return playground.alarms.some(({ tally }) => tally?.id === harm.id);
  return harm.unit !== 'backlog' || harm.getFloor?.(scenario.parameters) !== Number.POSITIVE_INFINITY;
}

function toTally(
  { id, unit, severity, describe }: Pick<Harm, 'id' | 'unit' | 'severity' | 'describe'>,
  isLevel: boolean,
): Tally {
  const common = { id, unit, severity, describe };
  if (isLevel) return { ...common, kind: 'level', read: (samples) => readLevel(samples, id) };
  return { ...common, kind: unit === 'ms' ? 'time' : 'total', read: (samples) => readRise(samples, id) };
}

function toStateTally(alarm: PlaygroundAlarm): Tally | undefined {
  if (alarm.tally?.words === undefined) return undefined;
  const { id, words } = alarm.tally;
  return {
    id,
    kind: 'time',
    unit: 'ms',
    severity: SEVERITY.delay,
    read: (samples) => readRaisedMs(samples, alarm),
    describe: (ms) => `${formatMs(ms)} ${words}`,
  };
}

function toOptionalTally({ metricId, id = metricId, kind, unit, severity, resolution, describe }: SetupTally): Tally {
  const read = { total: readRise, level: readLevel, peak: readPeak }[kind];
  return {
    id,
    kind: kind === 'total' ? kind : 'level',
    unit: unit ?? 'count',
    severity: severity ?? SEVERITY.waste,
    isOptional: true,
    resolution,
    read: (samples) => read(samples, metricId),
    describe,
  };
}

function getWorkTally({ playground, scenario }: PlaygroundRun): Tally {
  const { id, noun } = playground.harmRules.work.find(({ appliesTo }) => appliesTo?.(scenario.parameters) ?? true)!;
  return { ...toTally(countedHarm(id, SEVERITY.delay, noun), false), isWork: true };
}
