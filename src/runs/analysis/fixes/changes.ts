import { clamp } from '#common/utils/math.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { Command, Micros, Parameters } from '#engine/simulation/kernel/types.ts';
import { mergeScripts, withoutScriptedChanges } from '#engine/simulation/scenarios/compare.ts';
import type { Scenario, ScenarioEntry, World } from '#engine/simulation/scenarios/types.ts';

type Run = { readonly scenario: Scenario; readonly world: World };

const isChangeOf = (entry: ScenarioEntry, changes: Parameters): boolean =>
  entry.do === 'set' && String(entry.parameter) in changes;

/** The settings in force just before a time. */
export const getParametersBefore = ({ parameters, script }: Scenario, beforeMs: number): Parameters => ({
  ...parameters,
  ...toChanges(script.filter(({ atMs }) => atMs < beforeMs)),
});

export const needsRestart = (changes: Parameters, world: World): boolean =>
  world.parameters.some((parameter) => parameter.name in changes && parameter.changes === 'restart');

/** The settings that a fix really changes, within their ranges. A value that the script changes later counts. */
export function getEffectiveChanges(wanted: Parameters, { scenario, world }: Run): Parameters {
  const { parameters, script } = scenario;
  const changes = Object.entries(wanted).flatMap(([name, wantedValue]) => {
    const parameter = world.parameters.find((candidate) => candidate.name === name)!;
    const value = parameter.kind === 'number' ? clamp(Number(wantedValue), parameter.min, parameter.max) : wantedValue;
    const isScripted = script.some((entry) => isChangeOf(entry, { [name]: value }) && entry.value !== value);
    return value !== parameters[name] || isScripted ? [[name, value]] : [];
  });
  return Object.fromEntries(changes);
}

/** Whether these settings have their values from a time to the run's end. */
export function isInForceFrom(scenario: Scenario, changes: Parameters, fromMs: number): boolean {
  const parameters = getParametersBefore(scenario, fromMs);
  const later = scenario.script.filter((entry) => entry.atMs >= fromMs && isChangeOf(entry, changes));
  return (
    Object.entries(changes).every(([name, value]) => parameters[name] === value) &&
    later.every(({ parameter, value }) => changes[String(parameter)] === value)
  );
}

/** A fix holds for the whole run, so it replaces the script's changes of its settings. */
export const withChanges = (scenario: Scenario, changes: Parameters): Scenario => ({
  ...withoutScriptedChanges(scenario, Object.keys(changes)),
  parameters: { ...scenario.parameters, ...changes },
});

export const toCommands = (changes: Parameters): readonly Command[] =>
  Object.entries(changes).map(([parameter, value]) => ({ do: 'set', parameter, value }));

export const toChanges = (commands: readonly Command[]): Parameters =>
  Object.fromEntries(commands.flatMap((command) => (command.do === 'set' ? [[command.parameter, command.value]] : [])));

/** Gives commands during the run. A changed setting then stays, whatever the script does later. */
export function withCommandsAt(scenario: Scenario, commands: readonly Command[], atMicros: Micros): Scenario {
  const atMs = microsToMs(atMicros);
  const changes = toChanges(commands);
  const kept = scenario.script.filter((entry) => entry.atMs < atMs || !isChangeOf(entry, changes));
  const added = commands.map((command) => ({ ...command, atMs }));
  return { ...scenario, script: mergeScripts(kept, added) };
}
