import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros, Parameters } from '#engine/simulation/kernel/types.ts';
import { DAY_MS } from '#engine/simulation/scenarios/commands.ts';
import { JOB_LIMITS, liftsJobLimit } from '#engine/simulation/scenarios/jobLimit.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import { hasService } from '#engine/simulation/scenarios/services.ts';
import type { Scenario, ScenarioEntry, World } from '#engine/simulation/scenarios/types.ts';
import { type EditableScenario, getEntryMicros, toEditableScenario, withActions } from './editableScenario.ts';
import { isFault, withoutLaterFaults } from './takeover.ts';

/* A playground: no script causes faults or moves its controls, and it doesn't end. Durations are in viewing time. */

const EXTENSION_MS = 60_000;
/** The run is extended when this much of it is left. */
const HORIZON_MS = 15_000;

/**
 * Whether a run can become a playground. A rule's recorded decisions end with the run that they were recorded for, and a
 * cloud service lacks most of a playground's fixes.
 */
export function canBePlayground(scenario: Scenario): boolean {
  const { compare, rule, parameters } = scenario;
  const isByHand = parameters.byHand === true || parameters.dispatchPolicy === 'byHand';
  return compare === undefined && rule === undefined && !isByHand && !hasService(scenario);
}

/** The simulated time that passes in some viewing time, at the scenario's own speed. */
export const viewingToMicros = ({ speed }: Pick<Scenario, 'speed'>, viewingMs: number): Micros =>
  Math.round(msToMicros(viewingMs) * speed);

/** The run's end, extended by whole minutes until it is well beyond `micros`. */
export function getExtendedUntilMs(scenario: Scenario, micros: Micros): number {
  const missing = micros + viewingToMicros(scenario, HORIZON_MS) - msToMicros(scenario.untilMs);
  if (missing <= 0) return scenario.untilMs;
  const stepMicros = viewingToMicros(scenario, EXTENSION_MS);
  return Math.min(DAY_MS, Math.ceil(scenario.untilMs + microsToMs(Math.ceil(missing / stepMicros) * stepMicros)));
}

/**
 * The edit state of a playground. A link doesn't say whose its entries are. In a set-up all are the user's,
 * and elsewhere the faults and settings that the preset lacks. So a script's pending recovery outlasts an action.
 */
export function toPlaygroundState(scenario: Scenario, world: World, preset: Scenario | undefined): EditableScenario {
  const scripted = new Set(preset?.script.map(sortedJson));
  const isUserAction = (entry: ScenarioEntry) =>
    !scripted.has(sortedJson(entry)) && (entry.do === 'set' ? !liftsJobLimit(entry) : isFault(entry, world));
  const own = scenario.script.map((entry) => isPlaygroundPreset(scenario) || isUserAction(entry));
  return { scenario, own, off: [], isPlayground: true };
}

/**
 * The scenario that *Keep playing* opens: the same run up to `atMicros`, and then no fault or setting that the user
 * doesn't cause, and no limit to the jobs. `parameters` are those in force at that moment.
 */
export function toPlayground(scenario: Scenario, world: World, atMicros: Micros, parameters: Parameters): Scenario {
  const calm = withoutLaterFaults(toEditableScenario(scenario), atMicros, world).scenario;
  const script = calm.script.filter((entry) => entry.do !== 'set' || getEntryMicros(entry) <= atMicros);
  const extended = toEditableScenario({ ...calm, script, untilMs: getExtendedUntilMs(calm, atMicros) });
  const limits = JOB_LIMITS.filter((name) => Number(parameters[name]) > 0);
  const liftings = limits.map((name) => ({ do: 'set', parameter: name, value: 0 }));
  return withActions(extended, atMicros + 1, liftings).scenario;
}
