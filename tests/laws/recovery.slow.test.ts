import { describe, expect, test } from 'vitest';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import { writeLink } from '#engine/simulation/scenarios/link.ts';
import { viewingToMicros } from '#runs/playback/playground.ts';
import { catalogue } from '#worlds/registry/library.ts';
import type { Statement } from '#worlds/shared-state/model/sql/statement.ts';
import type { View } from '#worlds/shared-state/model/types.ts';
import { startBareRun } from '../support/leanRuns.ts';
import { openPlayground, type PlaygroundDriver, SETUP_IDS } from '../support/playground/driver.ts';
import { actAtRandom, createRandom } from '../support/playground/randomAction.ts';

/*
 * Liveness: once every fault has ended and the sliders are back, a playground does every new job again. The switches stay
 * as they were left. For a thorough run, set TEST_RUNS and TEST_SEED.
 */

const RUN_COUNT = Number(process.env.TEST_RUNS ?? 10);
const ACTION_COUNT = 30;

// In seconds of viewing. Timeouts run out, then the sample of new jobs arrives, and then it has time to finish.
const SETTLE_SECONDS = 60;
const SAMPLE_SECONDS = 20;
const FINISH_SECONDS = 1_800;

/** A state that outlasts its fault on purpose. With its remedy, the law holds again. */
type Exception = {
  readonly preset: string;
  readonly reason: string;
  readonly provoke: (player: PlaygroundDriver) => void;
  readonly applies: (player: PlaygroundDriver) => boolean;
  readonly remedy: (player: PlaygroundDriver) => void;
};

const WEB_APP_LIMITS = ['bulkhead', 'shed'];

const EXCEPTIONS: readonly Exception[] = [
  {
    preset: 'sandbox-overload',
    reason: 'a retry storm sustains itself, because three attempts for each job are more than the workers can do',
    provoke: (player) => player.choose('retry', 'immediate').slide('load', 8).wait(10),
    applies: (player) =>
      player.readOption('retry') !== 'none' &&
      player.readOption('budget') === 'off' &&
      player.readOption('limit') !== 'shed',
    remedy: (player) => player.flip('budget'),
  },
  {
    preset: 'sandbox-counter',
    // Rule 8 in the world's README: without an idle timeout, a silent connection keeps its locks.
    reason: 'an app that is removed after its crash keeps its lock until it connects again',
    provoke(player) {
      player.slide('apps', 2).perform({ do: 'crash', target: 'app-1' });
      const { wait } = player.playground.buttons.find(({ id }) => id === 'freeze-holder')!;
      while (!wait!.isReady(player.view)) player.wait(0.1);
      player.perform({ do: 'crash', target: 'app-2' }).slide('apps', 1);
    },
    applies: ({ view }) =>
      Object.entries(getProcess(view as View, 'database')!.data!.sessions).some(
        ([app, session]) => session.id !== undefined && !view.addresses().includes(app),
      ),
    remedy: (player) => player.slide('apps', 3).wait(5).slide('apps', 1),
  },
  {
    preset: 'sandbox-database',
    reason: 'with a transaction around each job, one app needs 3.25 s for it, and a job arrives every 2.9 s',
    provoke: (player) => player.choose('claim', 'skip-locked').slide('load', 2).wait(60),
    applies: (player) => ['for-update', 'skip-locked'].includes(player.readOption('claim')!),
    remedy: (player) => player.choose('claim', 'skip-locked').slide('apps', 2),
  },
  {
    preset: 'sandbox-stream',
    reason: 'a poison message stays in the log, and blocks its partition until there is a dead-letter topic',
    provoke: (player) => player.press('poison-next'),
    applies: (player) =>
      player.view.parameters.onFailure === 'block' &&
      (player.view.parameters.poisonItems as readonly number[]).length > 0,
    remedy: (player) => player.perform({ do: 'set', parameter: 'onFailure', value: 'deadLetter' }),
  },
  {
    preset: 'sandbox-stream',
    // Rule 7 in the world's README: a cooperative member sends no heartbeats while it works during a join.
    reason: 'a backlog fills each batch, which outlasts a cooperative member’s session, so the group keeps rebalancing',
    provoke: (player) =>
      player
        .flip('cooperative')
        .choose('commit', 'transaction')
        .slide('load', 8)
        .wait(10)
        .press('kill-consumer')
        .wait(10),
    applies: (player) => player.readOption('cooperative') === 'on',
    remedy: (player) => player.perform({ do: 'set', parameter: 'sessionTimeoutMs', value: 10_000 }),
  },
  {
    preset: 'sandbox-web-app',
    reason: 'a bulkhead or load shedding rejects a few requests of a healthy site too',
    provoke: (player) => player.flip('bulkhead'),
    applies: (player) => WEB_APP_LIMITS.some((id) => player.readOption(id) === 'on'),
    remedy(player) {
      for (const id of WEB_APP_LIMITS) player.choose(id, 'off');
    },
  },
  {
    preset: 'sandbox-web-app',
    reason: 'retries and abandoned requests keep the database overloaded, and so do the jobs of an import',
    provoke: (player) => player.press('stall-database').wait(20),
    applies: (player) => player.metric('retries') > 0 || player.metric('backlog') > 50,
    remedy: (player) => player.choose('deadlines', 'on').perform({ do: 'set', parameter: 'workerThreads', value: 2 }),
  },
];

