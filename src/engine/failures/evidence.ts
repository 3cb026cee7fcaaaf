import { maxOf } from '#common/utils/math.ts';
import { getEntryMs } from '../narration/runEvents.ts';
import { type RecordedRun, RunHistory } from '../narration/runHistory.ts';
import type { Victims } from '../narration/why.ts';
import { parseAddress } from '../simulation/kernel/addresses.ts';
import type { Address, TraceEntry, WorldTypes } from '../simulation/kernel/types.ts';
import type { ScenarioEntry } from '../simulation/scenarios/types.ts';
import { type Fault, type FaultCommandName, findScriptedFaults } from './faults.ts';
import { median, SECOND_MS } from './formulas.ts';
import type { HarmRules } from './harmRules.ts';

/** The evidence leaves these kinds out. They are most of a trace, and the worlds' facts tell what came of them. */
export const UNRECORDED_KINDS: ReadonlySet<string> = new Set([
  'messageSent',
  'messageDelivered',
  'stateEntered',
  'timerFired',
  'diskSynced',
  'diskSyncHeard',
]);

const ATTEMPT_END_KINDS = ['workFinished', 'workSucceeded', 'workFailed', 'crashed', 'left'];

/** One attempt at a job. */
export type Attempt<W extends WorldTypes = WorldTypes> = {
  readonly jobId: number;
  readonly address: Address;
  readonly fromMs: number;
  /** The end of the run, if it has no `end`. */
  readonly toMs: number;
  /** How long the work took, without pauses. If it was cut short, how long it would have taken. */
  readonly workMs: number;
  readonly end: TraceEntry<W> | undefined;
};

export type FaultFilter = {
  /** An address, or a kind of process. */
  readonly target?: string;
  /** The fault must overlap this period. */
  readonly fromMs?: number;
  readonly toMs?: number;
};

export type EvidenceOptions = {
  readonly triggers?: readonly ScenarioEntry[];
  /** When the harm that is asked about began. */
  readonly onsetMs?: number;
  readonly victims?: Victims | undefined;
};

/** The changes before a time, except those of the load, the capacity, the hardware and the faults. */
export function findSettingChanges(run: RunHistory, beforeMs: number) {
  const names = run.recorded.world.parameters.flatMap(({ name, role }) => (role === undefined ? name : []));
  return run.all('parameterChanged', (change) => getEntryMs(change) < beforeMs && names.includes(change.data.name));
}

/** One finished run, as the detectors of failures read it. */
export class RunEvidence<W extends WorldTypes = WorldTypes, MetricId extends string = string> extends RunHistory<W> {
  /** The first of the `periods`. */
  readonly parameters: W['params'];
  /** The settings at the start, and after each change. See `findPeriods` for those before the harm. */
  readonly periods: readonly W['params'][];
  readonly endMs: number;
  readonly victims: Victims;
  /** The triggers of the harm first, if they are known, led by those that hit the victim. Otherwise in time order. */
  readonly faults: readonly Fault<W>[];
  readonly attempts: readonly Attempt<W>[];
  readonly longestJobMs: number;
  /** The median. */
  readonly usualJobMs: number;

  constructor(
    recorded: RecordedRun<W>,
    rules: HarmRules,
    /** A metric's final value, or 0 if nothing was measured. */
    readonly metric: (id: MetricId) => number,
    { triggers = [], onsetMs = 0, victims = { jobIds: [] } }: EvidenceOptions = {},
  ) {
    super(recorded);
    this.periods = this.findPeriods(onsetMs);
    this.parameters = this.periods[0]!;
    this.endMs = recorded.scenario.untilMs;
    this.victims = victims;
    const getRank = ({ command, addresses }: Fault) => {
      if (!triggers.includes(command)) return 2 * triggers.length;
      return triggers.indexOf(command) + (addresses.some((hit) => hit === victims.address) ? 0 : triggers.length);
    };
    const faults = findScriptedFaults(this, rules.faultCommands) as readonly Fault<W>[];
    this.faults = faults.toSorted((a, b) => getRank(a) - getRank(b));
    this.attempts = this.findAttempts();
    const processingMs = Number(this.parameters.processingMs);
    this.longestJobMs = maxOf(this.attempts.map(({ workMs }) => workMs)) || processingMs;
    this.usualJobMs =
      median(this.attempts.flatMap(({ workMs, end }) => (end?.kind === 'workFailed' ? [] : workMs))) || processingMs;
  }

