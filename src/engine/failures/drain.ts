import { formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { maxOf } from '#common/utils/math.ts';
import { formatList } from '#common/utils/text.ts';
import { getEntryMs } from '../narration/runEvents.ts';
import { timeLink } from '../narration/wording.ts';
import type { WorldTypes } from '../simulation/kernel/types.ts';
import type { RunEvidence } from './evidence.ts';

/* How long a burst takes to work off, while the number of workers and the job time may change. */

/** How many work side by side, and how long a job keeps one of them busy. */
type Pace = { readonly workers: number; readonly jobMs: number };

type Phase = Pace & { readonly fromMs: number };

export type Drain = {
  /** Infinite if work is left when the last worker is taken away. */
  readonly durationMs: number;
  /** Only those that began before the work was done. */
  readonly phases: readonly [Phase, ...Phase[]];
  readonly mostWorkers: number;
};

/** More changes than this are given as a range. */
const MAX_LISTED_CHANGES = 3;

export function estimateDrain<W extends WorldTypes>(
  run: RunEvidence<W, never>,
  burst: { readonly fromMs: number; readonly jobCount: number },
  getPace: (parameters: W['params']) => Pace,
): Drain {
  const toPhase = (fromMs: number): Phase => ({ ...getPace(run.getParametersAt(fromMs)), fromMs });
  const changesMs = run.all('parameterChanged').map(getEntryMs);
  const phases: [Phase, ...Phase[]] = [toPhase(burst.fromMs)];
  let jobsLeft = burst.jobCount;
  for (const changeMs of changesMs.filter((atMs) => atMs > burst.fromMs)) {
    const { workers, jobMs, fromMs } = phases.at(-1)!;
    const jobsDone = (workers * (changeMs - fromMs)) / jobMs;
    if (jobsDone >= jobsLeft) break;
    jobsLeft -= jobsDone;
    phases.push(toPhase(changeMs));
  }
  const last = phases.at(-1)!;
  const endMs = last.fromMs + (jobsLeft * last.jobMs) / last.workers;
  return { durationMs: endMs - burst.fromMs, phases, mostWorkers: maxOf(phases.map(({ workers }) => workers)) };
}

/** "went from 1 to 6 at 12 s". Undefined if the value reads the same throughout. */
function describeChanges({ phases }: Drain, key: keyof Pace, format: (value: number) => string): string | undefined {
  const changes = phases.filter((phase, index) => index > 0 && format(phase[key]) !== format(phases[index - 1]![key]));
  if (changes.length === 0) return undefined;
  const values = phases.map((phase) => phase[key]);
  if (changes.length > MAX_LISTED_CHANGES)
    return `varied between ${format(Math.min(...values))} and ${format(maxOf(values))}`;
  const steps = changes.map((phase) => `to ${format(phase[key])} ${timeLink({ atMicros: phase.fromMs * 1_000 })}`);
  return `went from ${format(phases[0][key])} ${formatList(steps)}`;
}

/** Says how long the jobs take, and with how many workers. The nouns are in the singular. */
export function describeDrain(drain: Drain, nouns: { readonly job: string; readonly worker: string }): string {
  const workerChanges = describeChanges(drain, 'workers', String);
  const timeChanges = describeChanges(drain, 'jobMs', formatMs);
  const take = `the ${nouns.job}s take about ${formatMs(drain.durationMs)}`;
  const sentences = [
    timeChanges && `The time for one ${nouns.job} ${timeChanges}.`,
    workerChanges === undefined
      ? `With ${formatCounted(drain.mostWorkers, nouns.worker)}, ${take}.`
      : `The number of ${nouns.worker}s ${workerChanges}, so ${take}.`,
  ];
  return sentences.filter(Boolean).join(' ');
}
