import { toProgramRule } from '#engine/simulation/programs/protocol.ts';
import { decodeBlob, encodeBlob, MAX_BLOB_BYTES } from '#engine/simulation/scenarios/blob.ts';
import { formatCardSubject } from '#engine/simulation/scenarios/cardSubject.ts';
import { ENGINE_VERSION } from '#engine/simulation/scenarios/engine.ts';
import { type JsonObject, sortedJson } from '#engine/simulation/scenarios/json.ts';
import { type LinkView, MAX_LINK_LENGTH, MS_PATTERN, readView } from '#engine/simulation/scenarios/linkFormat.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import type { Checked, RecordedRule, Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { accept, describeValue, formatAlternatives, refuse } from '#engine/simulation/scenarios/validation.ts';
import { createLevelScenario } from '#worlds/common/programs/levelScenario.ts';
import { type Level, listPlayableLevels, PLAN_LEVEL_ID, type Program } from '#worlds/common/programs/program.ts';
import { checkTape } from '#worlds/common/programs/tapeSchema.ts';
import { splitFragment, to } from './route.ts';

/*
 * `#/build/<program>?level=<id>&r=<seed>&t=<ms>&card=<card>&event=<count>&ran=<ms>&e=<engine>&d=<blob>&plan=<blob>&tape=<blob>`
 *
 * `d` has the code, and what the user changed in the level's run. `plan` has the faults of a run that *Find bugs* has
 * found. It and the tape come last and have their own checksums, so a link that a chat app cuts off still has its code.
 */

const MAX_UNTIL_MS = 3_600_000;
const CARD_KEYS = ['card', 'event', 'ran'];

/** `scenario.rule` is the tape, if there is one. Nothing proves that a link's tape came from its code. */
export type LinkedRun = Pick<LinkView, 'card' | 'event' | 'ranMs'> & {
  readonly level: Level;
  readonly scenario: Scenario;
  readonly code: string;
  readonly viewMs?: number | undefined;
  /** The places of the user's actions in a script that a director wrote. In other levels, they are what the run adds. */
  readonly own?: readonly number[] | undefined;
};

/** `problem` says why the tape, or the whole run, was refused. The code can still be read and run. */
export type OpenedProgramLink = LinkedRun & { readonly problem?: string };

/** Both start at `#/`. `full` is the same as `short`, which has no tape, if the tape doesn't fit. */
export type ProgramLinks = { readonly full: string; readonly short: string };

/** The links to a run. Each is returned only if it opens. */
export function createProgramLinks(world: World, program: Program, run: LinkedRun): Checked<ProgramLinks> {
  const { level, scenario, code, viewMs, card, event, ranMs, own } = run;
  const query = new URLSearchParams({ level: level.id, r: String(scenario.seed) });
  if (viewMs !== undefined) query.set('t', String(viewMs));
  if (card !== undefined) query.set('card', formatCardSubject(card));
  if (event !== undefined) query.set('event', String(event));
  if (ranMs !== undefined) query.set('ran', String(ranMs));
  query.set('e', String(ENGINE_VERSION));
  const changes = getChanges(scenario, createLevelScenario(world, program, level, scenario.seed));
  query.set('d', encodeBlob({ code, ...changes, ...(own?.length && { own }) }, getRunKeys(program, query)));
  if (level.plan) query.set('plan', encodeBlob({ plan: level.plan }, query.get('d')!));

  function opens(link: string): boolean {
    const opened = readProgramLink(world, program, splitFragment(link).query);
    return opened.ok && opened.value.problem === undefined;
  }
  const short = `${to.build(program.id)}?${query}`;
  if (!opens(short)) return refuse('link', 'this program or its run is too long for a link');
  const steps = scenario.rule?.decisions;
  // Don't compress megabytes only to find that they don't fit.
  if (steps === undefined || JSON.stringify(steps).length > MAX_BLOB_BYTES) return accept({ short, full: short });
  const full = `${short}&tape=${encodeBlob({ steps }, query.get('d')!)}`;
  return accept({ short, full: opens(full) ? full : short });
}

function getChanges(scenario: Scenario, original: Scenario): JsonObject {
  const { script, untilMs } = scenario;
  return {
    ...(sortedJson(script) !== sortedJson(original.script) && { script }),
    ...(untilMs !== original.untilMs && { untilMs }),
  };
}

/** What the checksum of `d` covers besides its blob. */
const getRunKeys = ({ id }: Program, query: URLSearchParams): string =>
  [id, ...['level', 'r', 'e'].map((key) => query.get(key))].join('|');

/** Mail programs break long lines. */
const getBlob = (query: URLSearchParams, key: string): string => (query.get(key) ?? '').replace(/[\s>]/g, '');

/** Whether an address names a run, as opposed to the user's own program. */
export const isProgramLink = (query: URLSearchParams): boolean =>
  ['r', 'd', 'plan', 'tape'].some((key) => query.has(key));

