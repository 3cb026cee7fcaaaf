import { formatMs } from '#common/format/duration.ts';
import { findArrival, findDelays } from '#engine/narration/impediments.ts';
import { joinSentences } from '#engine/narration/lostContact.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { cite, type ExplanationSentence, type RunHistory } from '#engine/narration/runHistory.ts';
import { findRecovery } from '#engine/narration/timelineQueries.ts';
import { isKind } from '#engine/simulation/kernel/trace.ts';
import type { Address, EntryOf, KernelEntry, WorldTypes } from '#engine/simulation/kernel/types.ts';
import { explainDrop, explainSlowdown, formatPercent, NOW, type Sentences } from './faultExplanations.ts';

/*
 * The faults that acted on a job: on the processes that had it, and on the messages that it depended on. A network fault
 * counts only if it dropped or delayed one of those messages, so a one-way link failure is named only in the direction
 * that mattered. Periods are given as entry ids, inclusive.
 */

/** One sentence for each fault. The first entry of its evidence is the start of the fault. */
export type Impediments = readonly ExplanationSentence[];

/** More faults than this would bury the answer. */
const MAX_IMPEDIMENTS = 3;

const findOverlapping = (kind: string, address: Address, run: RunHistory, fromId: number, toId: number) =>
  run.all(
    kind,
    (fault) =>
      fault.address === address && fault.id <= toId && (findRecovery(run.timeline, fault)?.id ?? NOW) >= fromId,
  );

/** Every crash, stop and pause of a process in a period. */
export const findDowntimes = (address: Address, run: RunHistory, fromId: number, toId = fromId): Impediments =>
  ['crashed', 'paused']
    .flatMap((kind) => findOverlapping(kind, address, run, fromId, toId))
    .map((fault) => run.explainFault(fault));

/** Every crash, stop, pause and slowdown of a process in a period. */
export const findProcessImpediments = (
  address: Address,
  run: RunHistory,
  fromId: number,
  toId = fromId,
): Impediments => [
  ...findDowntimes(address, run, fromId, toId),
  ...findOverlapping('slowed', address, run, fromId, toId).flatMap(
    ({ id, data }) => (Number(data.factor) > 1 && explainSlowdown(address, run, id)) || [],
  ),
];

/** What dropped a message or made it late, up to `toId`. */
export function findMessageImpediments(sent: KernelEntry<'messageSent'>, run: RunHistory, toId = NOW): Impediments {
  const arrival = findArrival(sent, run);
  const delays = findDelays(sent, run);
  if (arrival === undefined || arrival.id > toId) return [...delays, ...findDowntimes(sent.data.to, run, toId)];
  if (arrival.kind === 'messageDropped') return [explainDrop(arrival, run) ?? []].flat();
  // A paused process gets its messages when it resumes.
  const resumed = run.last(
    'resumed',
    ({ address, atMicros }) => address === arrival.address && atMicros === arrival.atMicros,
  );
  return resumed === undefined ? delays : [...delays, ...findDowntimes(arrival.address, run, resumed.id - 1)];
}

/** What dropped or delayed the relevant messages that were under way in a period. */
export const findTrafficImpediments = <W extends WorldTypes>(
  isRelevant: (sent: EntryOf<W, 'messageSent'>) => boolean,
  run: RunHistory<W>,
  fromId: number,
  toId = NOW,
): Impediments =>
  (run as RunHistory)
    .all(
      'messageSent',
      (sent) =>
        sent.id <= toId &&
        isRelevant(sent as EntryOf<W, 'messageSent'>) &&
        (findArrival(sent, run)?.id ?? NOW) >= fromId,
    )
    .flatMap((sent) => findMessageImpediments(sent, run, toId));

/** Matches the messages between two processes, in both directions. */
export const isBetween =
  (a: Address, b: Address) =>
  ({ address, data }: KernelEntry<'messageSent'>): boolean =>
    (address === a && data.to === b) || (address === b && data.to === a);

