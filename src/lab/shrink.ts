import type { Parameters } from '../kernel/types.ts';
import { sortedJson } from '../scenarios/json.ts';
import { defaultsOf } from '../scenarios/parameters.ts';
import type { Scenario, ScenarioEntry, World } from '../scenarios/types.ts';
import { type Break, breakOf } from './breaking.ts';
import { RIGHT_CLOCK } from './faults.ts';
import { leaveOut } from './leaveOut.ts';

/** A run that breaks the same promise, with nothing in it that is not needed. */
export type Shrunk = {
  readonly scenario: Scenario;
  readonly broke: Break;
  /** How many actions there were, with those by chance, and how many are needed. */
  readonly actionsBefore: number;
  readonly actions: number;
  /** Settings that differ from their defaults and are needed. */
  readonly settings: readonly string[];
  readonly runs: number;
  /** It ended before everything was tried. */
  readonly isPartial: boolean;
};

/** An action, with the one that takes it back: without it nothing could ever recover. */
type Unit = readonly ScenarioEntry[];

const UNDONE_BY: { readonly [verb: string]: string } = {
  outage: 'recover',
  crash: 'restart',
  pause: 'resume',
  cut: 'mend',
  slowLink: 'mend',
  partition: 'heal',
  skew: 'skew',
};

export type ShrinkOptions = {
  readonly runsMost?: number;
  /** Asked before each run; once true, the best so far is returned. */
  readonly isOver?: () => boolean;
  /** What else must be true of a run: for an exercise, that a good solution survives it. */
  readonly isFair?: (scenario: Scenario) => boolean;
  /** The script was made by chance, so its moments may be rounded. */
  readonly isRandom?: boolean;
};

const RUNS_MOST = 300;
/** The run ends soon after the promise broke, so that people see it. */
const AFTERWARDS = 1.1;
/** Longer scripts were made by chance, or are built to the millisecond. */
const ROUNDED_MOST = 8;
const ROUND_MS = [1_000, 100, 10];

/** What did it take? Leaves out of a run whatever a promise breaks without. Undefined where it does not break. */
export function shrink(
  whole: Scenario,
  world: World,
  promise: string,
  options: ShrinkOptions = {},
): Shrunk | undefined {
  const { runsMost = RUNS_MOST, isOver = () => false, isFair = () => true } = options;
  let runs = 0;
  let isPartial = false;
  let best = withoutChance(plain(whole), world);
  let broke = breakOf(best, world, promise);
  if (broke === undefined) return undefined;
  const actionsBefore = unitsOf(best.script).length;

  /** Takes the other scenario where it breaks the promise, too. */
  const take = (other: Scenario): boolean => {
    if (runs >= runsMost || isOver()) {
      isPartial = true;
      return false;
    }
    runs++;
    const found = breakOf(other, world, promise);
    if (found === undefined || !isFair(other)) return false;
    const untilMs = Math.min(other.untilMs, Math.ceil(found.atMs * AFTERWARDS));
    best = { ...other, untilMs, script: other.script.filter(({ atMs }) => atMs <= found.atMs) };
    broke = found;
    return true;
  };

  take(best);
  const isRandom = options.isRandom === true || best.script.length > whole.script.length;
  leaveOut(unitsOf(best.script), (units) => take({ ...best, script: scriptOf(units) }));
  fewer(world, () => best, take);
  const changed = changedSettings(best, world);
  leaveOut(changed, (kept) => take({ ...best, parameters: withDefaults(best, world, kept) }));
  if (isRandom && best.script.length <= ROUNDED_MOST) rounder(() => best, take);

  return {
    scenario: best,
    broke,
    actionsBefore,
    actions: unitsOf(best.script).length,
    settings: changedSettings(best, world).filter((name) => !countsOf(world).includes(name)),
    runs,
    isPartial,
  };
}

/** Without what teaches: the short run has its own sentence. */
function plain({
  format,
  world,
  seed,
  untilMs,
  parameters,
  script,
  start,
  title,
  speed,
  headline,
}: Scenario): Scenario {
  return {
    ...{ format, world, seed, untilMs, parameters, script, title, speed },
    ...(start !== undefined && { start }),
    ...(headline !== undefined && { headline }),
  };
}

