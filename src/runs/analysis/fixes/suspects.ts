import { type Fault, findFirstEffect, findScriptedFaults } from '#engine/failures/faults.ts';
import { type RecordedRun, RunHistory } from '#engine/narration/runHistory.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { isKind } from '#engine/simulation/kernel/trace.ts';
import type { Json, KernelEntry, Parameters } from '#engine/simulation/kernel/types.ts';
import { formatParameterValue, formatPhrase } from '#engine/simulation/scenarios/formatParameter.ts';
import { liftsJobLimit } from '#engine/simulation/scenarios/jobLimit.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import type { ParameterDescription, Scenario, ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { getExplanations } from '#worlds/registry/explanations.ts';
import { getHarmRules } from '#worlds/registry/harms.ts';
import { getParametersBefore } from './changes.ts';
import type { RunSummary } from './summary.ts';

/* What may have caused a run's harm, and the run without it. */

/** A fault, a change of a setting, or a fault setting that is on from the start. */
export type Suspect = {
  /** A noun phrase if there is an `entry`: "the crash of server 1 at {700000}". Otherwise a clause: "30% of the attempts fail". */
  readonly text: string;
  readonly entry?: ScenarioEntry;
  /** When a fault ended. */
  readonly untilMs?: number;
  /** The settings with which a replay without it starts. */
  readonly defaults?: Parameters;
};

type Suspects = {
  /** Faults, and the settings that stand for one. */
  readonly faults: readonly Suspect[];
  /** The faults with which scripts set the scene. */
  readonly setup: readonly Suspect[];
  /** The changes of other settings. */
  readonly changes: readonly Suspect[];
  /** The script without the commands that missed. A second "Kill the leader" would hit once the first is left out. */
  readonly script: readonly ScenarioEntry[];
};

type Change = {
  readonly entry: ScenarioEntry;
  readonly effect: KernelEntry<'parameterChanged'>;
  readonly parameter: ParameterDescription;
  readonly before: Json;
};

const suspectsByRun = new WeakMap<RecordedRun, Suspects>();

export function findSuspects(run: RunSummary): Suspects {
  if (!suspectsByRun.has(run.recorded)) suspectsByRun.set(run.recorded, listSuspects(run));
  return suspectsByRun.get(run.recorded)!;
}

function listSuspects(run: RunSummary): Suspects {
  const { scenario, world } = run;
  const history = new RunHistory(run.recorded);
  const faults = findScriptedFaults(history, getHarmRules(world.id).faultCommands);
  const getFaults = (isSetup: boolean) => faults.filter((fault) => fault.isSetup === isSetup).map(toFaultSuspect);
  const changes = findChanges(history);
  const getChanges = (isFault: boolean) =>
    changes
      .filter(({ parameter }) => (parameter.role === 'fault') === isFault)
      .flatMap((change) => toChangeSuspect(change, history));
  return {
    faults: [...getFaults(false), ...getChanges(true), ...findFaultSettings(run)],
    setup: getFaults(true),
    changes: getChanges(false),
    script: scenario.script.filter((entry) => findFirstEffect(entry, history)),
  };
}

/** The recoveries of dropped faults stay in the script, without effect. */
export function withoutSuspects(scenario: Scenario, suspects: readonly Suspect[]): Scenario {
  const dropped = new Set(suspects.flatMap((suspect) => suspect.entry ?? []));
  return {
    ...scenario,
    script: scenario.script.filter((entry) => !dropped.has(entry)),
    parameters: Object.assign({}, scenario.parameters, ...suspects.map(({ defaults }) => defaults)),
  };
}

const toFaultSuspect = ({ text, command, toMs }: Fault): Suspect => ({ text, entry: command, untilMs: toMs });

function findChanges(history: RunHistory): readonly Change[] {
  const { scenario, world } = history.recorded;
  return scenario.script.flatMap((entry) => {
    const effect = entry.do === 'set' && !liftsJobLimit(entry) ? findFirstEffect(entry, history) : undefined;
    if (effect === undefined || !isKind(effect, 'parameterChanged')) return [];
    const parameter = world.parameters.find(({ name }) => name === effect.data.name)!;
    const before = history.setting(parameter.name, effect.id - 1)!;
    return parameter.role === 'given' ? [] : { entry, effect, parameter, before };
  });
}

const toAmount = (value: Json): number => (Array.isArray(value) ? value.length : Number(value));

/** Compares two values of a fault setting. Another list of victims is a new fault, whatever its length. */
const isWorse = (value: Json, before: Json): boolean => toAmount(value) > (Array.isArray(value) ? 0 : toAmount(before));

/** Lowering a fault setting is a recovery, and can't do harm. */
const canHarm = ({ role }: ParameterDescription, value: Json, before: Json): boolean =>
  sortedJson(value) !== sortedJson(before) && (role !== 'fault' || isWorse(value, before));

function describeChange({ parameter, before, effect }: Change): string {
  const [from, to] = [before, effect.data.value].map((value) => formatParameterValue(parameter, value));
  return `the change of “${parameter.label}” from ${from} to ${to} ${timeLink(effect)}`;
}

/** Says which of these settings were switched on only after a harm's onset, unless its cause names that moment. */
export const describeLateSwitches = (
  run: RunSummary,
  names: readonly string[],
  onsetMs: number,
  cause: string,
): readonly string[] =>
  findChanges(new RunHistory(run.recorded)).flatMap(({ entry, effect, parameter, before }) => {
    const wasOff = !before && !getParametersBefore(run.scenario, onsetMs)[parameter.name];
    const isSwitchedOn = parameter.role === undefined && wasOff && Boolean(effect.data.value);
    const isNews = names.includes(parameter.name) && entry.atMs >= onsetMs && !cause.includes(timeLink(effect));
    return isSwitchedOn && isNews ? `“${parameter.label}” was set only ${timeLink(effect)}.` : [];
  });

function toChangeSuspect(change: Change, history: RunHistory): readonly Suspect[] {
  const { entry, effect, parameter, before } = change;
  if (!canHarm(parameter, effect.data.value, before)) return [];
  const { describeScriptedChange } = getExplanations(history.recorded.world.id);
  const scripted = before === parameter.default ? describeScriptedChange?.(effect, history) : undefined;
  return [{ text: scripted ?? describeChange(change), entry }];
}

/** The fault settings that are on from the start. */
function findFaultSettings({ scenario, world }: RunSummary): readonly Suspect[] {
  return world.parameters.flatMap((parameter) => {
    const { name, role, default: usual } = parameter;
    const value = scenario.parameters[name]!;
    if (role !== 'fault' || !isWorse(value, usual)) return [];
    return { text: formatPhrase(parameter, value), defaults: { [name]: usual } };
  });
}
