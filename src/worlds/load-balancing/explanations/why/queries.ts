import { joinSentences } from '#engine/narration/lostContact.ts';
import type { RunHistory } from '#engine/narration/runHistory.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Sentences } from '../../../common/explanations/faultExplanations.ts';
import { describeFaults } from '../../../common/explanations/jobImpediments.ts';
import { getPlatform, type Platform } from '../../model/services.ts';
import type { AnyEntry, Distribution, JobEntry } from '../../model/types.ts';
import { getWorkerLoads, type WorkerLoad } from '../../model/workerLoads.ts';

export type DistributionHistory = RunHistory<Distribution>;

/** A wait that needs an explanation. */
export const LONG_WAIT_MS = 1_000;

export const isAboutJob = (itemId: number) => (entry: JobEntry) => entry.data.itemId === itemId;
export const isUntil = (atMicros: Micros) => (entry: AnyEntry) => entry.atMicros <= atMicros;

export const getRunPlatform = (run: DistributionHistory): Platform => getPlatform(run.recorded.scenario.parameters);

export const getNowMs = (run: DistributionHistory): number =>
  Math.min(microsToMs(run.untilMicros), run.recorded.scenario.untilMs);

/** The id of the last entry up to a time. */
export const getLastId = (run: DistributionHistory, atMicros: Micros): number =>
  run.recorded.entries.findLast(isUntil(atMicros))?.id ?? 0;

export const getLoadsBefore = (entryId: number, run: DistributionHistory): readonly WorkerLoad[] =>
  getWorkerLoads(run, ({ id }) => id < entryId);

/** Whether the run has this learner's rule. */
export const hasRule = ({ recorded }: DistributionHistory, { name }: { readonly name: string }): boolean =>
  recorded.scenario.rule?.name === name;

export const isVideo = ({ data }: JobEntry, run: DistributionHistory): boolean =>
  run.first('itemCreated', isAboutJob(data.itemId))?.data.isVideo === true;

export const formatUnfinished = (count: number): string => `${count || 'no'} unfinished job${count > 1 ? 's' : ''}`;

/** Puts the faults that the steps don't name yet before them. The last two steps stay apart, and the others are joined. */
export function afterFaults(faults: Sentences, sentences: Sentences, run: DistributionHistory): Sentences {
  const all = [describeFaults(faults, run, sentences), ...sentences];
  const steps = [...new Map(all.flatMap((step) => (step ? [[step.text, step] as const] : []))).values()];
  return [joinSentences(...steps.slice(0, -2)), ...steps.slice(-2)];
}
