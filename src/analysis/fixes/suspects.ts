import type { FaultCommand, OutcomeRules } from '../../narration/outcomeRules.ts';
import { findSignal } from '../../narration/plannedStops.ts';
import type { RunHistory } from '../../narration/runHistory.ts';
import type { Removal } from '../../narration/why.ts';
import { formatProcesses } from '../../narration/wording.ts';
import { isKernelCommand } from '../../simulation/kernel/kernelCommand.ts';
import { msToMicros } from '../../simulation/kernel/time.ts';
import { isKind } from '../../simulation/kernel/trace.ts';
import type { Command, Json, Micros, TraceEntry } from '../../simulation/kernel/types.ts';
import { formatParameterValue, formatPhrase } from '../../simulation/scenarios/formatParameter.ts';
import { sortedJson } from '../../simulation/scenarios/json.ts';
import type { ParameterDescription, Scenario } from '../../simulation/scenarios/types.ts';
import { NO_CLOCK_SKEW } from '../randomFaults.ts';

/** A fault or a scripted change that a trial can leave out. */
export type Suspect = {
  /** For a script entry, a noun phrase without the time: "the crash of server 1". For a parameter, its `phrase`. */
  readonly name: string;
  readonly fromMicros: Micros;
  /** Undefined while it lasts. */
  readonly toMicros: Micros | undefined;
  /** The trace entries that record it, starting with its first effect. */
  readonly entries: readonly TraceEntry[];
  readonly removal: Removal;
  readonly isSetup?: true | undefined;
  /** The parameter that a script entry changes. */
  readonly parameter?: ParameterDescription;
};

const KERNEL_FAULTS: OutcomeRules['faultCommands'] = {
  crash: { describe: (target) => `the crash of ${target}`, end: 'restarted' },
  terminate: { describe: (target) => `the planned stop of ${target}`, end: 'restarted' },
  deploy: { describe: () => 'the deploy', end: 'deployFinished' },
  pause: { describe: (target) => `the pause of ${target}`, end: 'resumed' },
  wipeDisk: { describe: (target) => `the wiped disk of ${target}`, end: 'permanent' },
  skew: { describe: (target) => `the wrong clock of ${target}`, end: 'skewed' },
  slow: { describe: (target) => `the slowdown of ${target}`, end: 'slowed' },
  partition: { describe: (target) => `the network partition that cut off ${target}`, end: 'healed' },
  cut: {
    describe: (target) => `the ${target.startsWith('from') ? 'one-way ' : ''}link failure ${target}`,
    end: 'linkMended',
  },
  slowLink: { describe: (target) => `the slow link ${target}`, end: 'linkMended' },
  drop: { describe: () => 'the dropped message', end: 'instant' },
  delay: { describe: () => 'the delayed message', end: 'instant' },
};

/** Whether a script entry may cause trouble. Recoveries and requests don't. */
export function isFaultOrChange(entry: Command, rules: OutcomeRules): boolean {
  if (!isKernelCommand(entry)) return entry.do in rules.faultCommands || entry.do in KERNEL_FAULTS;
  // These two verbs also end the faults that they begin.
  if (entry.do === 'skew')
    return (entry.offsetMs ?? 0) !== 0 || (entry.ratePpm ?? NO_CLOCK_SKEW.ratePpm) !== NO_CLOCK_SKEW.ratePpm;
  if (entry.do === 'slow') return entry.factor > 1;
  return entry.do === 'set' || entry.do in KERNEL_FAULTS;
}

/** The faults that took effect in a run, latest first, then its fault parameters that are on. */
export function findSuspects(scenario: Scenario, run: RunHistory, rules: OutcomeRules): readonly Suspect[] {
  const commands = run.all('commandGiven');
  const fromScript = scenario.script.flatMap((entry) => {
    if (!isFaultOrChange(entry, rules)) return [];
    const { atMs, ...command } = entry;
    const given = commands.find(
      ({ atMicros, data }) => atMicros === msToMicros(atMs) && sortedJson(data.command) === sortedJson(command),
    );
    const effects = given === undefined ? [] : run.getDirectEffects(given);
    const [effect] = effects;
    if (given === undefined || effect === undefined || effects.some(({ kind }) => kind === 'commandMissed')) return [];
    const fault = rules.faultCommands[entry.do] ?? KERNEL_FAULTS[entry.do];
    const suspect = fault === undefined ? describeChange(effect, run) : describeFault(fault, effect, run);
    if (suspect === undefined) return [];
    const direct = [...effects, given, ...effects.flatMap((other) => run.getDirectEffects(other))];
    const stops = run.all('crashed', (down) => direct.some((other) => other === findSignal(down, run)));
    const entries = [...direct, ...stops];
    return [{ ...suspect, fromMicros: given.atMicros, entries, removal: { entry } } as const];
  });
  return [...fromScript.toReversed(), ...findFaultParameters(scenario, run)];
}

