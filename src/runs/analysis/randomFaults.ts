import { clamp } from '#common/utils/math.ts';
import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import { draw } from '#engine/simulation/kernel/random.ts';
import type { Address, Command } from '#engine/simulation/kernel/types.ts';
import { getCommands } from '#engine/simulation/scenarios/commands.ts';
import { FAULT_KINDS, type FaultKind, type FaultMix } from '#engine/simulation/scenarios/faultMix.ts';
import { faultTimes } from '#engine/simulation/scenarios/faultTimes.ts';
import { createRecovery } from '#engine/simulation/scenarios/recoveries.ts';
import type { Scenario, ScenarioEntry, World } from '#engine/simulation/scenarios/types.ts';

export const FAULT_KIND_LABELS: { readonly [kind in FaultKind]: string } = {
  crash: 'crashes',
  pause: 'freezes',
  partition: 'network partitions',
  cut: 'broken links',
  drop: 'lost messages',
  slow: 'slow processes',
  skew: 'wrong clocks',
  outage: 'outages',
};

/** All faults end by this fraction of the run, because some invariants allow time to recover. */
const FAULT_PHASE_FRACTION = 0.8;
/** The shortest fault, as a fraction of the longest. */
const MIN_DURATION_FRACTION = 0.05;
/** The maximum size of the isolated side of a partition. */
const MAX_ISOLATED = 3;
const MAX_SLOW_FACTOR = 20;
/** The fraction of crashes that may target any process, including singletons. */
const ANY_TARGET_PROBABILITY = 0.25;
/** A clock runs at most 20% slow or 25% fast, and is at most a minute off: no lease survives more. */
const CLOCK_RATE_RANGE_PPM = [800_000, 1_250_000] as const;
const MAX_CLOCK_OFFSET_MS = 60_000;

/** The kinds of fault that can happen in a scenario. */
export function getApplicableFaultKinds(scenario: Scenario, world: World): readonly FaultKind[] {
  const kinds = new Set(world.kernel.processes(scenario.parameters).map(({ address }) => parseAddress(address).kind));
  const verbs = getCommands(world).filter(({ on }) => on === undefined || on.some((kind) => kinds.has(kind)));
  return FAULT_KINDS.filter((kind) => verbs.some((verb) => verb.do === kind));
}

/** All applicable fault kinds, with intervals and durations scaled to the run's length. */
export function getDefaultFaultMix(scenario: Scenario, world: World): FaultMix {
  const { untilMs } = scenario;
  return {
    kinds: getApplicableFaultKinds(scenario, world),
    everyMs: roundToOneDigit(untilMs / 12),
    longestMs: roundToOneDigit(untilMs / 3),
  };
}

/** Rounds to one significant digit. */
const roundToOneDigit = (ms: number): number => Math.max(1, Math.round(Number(ms.toPrecision(1))));

/**
 * Adds random faults and their recoveries to the script. Each fault has its own random stream, so disabling one kind
 * leaves the other faults unchanged. Faults target replicated processes and their links; a crash may target any
 * process.
 */