/** Refuses a link only if its code can't be read. Never throws, and runs nothing. */
export function readProgramLink(world: World, program: Program, query: URLSearchParams): Checked<OpenedProgramLink> {
  const blob = getBlob(query, 'd');
  if (blob === '') return refuse('d', 'the link was cut off on the way: its code is missing. Copy the link again');
  if (blob.length > MAX_LINK_LENGTH) return refuseLength(blob.length);
  const content = decodeBlob(blob, getRunKeys(program, query));
  if (!content.ok) return content;
  const { code } = content.value;
  if (typeof code !== 'string') return refuse('code', `the link’s code is ${describeValue(code)}: expected text`);

  const run = readRun(world, program, query, content.value);
  if (!run.ok) {
    const level = findLevel(program, query) ?? (namesPlan(program, query) ? program.freePlay : program.levels[0]!);
    const scenario = createLevelScenario(world, program, level, 1);
    return accept({ level, scenario, code, problem: run.problem.sentence });
  }
  const opened = { ...run.value, code };
  if (!query.has('tape')) return accept(opened);
  const tape = readTape(program, query);
  if (!tape.ok) return accept({ ...opened, problem: tape.problem.sentence });
  return accept({ ...opened, scenario: { ...opened.scenario, code, rule: tape.value } });
}

const findLevel = (program: Program, query: URLSearchParams) =>
  listPlayableLevels(program).find(({ id }) => id === query.get('level'));

const refuseLength = (length: number) =>
  refuse('link', `the link has ${length} characters of data: expected at most ${MAX_LINK_LENGTH}`);

const namesPlan = ({ search }: Program, query: URLSearchParams): boolean =>
  search !== undefined && query.get('level') === PLAN_LEVEL_ID;

const refuseValue = (query: URLSearchParams, key: string, expected: string) =>
  refuse(key, `the link’s ${key} is ${describeValue(query.get(key) ?? undefined)}: expected ${expected}`);

/** The level that `level` names, if `r` is one of its seeds. */
function readLevel(program: Program, query: URLSearchParams): Checked<Level> {
  const level = findLevel(program, query);
  if (level === undefined) return refuseValue(query, 'level', formatAlternatives(program.levels.map(({ id }) => id)));
  const seed = Number(query.get('r'));
  if (!Number.isInteger(seed) || seed < 1 || seed > level.seedCount)
    return refuseValue(query, 'r', `a seed from 1 to ${level.seedCount}`);
  return accept(level);
}

function readPlanLevel({ search }: Program, query: URLSearchParams): Checked<Level> {
  const blob = getBlob(query, 'plan');
  if (blob === '') return refuse('plan', 'the link was cut off on the way: its plan is missing. Copy the link again');
  const covered = getBlob(query, 'd');
  if (covered.length + blob.length > MAX_LINK_LENGTH) return refuseLength(covered.length + blob.length);
  const content = decodeBlob(blob, covered, 'plan');
  if (!content.ok) return content;
  const plan = search!.checkPlan(content.value.plan);
  if (!plan.ok) return refuse('plan', `in the link, ${plan.problem.sentence}`);
  if (query.get('r') !== String(plan.value.seed)) return refuseValue(query, 'r', `its plan’s seed, ${plan.value.seed}`);
  return accept(search!.toLevel(plan.value));
}

function readRun(
  world: World,
  program: Program,
  query: URLSearchParams,
  changes: JsonObject,
): Checked<Omit<LinkedRun, 'code'>> {
  const named = namesPlan(program, query) ? readPlanLevel(program, query) : readLevel(program, query);
  if (!named.ok) return named;
  const level = named.value;
  const seed = Number(query.get('r'));
  const time = query.get('t');
  if (time !== null && !MS_PATTERN.test(time)) return refuseValue(query, 't', 'milliseconds');

  const original = createLevelScenario(world, program, level, seed);
  const { script = original.script, untilMs = original.untilMs } = changes;
  const scenario = checkScenario({ ...original, script, untilMs }, { worlds: [world], presets: [] });
  if (!scenario.ok) return refuse('d', `in the link, ${scenario.problem.sentence}`);
  if (scenario.value.untilMs > MAX_UNTIL_MS)
    return refuse('d', `the link’s run lasts ${untilMs} ms: expected at most ${MAX_UNTIL_MS}`);
  // Like any key that a site has appended, an unreadable card is ignored.
  const cardKeys = readView(new Map([...query].filter(([key]) => CARD_KEYS.includes(key))), {
    world,
    untilMs: scenario.value.untilMs,
  });
  const own = Array.isArray(changes.own) ? changes.own.filter((place) => typeof place === 'number') : undefined;
  const viewMs = time === null ? undefined : Number(time);
  return accept({ level, scenario: scenario.value, viewMs, ...(own && { own }), ...(cardKeys.ok && cardKeys.value) });
}

function readTape(program: Program, query: URLSearchParams): Checked<RecordedRule> {
  const blob = getBlob(query, 'tape');
  const covered = getBlob(query, 'd');
  if (covered.length + blob.length > MAX_LINK_LENGTH) return refuseLength(covered.length + blob.length);
  const content = decodeBlob(blob, covered, 'recording');
  if (!content.ok) return content;
  const steps = checkTape(content.value.steps, program);
  if (!steps.ok) return refuse('tape', `in the link’s recording, ${steps.problem.sentence}`);
  return accept({ name: toProgramRule(program.id), decisions: steps.value });
}