/** Faults by chance become actions like all others. */
export function withoutChance(scenario: Scenario, world: World): Scenario {
  const faults = world.randomFaults?.(scenario.parameters, scenario.seed) ?? [];
  if (faults.length === 0) return scenario;
  return {
    ...scenario,
    parameters: { ...scenario.parameters, faultIntervalMs: 0 },
    script: [...scenario.script, ...faults].sort((a, b) => a.atMs - b.atMs),
  };
}

/** The target of an action; the one that takes it back names the same. */
const aimOf = ({ atMs, do: _, forMs, byMs, sides, factor, ratePpm, offsetMs, ...aim }: ScenarioEntry): string =>
  sortedJson(aim);

/** A role, or the sides of a partition: what takes it back may name somebody. */
const isVague = ({ do: verb, target }: ScenarioEntry): boolean =>
  verb === 'partition' || (typeof target === 'string' && !/\d$/.test(target));

/** A clock is changed and corrected by the same verb. */
const isWrongClock = ({ do: verb, ratePpm = RIGHT_CLOCK.ratePpm, offsetMs = 0 }: ScenarioEntry): boolean =>
  verb === 'skew' && (ratePpm !== RIGHT_CLOCK.ratePpm || offsetMs !== 0);

export function unitsOf(script: readonly ScenarioEntry[]): readonly Unit[] {
  const taken = new Set<ScenarioEntry>();
  return script.flatMap((entry, place) => {
    if (taken.has(entry)) return [];
    const undoing = UNDONE_BY[entry.do];
    const later = script.slice(place + 1).filter((one) => one.do === undoing && !taken.has(one) && !isWrongClock(one));
    const end = later.find((one) => aimOf(one) === aimOf(entry)) ?? (isVague(entry) ? later[0] : undefined);
    if (end !== undefined) taken.add(end);
    return [end === undefined ? [entry] : [entry, end]];
  });
}

const scriptOf = (units: readonly Unit[]): readonly ScenarioEntry[] => units.flat().sort((a, b) => a.atMs - b.atMs);

/** How many there are of everybody. */
const countsOf = (world: World): readonly string[] => [
  ...new Set([...world.cast.flatMap(({ countParameter }) => countParameter ?? []), 'itemCount']),
];

/** Fewer of everybody: the least first. No number of jobs means no end, so zero is none. */
function fewer(world: World, now: () => Scenario, take: (other: Scenario) => boolean): void {
  for (const name of countsOf(world)) {
    const described = world.parameters.find((one) => one.name === name);
    const present = now().parameters[name];
    if (described?.kind !== 'number' || typeof present !== 'number') continue;
    const least = Math.max(1, described.min);
    const counts = [...new Set([least, 1, 2, 3, 4, Math.floor(present / 2)])].filter(
      (count) => count >= least && (present === 0 || count < present),
    );
    for (const count of counts.sort((a, b) => a - b))
      if (take({ ...now(), parameters: { ...now().parameters, [name]: count } })) break;
  }
}

function changedSettings({ parameters }: Scenario, world: World): readonly string[] {
  const defaults = defaultsOf(world);
  return Object.keys(parameters).filter((name) => sortedJson(parameters[name]) !== sortedJson(defaults[name]));
}

/** All settings as they are by default, but for those that are kept, and the counts. */
function withDefaults({ parameters }: Scenario, world: World, kept: readonly string[]): Parameters {
  const stays = [...kept, ...countsOf(world)];
  return { ...defaultsOf(world), ...Object.fromEntries(stays.map((name) => [name, parameters[name]!])) };
}

/** Moments and spans that one can read, where the order stays. */
function rounder(now: () => Scenario, take: (other: Scenario) => boolean): void {
  for (const place of now().script.keys())
    for (const field of ['atMs', 'forMs'] as const)
      for (const stepMs of ROUND_MS) {
        const { script } = now();
        const entry = script[place];
        const value = entry?.[field];
        if (entry === undefined || typeof value !== 'number' || value % stepMs === 0) break;
        const rounded = Math.max(stepMs, Math.round(value / stepMs) * stepMs);
        const changed = script.with(place, { ...entry, [field]: rounded });
        if (
          changed.every(({ atMs }, k) => k === 0 || changed[k - 1]!.atMs <= atMs) &&
          take({ ...now(), script: changed })
        )
          break;
      }
}