export function addRandomFaults(scenario: Scenario, world: World, { kinds, everyMs, longestMs }: FaultMix): Scenario {
  const { parameters, seed, untilMs } = scenario;
  const processes = world.kernel.processes(parameters);
  const replicatedKinds = new Set(
    world.processes.flatMap(({ kind, countParameter }) => (countParameter ? [kind] : [])),
  );
  const all = processes.map(({ address }) => address);
  const replicas = all.filter((address) => replicatedKinds.has(parseAddress(address).kind));
  // A run may consist of singletons only, such as a web app, a relay and a worker.
  const hasReplicatedKind = world.processes.some(
    (part) => part.countParameter && (!('selectProcess' in part) || part.selectProcess(parameters)),
  );
  const replicated = hasReplicatedKind ? replicas : all;
  if (kinds.length === 0 || replicated.length === 0) return scenario;
  const quietMs = Math.floor(untilMs * FAULT_PHASE_FRACTION);
  let times = 0;
  const faults: ScenarioEntry[] = [];
  let number = 0;
  for (const atMs of faultTimes(everyMs, Math.ceil(everyMs / 2), quietMs, () => draw(seed, 'faults', times++))) {
    const stream = `fault:${++number}`;
    const weight = (kind: FaultKind) => draw(seed, `${stream}:${kind}`, 0);
    const kind = kinds.reduce((a, b) => (weight(b) > weight(a) ? b : a));
    let counter = 1;
    const random = () => draw(seed, `${stream}:${kind}`, counter++);
    const durationMs = Math.max(
      1,
      Math.round(longestMs * (MIN_DURATION_FRACTION + (1 - MIN_DURATION_FRACTION) * random())),
    );
    const endMs = clamp(atMs + durationMs, atMs + 1, quietMs);
    const fault = FAULT_GENERATORS[kind]({
      random,
      replicated,
      all,
      roles: getSpecificRoles(world),
      forMs: endMs - atMs,
      id: `fault-${number}`,
    });
    faults.push({ atMs, ...fault });
    const end = fault.forMs === undefined ? createRecovery(fault, getCommands(world)) : undefined;
    if (end !== undefined) faults.push({ atMs: endMs, ...end });
  }
  return { ...scenario, script: [...scenario.script, ...faults].sort((a, b) => a.atMs - b.atMs) };
}

/** Roles that identify one specific process. */
const getSpecificRoles = (world: World): readonly string[] =>
  world.roles.map(({ name }) => name).filter((name) => !name.startsWith('any-') && !name.includes(':'));

type FaultContext = {
  readonly random: () => number;
  readonly replicated: readonly Address[];
  readonly all: readonly Address[];
  readonly roles: readonly string[];
  readonly forMs: number;
  readonly id: string;
};

const pickRandom = <T>(items: readonly T[], random: () => number): T => items[Math.floor(random() * items.length)]!;

/** A fault that needs a recovery command uses addresses, because a role may resolve differently by then. */
const FAULT_GENERATORS: { readonly [kind in FaultKind]: (draws: FaultContext) => Command } = {
  crash: ({ random, replicated, all }) => ({
    do: 'crash',
    target: pickRandom(random() < ANY_TARGET_PROBABILITY ? all : replicated, random),
  }),
  pause: ({ random, replicated, roles, forMs }) => ({
    do: 'pause',
    target: pickTarget(replicated, roles, random),
    forMs,
  }),
  slow: ({ random, replicated, roles, forMs }) => ({
    do: 'slow',
    target: pickTarget(replicated, roles, random),
    factor: 2 + Math.floor(random() * MAX_SLOW_FACTOR - 1),
    forMs,
  }),
  partition({ random, replicated, id }) {
    const count = 1 + Math.floor(random() * MAX_ISOLATED);
    const side = [...new Set(Array.from({ length: count }, () => pickRandom(replicated, random)))].sort();
    return { do: 'partition', id, sides: [side, ['rest']] };
  },
  cut({ random, replicated, all }) {
    const ends = pickLink(replicated, all, random);
    return { do: 'cut', ...ends, ...(random() >= 0.5 && { bothWays: false }) };
  },
  drop: ({ random, replicated, all }) => ({ do: 'drop', ...pickLink(replicated, all, random) }),
  skew({ random, replicated }) {
    const target = pickRandom(replicated, random);
    const [slowest, fastest] = CLOCK_RATE_RANGE_PPM;
    const ratePpm = Math.round(slowest + random() * (fastest - slowest));
    const offsetMs = Math.round((2 * random() - 1) * MAX_CLOCK_OFFSET_MS);
    return { do: 'skew', target, ratePpm, offsetMs };
  },
  outage: () => ({ do: 'outage' }),
};

/** Picks a role as often as an address, because faults on a leader matter most. */
const pickTarget = (replicated: readonly Address[], roles: readonly string[], random: () => number): string =>
  pickRandom(random() < 0.5 && roles.length > 0 ? roles : replicated, random);

function pickLink(replicated: readonly Address[], all: readonly Address[], random: () => number) {
  const first = pickRandom(replicated, random);
  const second = pickRandom(
    all.filter((address) => address !== first),
    random,
  );
  const [from, to] = random() < 0.5 ? [first, second] : [second, first];
  return { from, to };
}