type Description = Pick<Suspect, 'name' | 'toMicros' | 'isSetup' | 'parameter'>;

function describeFault({ describe, end, isSetup }: FaultCommand, effect: TraceEntry, run: RunHistory): Description {
  const name = describe(formatTarget(effect, run));
  if (end === 'permanent' || end === 'instant')
    return { name, isSetup, toMicros: end === 'instant' ? effect.atMicros : undefined };
  // Network rules share one address, and differ by id.
  const ending = run.first(
    end,
    ({ id, address, data }) => id > effect.id && address === effect.address && data.id === effect.data.id,
  );
  const forMicros = isKind(effect, 'slowed') ? effect.data.forMicros : undefined;
  return { name, toMicros: ending?.atMicros ?? (forMicros === undefined ? undefined : effect.atMicros + forMicros) };
}

function formatTarget(effect: TraceEntry, run: RunHistory): string {
  if (isKind(effect, 'partitioned')) {
    const [smallest = []] = effect.data.sides.filter((side) => side.length > 0).toSorted((a, b) => a.length - b.length);
    return formatProcesses(smallest, run.name) || 'nobody';
  }
  if (isKind(effect, 'linkCut') || isKind(effect, 'linkSlowed')) {
    // One command changes several links if it names a group.
    const farEnds = run.all(effect.kind, ({ causeId }) => causeId === effect.causeId).map(({ data }) => data.to);
    const from = run.name(effect.data.from);
    const to = formatProcesses(farEnds, run.name);
    return effect.data.bothWays ? `between ${from} and ${to}` : `from ${from} to ${to}`;
  }
  // A world's command may be delivered to another process than its target.
  const target = isKind(effect, 'commanded') ? (effect.data.command.server ?? effect.data.command.target) : undefined;
  return run.name(
    typeof target === 'string' && run.recorded.end.process(target) !== undefined ? target : effect.address,
  );
}

/** A parameter that was changed during the run. Undefined if the change only ended a fault. */
function describeChange(change: TraceEntry, run: RunHistory): Description | undefined {
  if (!isKind(change, 'parameterChanged')) return undefined;
  const { name, value } = change.data;
  const parameter = run.recorded.world.parameters.find((candidate) => candidate.name === name);
  const before = run.setting(name, change.id - 1);
  if (parameter === undefined || before === undefined || sortedJson(before) === sortedJson(value)) return undefined;
  if (parameter.role === 'given' || (parameter.role === 'fault' && !isWorse(value, before))) return undefined;
  const [from, to] = [before, value].map((one) => formatParameterValue(parameter, one));
  return { name: `the change of “${parameter.label}” from ${from} to ${to}`, toMicros: undefined, parameter };
}

function findFaultParameters({ parameters }: Scenario, run: RunHistory): readonly Suspect[] {
  return run.recorded.world.parameters.flatMap((parameter) => {
    const { name, role, default: usual } = parameter;
    const value = parameters[name]!;
    if (role !== 'fault' || !isWorse(value, usual)) return [];
    const toMicros = run.first('parameterChanged', ({ data }) => data.name === name)?.atMicros;
    const removal = { parameter: name, value: usual };
    return [{ name: formatPhrase(parameter, value), fromMicros: 0, toMicros, entries: [], removal }];
  });
}

const toAmount = (value: Json): number => (Array.isArray(value) ? value.length : Number(value));

/** Compares two values of a fault parameter. Another list of victims is a new fault, whatever its length. */
const isWorse = (value: Json, before: Json): boolean => toAmount(value) > (Array.isArray(value) ? 0 : toAmount(before));

/** Leaves these suspects out of `base`, or of a variant of it. Their recoveries stay in the script, without effect. */
export function withoutSuspects(suspects: readonly Suspect[], base: Scenario): (scenario: Scenario) => Scenario {
  const removals = suspects.map(({ removal }) => removal);
  const indexes = removals.flatMap((removal) => ('entry' in removal ? [base.script.indexOf(removal.entry)] : []));
  const resets = removals.flatMap((removal) => ('parameter' in removal ? [[removal.parameter, removal.value]] : []));
  return (scenario) => ({
    ...scenario,
    script: scenario.script.filter((_, index) => !indexes.includes(index)),
    parameters: { ...scenario.parameters, ...Object.fromEntries(resets) },
  });
}
