import { describe, expect, it } from 'vitest';
import { type AnyStateMachine, type AnyStateNode, StateMachine } from 'xstate';
import { createSimulation } from '#engine/simulation/kernel/simulation.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { KernelWorld, Parameters, Process, ScriptEntry } from '#engine/simulation/kernel/types.ts';
import type { MachineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import { toKernelScript } from '#engine/simulation/scenarios/scenario.ts';
import { playToVerdict } from '#page/features/session/playToVerdict.ts';
import * as sharing from '#worlds/load-balancing/model/protocol/index.ts';
import { world as distribution } from '#worlds/load-balancing/world.ts';
import * as raft from '#worlds/raft/model/protocol/index.ts';
import { world as replicatedQueue } from '#worlds/raft/world.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import * as app from '#worlds/shared-state/model/protocol/app.machine.ts';
import * as database from '#worlds/shared-state/model/protocol/database.machine.ts';
import * as jobQueue from '#worlds/shared-state/model/protocol/queue.machine.ts';
import { world as sharedState } from '#worlds/shared-state/world.ts';
import * as broker from '#worlds/streams/model/protocol/broker.machine.ts';
import * as consumer from '#worlds/streams/model/protocol/consumer.machine.ts';
import * as coordinator from '#worlds/streams/model/protocol/coordinator.machine.ts';
import { world as streams } from '#worlds/streams/world.ts';
import { world as webApp } from '#worlds/web-app/world.ts';
import * as queue from '#worlds/work-queue/model/protocol/index.ts';
import { world as workQueue } from '#worlds/work-queue/world.ts';
import { compareWithXState } from '../../../support/compareWithXState.ts';

const WEB_APP = webApp.processes.flatMap((one) =>
  'process' in one ? [one.process, (one.process as MachineProcess<unknown>).machine] : [],
);

const EXPORTED = [queue, sharing, raft, broker, consumer, coordinator, app, database, jobQueue, WEB_APP].flatMap(
  (protocol): readonly unknown[] => Object.values(protocol),
);

/** The machines of the queue, of shared work, of Raft, of streams, of shared state and of the web app. */
const MACHINES = EXPORTED.filter((one) => one instanceof StateMachine);

/** Of viewing time, so a scenario that plays faster is compared for longer. */
const PRESET_MS = 10_000;

/** States in which the two have been compared, by machine. */
const seen = new Map<AnyStateMachine, Set<string>>(MACHINES.map((machine) => [machine, new Set()]));

const paired = new Map<Process, Process>();

/** A world may wrap one of these processes, for example to change its parameters. Such wrappers are not compared. */
const unwrapped = new Set(EXPORTED);

/** Returns a cached process that runs both our interpreter and XState, and compares them. */
function withXStateComparison(process: Process): Process {
  const { machine } = process as MachineProcess<unknown>;
  if (!unwrapped.has(process)) return process;
  const known = paired.get(process);
  if (known !== undefined) return known;
  const pair = compareWithXState(process, machine, (state) => seen.get(machine)?.add(state));
  paired.set(process, pair);
  return pair;
}

/** The same world, with every process compared against XState. */
function createComparedWorld(world: KernelWorld): KernelWorld {
  return {
    ...world,
    processes: (parameters) =>
      world.processes(parameters).map((member) => ({ ...member, process: withXStateComparison(member.process) })),
  };
}

/** Runs a world with and without the comparison, which throws at the first difference. */
function compare(world: KernelWorld, parameters: Parameters, seed: number, script: readonly ScriptEntry[], ms: number) {
  const run = (one: KernelWorld) => {
    const simulation = createSimulation({ world: one, parameters, seed, script, hash: true });
    simulation.runUntil(msToMicros(ms));
    return { hash: simulation.hash(), events: simulation.eventCount };
  };
  const { hash, events } = run(createComparedWorld(world));
  expect(events).toBeGreaterThan(10);
  expect(hash).toBe(run(world).hash);
}

/** Crashes the leader every two seconds, and restarts crashed servers a second later. */
function repeatedLeaderCrashes(untilMs: number): readonly ScriptEntry[] {
  const script: ScriptEntry[] = [];
  for (let ms = 2_000; ms < untilMs; ms += 2_000) {
    script.push({ atMicros: msToMicros(ms), command: { do: 'crash', target: 'leader' } });
    for (let n = 1; n <= 5; n++) {
      script.push({ atMicros: msToMicros(ms + 1_000), command: { do: 'restart', target: `server-${n}` } });
    }
  }
  return script;
}

describe('every machine matches XState at every step of a full run', () => {
  it.each(catalogue.presets.map((preset) => [preset.preset!, preset] as const))('%s', (_, preset) => {
    const world = getWorld(preset.world)!;
    const { parameters, seed, untilMs, speed, opensAtMs = 0 } = preset;
    // A run by hand does nothing without its steps.
    const played = parameters.byHand ? playToVerdict(world, preset).scenario : preset;
    compare(
      world.kernel,
      parameters,
      seed,
      toKernelScript(played, world),
      Math.min(untilMs, opensAtMs + PRESET_MS * Math.max(1, speed)),
    );
  });

  it.each([false, true])('five servers with repeated leader crashes, pre-vote %s', (preVote) => {
    const parameters = { ...getDefaultParameters(replicatedQueue), operationIntervalMs: 200, preVote };
    compare(replicatedQueue.kernel, parameters, 7, repeatedLeaderCrashes(30_000), 30_000);
  });

  it('a work queue that is full, then polled, then scaled down', () => {
    const parameters = {
      ...getDefaultParameters(workQueue),
      producers: 2,
      workers: 3,
      arrivalRatePerSecond: 8,
      queueCapacity: 4,
    };
    const sets = { longPollMs: 0, pollIntervalMs: 100, arrivalRatePerSecond: 1 };
    const less = { dependencyConcurrency: 0, producers: 1, workers: 1 };
    const script = [
      ...setParametersAt(10_000, { dependencyConcurrency: 2 }),
      ...setParametersAt(20_000, sets),
      ...setParametersAt(40_000, less),
    ];
    compare(workQueue.kernel, parameters, 7, script, 60_000);
  });

  const deploy = [{ atMicros: msToMicros(3_000), command: { do: 'deploy' } }];

  it.each(['finish', 'release', 'ignore'])('a deploy of busy and idle workers, with onTerminate %s', (onTerminate) => {
    const parameters = { ...getDefaultParameters(workQueue), onTerminate, processingMs: 5_000, gracePeriodMs: 3_000 };
    for (const arrivalRatePerSecond of [0, 1])
      compare(workQueue.kernel, { ...parameters, arrivalRatePerSecond }, 7, deploy, 30_000);
  });

  it('a deploy with a pre-stop wait', () => {
    const parameters = { ...getDefaultParameters(distribution), routingDelayMs: 2_000, preStopMs: 1_000 };
    compare(distribution.kernel, parameters, 7, deploy, 30_000);
  });

  it('a cluster that its clients and workers leave', () => {
    const parameters = { ...getDefaultParameters(replicatedQueue), clients: 3, workers: 3 };
    compare(replicatedQueue.kernel, parameters, 7, setParametersAt(10_000, { clients: 1, workers: 1 }), 20_000);
  });

  it.each(sharing.policies.map(({ id }) => id))('workers that join and leave, with the policy %s', (dispatchPolicy) => {
    const parameters = {
      ...getDefaultParameters(distribution),
      dispatchPolicy,
      arrivalRatePerSecond: 5,
      clientTimeoutMs: 4_000,
    };
    const script = [
      ...setParametersAt(5_000, { workers: 2, openJobsLimit: 12 }),
      ...setParametersAt(10_000, { workers: 6, whenFull: 'wait', linkMs: 20, brokenWorkers: [3] }),
      ...setParametersAt(20_000, { workers: 1, arrivalRatePerSecond: 0, dispatchPolicy: 'workStealing' }),
    ];
    compare(distribution.kernel, parameters, 7, script, 60_000);
  });

  it('circuit breakers, health checks and autoscaling, with client retries', () => {
    const parameters = {
      ...getDefaultParameters(distribution),
      ...{ arrivalRatePerSecond: 5, clientTimeoutMs: 2_000, maxAttempts: 3, retryBudget: 0.5, brokenWorkers: [3] },
      ...{ breakerFailures: 2, healthCheckMs: 1_000, healthTimeoutMs: 500, scaleEveryMs: 2_000, workerStartMs: 3_000 },
    };
    compare(distribution.kernel, parameters, 7, setParametersAt(20_000, { arrivalRatePerSecond: 0.5 }), 60_000);
  });

  it.each(['range', 'cooperativeSticky'])('a consumer group that grows, fails and shrinks, with %s', (assignor) => {
    const parameters = { ...getDefaultParameters(streams), assignor, poisonItems: [3, 20], onFailure: 'retryTopic' };
    const script = [
      ...setParametersAt(5_000, { consumers: 4, commit: 'auto' }),
      ...setParametersAt(10_000, { processingMs: 3_000, maxPollIntervalMs: 2_000, retentionMs: 3_000 }),
      ...setParametersAt(20_000, { consumers: 1, processingMs: 100, commit: 'before', onFailure: 'block' }),
    ];
    compare(streams.kernel, parameters, 7, script, 30_000);
  });

  it('apps that lose their transactions, and are scaled in', () => {
    const parameters = { ...getDefaultParameters(sharedState), claiming: 'forUpdate', idleTimeoutMs: 1_000 };
    compare(sharedState.kernel, parameters, 7, setParametersAt(15_000, { apps: 1 }), 20_000);
  });

  it('a web app whose queues fill up, and whose servers are scaled in', () => {
    const parameters = { ...getDefaultParameters(webApp), queryMs: 900, queueLimit: 3 };
    compare(webApp.kernel, parameters, 7, setParametersAt(15_000, { servers: 1 }), 30_000);
  });

  it('has covered every stable state of every machine', () => {
    const missed = MACHINES.flatMap((machine) =>
      getLeafStates(machine.root)
        .filter(({ always }) => always?.at(-1) === undefined || always.at(-1)!.guard !== undefined)
        .map((leaf) => leaf.path.join('.'))
        .filter((name) => name !== 'off' && !seen.get(machine)!.has(name))
        .map((name) => `${machine.id}: ${name}`),
    );
    expect(missed).toEqual([]);
  });
});

/** Script entries that set these parameters at one time. */
function setParametersAt(atMs: number, values: Parameters): readonly ScriptEntry[] {
  return Object.entries(values).map(([parameter, value]) => ({
    atMicros: msToMicros(atMs),
    command: { do: 'set', parameter, value },
  }));
}

function getLeafStates(node: AnyStateNode): readonly AnyStateNode[] {
  const children = Object.values(node.states) as AnyStateNode[];
  return children.length === 0 ? [node] : children.flatMap(getLeafStates);
}
