import type { PlaygroundRun } from '../../../forks/playgroundRun.ts';
import type { Samples } from '../../../forks/samples.ts';
import type { Tally } from '../../../forks/tallies.ts';
import { addsFix, describeTwin, type TwinText } from '../../../forks/twin/describeTwin.ts';
import type { TwinResult } from '../../../forks/twin/twin.ts';
import { sum } from '../../../utils/math.ts';
import type { Playground } from '../../../worlds/shared/picture/playground.ts';
import type { PlaygroundMeter } from '../../../worlds/shared/picture/setup.ts';

/** A twin's result, as the page shows it. */
export type TwinReading = TwinResult & {
  readonly text: TwinText;
  readonly addsFix: boolean;
  readonly hasHelped: boolean;
  /** The tally that the sentence names first. */
  readonly subject: Tally | undefined;
  /** The meter that the sentence names, or else the one that differs most. */
  readonly featuredMeter: PlaygroundMeter | undefined;
  /** The meter that shows how a fix helped. */
  readonly gainMeter: PlaygroundMeter | undefined;
};

export function toTwinReading(result: TwinResult, { world, playground }: PlaygroundRun): TwinReading {
  const { gain, price } = result;
  const isFix = addsFix(result);
  const named = (isFix ? [gain, price] : [price, gain]).flatMap((difference) => difference?.tally ?? []);
  return {
    ...result,
    text: describeTwin(result, world),
    addsFix: isFix,
    hasHelped: isFix && gain !== undefined,
    subject: named[0],
    featuredMeter:
      named.flatMap((tally) => findMeter(playground, tally) ?? [])[0] ?? findMostDifferent(playground, result),
    gainMeter: isFix && gain ? findMeter(playground, gain.tally) : undefined,
  };
}

function findMeter({ meters, alarms }: Playground, { id, unit }: Tally): PlaygroundMeter | undefined {
  const own = meters.find(({ metricId }) => metricId === id);
  if (own !== undefined || unit !== 'backlog') return own;
  // A meter may show only a part of the backlog, such as the jobs that wait.
  const levelAlarms = alarms.filter(({ when, tally }) => when?.kind === 'atLeast' && tally === undefined);
  return meters.find(({ metricId }) => levelAlarms.some((alarm) => alarm.metricId === metricId));
}

/** Compares the areas between the lines, which change more slowly than their ends. */
function findMostDifferent({ meters }: Playground, { samples, twinSamples }: TwinResult): PlaygroundMeter | undefined {
  const areas = meters.map(({ metricId }) => {
    const toLine = (run: Samples) => run.map(({ values }) => values.get(metricId) ?? 0);
    const [own, other] = [toLine(samples), toLine(twinSamples)];
    return sum(own.map((value, index) => Math.abs(value - other[index]!))) / Math.max(1, ...own, ...other);
  });
  const largest = Math.max(...areas);
  return largest > 0 ? meters[areas.indexOf(largest)] : undefined;
}