  /** The incident that the steps explain, or else the first. */
  selectCase<T>(incidents: readonly T[], getVictims: (incident: T) => Partial<Victims>): T | undefined {
    const { jobIds, address } = this.victims;
    const hasJob = (incident: T) => getVictims(incident).jobIds?.some((id) => jobIds.includes(id));
    const hasProcess = (incident: T) => address !== undefined && getVictims(incident).address === address;
    return incidents.find(hasJob) ?? incidents.find(hasProcess) ?? incidents[0];
  }

  violates(invariantId: string): boolean {
    return this.recorded.broken.some(({ id }) => id === invariantId);
  }

  /** The settings at a time. */
  getParametersAt(atMs: number): W['params'] {
    return this.periods[this.all('parameterChanged').findLastIndex((change) => getEntryMs(change) <= atMs) + 1]!;
  }

  findFaults<Kind extends FaultCommandName<W>>(
    kinds: Kind | readonly Kind[],
    { target, fromMs = 0, toMs = this.endMs }: FaultFilter = {},
  ): readonly Fault<W, Kind>[] {
    const isTarget = (address: Address) => [undefined, address, parseAddress(address).kind].includes(target);
    const verbs: readonly string[] = typeof kinds === 'string' ? [kinds] : kinds;
    return this.faults.filter(
      (fault): fault is Fault<W, Kind> =>
        verbs.includes(fault.command.do) &&
        fault.fromMs <= toMs &&
        fault.toMs >= fromMs &&
        fault.addresses.some(isTarget),
    );
  }

  findFault<Kind extends FaultCommandName<W>>(
    kinds: Kind | readonly Kind[],
    filter?: FaultFilter,
  ): Fault<W, Kind> | undefined {
    return this.findFaults(kinds, filter)[0];
  }

  /** How many workers the peak arrival rate keeps busy (Little's law). It is never more than the number of jobs. */
  getLoad(getJobMs: (parameters: W['params']) => number): number {
    const loads = this.periods.map((period) => (Number(period.arrivalRatePerSecond) * getJobMs(period)) / SECOND_MS);
    return Math.min(maxOf(loads), (this as RunHistory).all('itemCreated').length);
  }

  /**
   * A detector reads the settings at the start, or at the first incident that it finds. A setting that was replaced before
   * the harm began is not to blame, so until then each has its value of that moment. Load, capacity and faults keep
   * their history, because their effects last.
   */
  private findPeriods(onsetMs: number): readonly W['params'][] {
    const { scenario } = this.recorded;
    const changes = this.all('parameterChanged');
    const earlier: readonly TraceEntry[] = findSettingChanges(this, onsetMs);
    const periods = [
      { ...scenario.parameters, ...Object.fromEntries(earlier.map(({ data }) => [data.name, data.value])) },
    ];
    for (const change of changes)
      periods.push({ ...periods.at(-1), ...(!earlier.includes(change) && { [change.data.name]: change.data.value }) });
    return periods;
  }

  /** All worlds give these entries the same kinds and fields. */
  private findAttempts(): readonly Attempt<W>[] {
    const sizes = new Map((this as RunHistory).all('itemCreated').map(({ data }) => [data.itemId, data.size]));
    const attempts: Attempt<W>[] = [];
    const openIndexes = new Map<Address, number>();
    for (const entry of this.recorded.entries) {
      const { kind, address, data }: TraceEntry = entry;
      const atMs = getEntryMs(entry);
      const index = openIndexes.get(address);
      if (kind === 'workStarted') {
        const jobId = Number(data.itemId ?? data.jobId);
        const workMs = Number(this.getParametersAt(atMs).processingMs) * Number(data.size ?? sizes.get(jobId) ?? 1);
        openIndexes.set(address, attempts.length);
        attempts.push({ jobId, address, fromMs: atMs, toMs: this.endMs, workMs, end: undefined });
      } else if (index !== undefined && ATTEMPT_END_KINDS.includes(kind)) {
        attempts[index] = this.endAttempt(attempts[index]!, entry);
        openIndexes.delete(address);
      }
    }
    return attempts;
  }

  private endAttempt(attempt: Attempt<W>, end: TraceEntry<W>): Attempt<W> {
    const { address, fromMs, workMs } = attempt;
    const toMs = getEntryMs(end);
    const isMeasured =
      end.kind !== 'crashed' && end.kind !== 'left' && !this.findFault('pause', { target: address, fromMs, toMs });
    const measuredMs = end.kind === 'workFailed' ? Math.max(workMs, toMs - fromMs) : toMs - fromMs;
    return { ...attempt, toMs, end, workMs: isMeasured ? measuredMs : workMs };
  }
}