const isCounterUpdate = (statement: Statement): boolean =>
  statement.kind === 'update' && statement.table === 'counters';

function endFaults(player: PlaygroundDriver, preset: string): void {
  // Acting also discards the actions that a rewind has left in the future.
  player.perform({ do: 'heal' }).wait(0.25);
  for (const { id } of player.view.rules()) player.perform({ do: 'heal', id });
  for (const target of player.view.addresses()) {
    const { status, slowFactor = 1 } = player.view.process(target) ?? {};
    if (slowFactor !== 1) player.perform({ do: 'slow', target, factor: 1 });
    if (status === 'paused') player.perform({ do: 'resume', target });
    if (status === 'crashed') player.perform({ do: 'restart', target });
  }
  for (const button of player.playground.buttons) if (button.isOn?.(player.view)) player.press(button.id);
  const untouched = openPlayground(preset);
  for (const { id } of player.playground.sliders) player.slide(id, untouched.readSlider(id)!.value);
  expect(player.wait(0.25).view.rules().length).toBe(0);
}

/** Raft's playground has no workers. There, a job is a client's request, and is done once the cluster has confirmed it. */
function getCreatedJobId({ kind, address, data }: TraceEntry): unknown {
  if (kind === 'operationInvoked') return `${address}:${data.number}`;
  // The counter's job is an update, which is done once the app's next statement has committed it.
  if (kind === 'statementExecuted' && isCounterUpdate(data.statement as Statement)) return `${data.by}:${data.seq}`;
  return kind === 'itemCreated' ? data.itemId : undefined;
}

function getDoneJobId({ kind, address, data }: TraceEntry): unknown {
  if (kind === 'operationReturned' && data.status === 'ok') return `${address}:${data.number}`;
  if (kind === 'statementExecuted' && (data.statement as Statement).kind === 'commit')
    return `${data.by}:${Number(data.seq) - 1}`;
  return kind === 'effectApplied' || kind === 'requestAnswered' ? data.itemId : undefined;
}

/** Runs on from the moment in view. Undefined if the playground recovers. */
function findStall({ state: { scenario, viewMicros } }: PlaygroundDriver): string | undefined {
  const toMicros = (seconds: number) => viewingToMicros(scenario, seconds * 1_000);
  const sampleFromMicros = viewMicros + toMicros(SETTLE_SECONDS);
  const sampleToMicros = sampleFromMicros + toMicros(SAMPLE_SECONDS);
  const sample: unknown[] = [];
  const undone = new Set<unknown>();
  const onEntry = (entry: TraceEntry) => {
    undone.delete(getDoneJobId(entry));
    const jobId = getCreatedJobId(entry);
    if (jobId === undefined) return;
    undone.add(jobId);
    if (entry.atMicros >= sampleFromMicros && entry.atMicros <= sampleToMicros) sample.push(jobId);
  };
  const run = startBareRun(scenario, { onEntry });
  run.runUntil(sampleToMicros);
  const describeStall = (what: string) => `${what}: ${writeLink(scenario, {}, catalogue)}`;
  if (sample.length === 0) return describeStall('no job arrives');
  // A backlog may take long to drain, but it must not keep growing. The margin is for batches and jobs in flight.
  const maxUndone = undone.size + sample.length;
  while (sample.some((jobId) => undone.has(jobId))) {
    if (undone.size > maxUndone) return describeStall('ever more jobs are not done');
    if (run.nowMicros > sampleToMicros + toMicros(FINISH_SECONDS)) return describeStall('a new job is never done');
    run.runUntil(run.nowMicros + toMicros(1));
  }
  return undefined;
}

describe.each(SETUP_IDS)('the playground of %s', (preset) => {
  test.each(Array.from({ length: RUN_COUNT }, (_, index) => index + 1))('recovers from random play %i', (number) => {
    const random = createRandom(`recovery:${preset}:${number}`);
    const player = openPlayground(preset);
    for (let count = 0; count < ACTION_COUNT; count++) {
      actAtRandom(player, random);
      // Mostly quick actions, but some faults last long enough to fill a queue or a limit.
      player.wait(10 * random() ** 4);
    }
    endFaults(player, preset);
    for (const exception of EXCEPTIONS)
      if (exception.preset === preset && exception.applies(player)) exception.remedy(player);
    expect(findStall(player)).toBeUndefined();
  });
});

test.each(EXCEPTIONS)('$preset still needs its exception: $reason', ({ preset, provoke, applies, remedy }) => {
  const player = openPlayground(preset);
  expect(applies(player)).toBe(false);
  provoke(player);
  endFaults(player, preset);
  expect(applies(player)).toBe(true);
  expect(findStall(player)).toBeDefined();
  remedy(player);
  expect(findStall(player)).toBeUndefined();
});

test('load shedding admits jobs again after a crashed worker has lost more than its limit', () => {
  const player = openPlayground('sandbox-balancer')
    .press('kill-worker')
    .wait(17)
    .flip('health')
    .perform({ do: 'set', parameter: 'openJobsLimit', value: 8 });
  endFaults(player, 'distribution');
  expect(findStall(player)).toBeUndefined();
});