/** The latest time before `toId` at which the script or the user made a pool smaller, unless it has grown since. */
export function findScaleIn(parameter: string, run: RunHistory, toId = NOW): Impediments {
  const change = run.last('parameterChanged', ({ id, data }) => id <= toId && data.name === parameter);
  if (change === undefined || !run.isCommanded(change)) return [];
  if (Number(change.data.value) >= Number(run.setting(parameter, run.drags.getFirst(change).id - 1))) return [];
  return [cite(`The number of ${parameter} was lowered at {${change.atMicros}}.`, change)];
}

/** The latest change of the network's delay, if that is now above the one with which the run began. */
export function findRaisedDelay(run: RunHistory, toId = NOW): Impediments {
  const change = run.findChange('linkMs', toId);
  const [firstMs, nowMs] = [Number(run.recorded.scenario.parameters.linkMs), Number(change?.data.value)];
  if (change === undefined || nowMs <= firstMs) return [];
  return [cite(`The network’s delay has been ${formatMs(nowMs)} since {${change.atMicros}}.`, change)];
}

/** The latest change of the network's loss rate, if messages now get lost. */
export function findRaisedLoss(run: RunHistory, toId = NOW): Impediments {
  const change = run.findChange('messageLossProbability', toId);
  if (change === undefined || change.data.value === 0) return [];
  const rate = formatPercent(Number(change.data.value));
  return [cite(`The network has lost ${rate} of the messages since {${change.atMicros}}.`, change)];
}

/** Adds the length of a fault that is over, so that it doesn't read as if it went on. */
function withLength(sentence: ExplanationSentence, run: RunHistory): ExplanationSentence {
  const [fault] = sentence.evidence;
  if (fault === undefined || !['crashed', 'partitioned', 'linkCut', 'linkSlowed'].includes(fault.kind)) return sentence;
  const end = isKind(fault, 'crashed') && fault.data.stop !== undefined ? undefined : findRecovery(run.timeline, fault);
  if (end === undefined) return sentence;
  return cite(`${sentence.text} That lasted ${formatMs(getEntryMs(end) - getEntryMs(fault))}.`, fault, end);
}

/** One step that names each fault once, in the order in which they began. It omits those that `said` names already. */
export function describeFaults(
  impediments: Sentences,
  run: RunHistory,
  said: Sentences = [],
): ExplanationSentence | undefined {
  const isSaid = ({ text, evidence: [start] }: ExplanationSentence) =>
    said.some(
      (step) =>
        step?.text.includes(text) ||
        (start && step?.evidence.includes(start) && step.text.includes(`{${start.atMicros}}`)),
    );
  const faults = [...new Map(impediments.flatMap((fault) => (fault ? [[fault.text, fault] as const] : []))).values()]
    .filter((fault) => !isSaid(fault))
    .sort((a, b) => (a.evidence[0]?.id ?? 0) - (b.evidence[0]?.id ?? 0));
  return joinSentences(...faults.slice(-MAX_IMPEDIMENTS).map((fault) => withLength(fault, run)));
}

/** The faults that dropped a message or made it late, as one step. */
export const explainUndelivered = (
  sent: KernelEntry<'messageSent'>,
  run: RunHistory,
  toId: number,
): ExplanationSentence | undefined => joinSentences(...findMessageImpediments(sent, run, toId));

/** An answer shows only this many steps. */
const MAX_STEPS = 3;

/** Adds the faults that the steps don't name yet: as a step of their own, or to the last step if there is no room. */
export function withFaults(
  sentences: Sentences,
  impediments: Sentences,
  run: RunHistory,
  maxSteps = MAX_STEPS,
): Sentences {
  const steps = [
    ...new Map(sentences.flatMap((step) => (step?.text ? [[step.text, step] as const] : []))).values(),
  ].slice(0, maxSteps);
  const faults = describeFaults(impediments, run, steps);
  return steps.length < maxSteps ? [...steps, faults] : [...steps.slice(0, -1), joinSentences(steps.at(-1), faults)];
}

/** Like `withFaults`, but the faults come before the steps that they led to. */
export function afterFaults(
  sentences: Sentences,
  impediments: Sentences,
  run: RunHistory,
  maxSteps = MAX_STEPS,
): Sentences {
  const steps = sentences.filter((step) => step !== undefined);
  const faults = describeFaults(impediments, run, steps);
  return steps.length < maxSteps ? [faults, ...steps] : [joinSentences(faults, steps[0]), ...steps.slice(1)];
}
