import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import type { Checked, Scenario } from '#engine/simulation/scenarios/types.ts';
import { accept, describeValue, formatAlternatives, refuse } from '#engine/simulation/scenarios/validation.ts';
import { getLevelScenario } from '#runs/grader/programs/levels.ts';
import type { PlanRequest } from '#runs/grader/programs/servedFile.ts';
import type { FaultPlan } from '#worlds/common/programs/faultPlan.ts';
import { findPlayableLevel, type Level, type Program } from '#worlds/common/programs/program.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

/* Validates the bodies of the served page's requests. */

const RUN_FIELDS = ['version', 'level', 'seed', 'actions', 'plan'];
const PLAN_FIELDS = ['version', 'plan'];

type Fields = { readonly [field: string]: unknown };

type RequestedRun = { readonly version: number; readonly level: Level; readonly scenario: Scenario };

const refuseField = (fields: Fields, name: string, expected: string) =>
  refuse(name, `${name} is ${describeValue(fields[name])}: expected ${expected}`);

function parseObject(text: string): Fields | undefined {
  try {
    const value = JSON.parse(text);
    return typeof value === 'object' && value !== null ? value : undefined;
  } catch {
    return undefined;
  }
}

function parseFields(text: string, names: readonly string[]): Checked<Fields & { readonly version: number }> {
  const fields = parseObject(text);
  if (fields === undefined) return refuse('', 'the request is not a JSON object');
  const unknown = Object.keys(fields).find((name) => !names.includes(name));
  if (unknown !== undefined)
    return refuse(unknown, `there is no field ${describeValue(unknown)}: expected ${formatAlternatives(names)}`);
  const { version } = fields;
  return typeof version === 'number' ? accept({ ...fields, version }) : refuseField(fields, 'version', 'a number');
}

const checkPlan = ({ search }: Program, value: unknown): Checked<FaultPlan> =>
  search?.checkPlan(value) ?? refuse('plan', 'only Raft has a search for bugs, so this program takes no plan');

/** The scenario is always a level's or a plan's own, so no request can bring code, a tape or a path. */
export function parseRunRequest(program: Program, text: string): Checked<RequestedRun> {
  const parsed = parseFields(text, RUN_FIELDS);
  if (!parsed.ok) return parsed;
  const fields = parsed.value;
  const { version, seed, actions } = fields;
  const plan = fields.plan === undefined ? accept(undefined) : checkPlan(program, fields.plan);
  if (!plan.ok) return plan;
  const level = findPlayableLevel(program, fields.level, plan.value);
  if (level === undefined) return refuseField(fields, 'level', formatAlternatives(program.levels.map(({ id }) => id)));
  const [minSeed, maxSeed] = level.plan ? [level.plan.seed, level.plan.seed] : [1, level.seedCount];
  if (typeof seed !== 'number' || !Number.isInteger(seed) || seed < minSeed || seed > maxSeed)
    return refuseField(fields, 'seed', level.plan ? `the plan’s seed, ${minSeed}` : `${minSeed} to ${maxSeed}`);
  const original = getLevelScenario(program, level, seed);
  if (actions === undefined) return accept({ version, level, scenario: original });
  const scenario = checkScenario({ ...original, script: actions }, { worlds: [getWorld(program.world)!], presets: [] });
  return scenario.ok ? accept({ version, level, scenario: scenario.value }) : scenario;
}

export function parsePlanRequest(program: Program, text: string): Checked<PlanRequest> {
  const fields = parseFields(text, PLAN_FIELDS);
  if (!fields.ok) return fields;
  const plan = checkPlan(program, fields.value.plan);
  return plan.ok ? accept({ version: fields.value.version, plan: plan.value }) : plan;
}
