import * as fc from 'fast-check';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { Params } from '#worlds/streams/model/parameters.ts';
import { world } from '#worlds/streams/world.ts';
import { range } from './streams.ts';

export const CHAOS_MS = 25_000;

/** The values that each parameter may have, at the start or later. Without any, it keeps its default. */
export type Choices = { readonly [Name in keyof Params]?: readonly Params[Name][] };

const CHOICES: Choices = {
  commit: ['before', 'after', 'auto', 'background', 'withResult'],
  autoCommitMs: [200, 1_000, 5_000],
  offsetReset: ['latest', 'earliest', 'none'],
  idempotent: [false, true],
  consumers: [1, 2, 3, 4, 6],
  maxPollRecords: [1, 2, 4, 8],
  maxPollIntervalMs: [1_000, 3_000, 10_000],
  onFailure: ['block', 'skip', 'deadLetter', 'retryTopic'],
  assignor: ['range', 'roundRobin', 'cooperativeSticky'],
  sessionTimeoutMs: [1_000, 3_000, 6_000, 15_000],
  heartbeatMs: [300, 1_000, 2_000],
  staticMembers: [false, true],
  partitions: [1, 2, 3, 6],
  key: ['customer', 'photo'],
  retentionMs: [0, 0, 0, 2_000, 6_000],
  arrivalRatePerSecond: [1.5, 2, 5],
  itemCount: [30],
  hotKey: [false, true],
  processingMs: [1, 100, 300, 900],
  poisonItems: [[], [3], [2, 8, 9]],
  poisonFailures: [0, 1, 2],
};

export const CONSUMERS = range(1, 6).map((number) => `consumer-${number}`);
export const SERVERS = ['broker', 'coordinator', 'result-store'];

const MESSAGE_KINDS =
  'submit submitted fetch records forward forwarded join joined heartbeat commit ok leave renewLeases leases leaseLost store stored';

type Step = Readonly<{ afterMs?: number; do: string } & Record<string, string | number | boolean>>;

/** Mostly multiples of the link delay, so that events coincide. */
const time = (maxMs: number) =>
  fc.oneof(
    { weight: 3, arbitrary: fc.integer({ min: 1, max: maxMs / 100 }).map((steps) => steps * 100) },
    { weight: 1, arbitrary: fc.integer({ min: 1, max: maxMs }) },
  );

const consumer = fc.constantFrom(...CONSUMERS.slice(0, 3));
const server = fc.constantFrom(...SERVERS);
const anyone = fc.oneof(consumer, consumer, server);
const duration = time(9_000);
const kind = fc.constantFrom(...MESSAGE_KINDS.split(' '));

export const CLEAN_STOPS: readonly fc.Arbitrary<readonly Step[]>[] = [
  fc.tuple(consumer, duration).map(([target, forMs]) => [{ do: 'terminate', target, forMs }]),
  fc.tuple(time(3_000), time(3_000)).map(([downMs, gapMs]) => [{ do: 'deploy', downMs, gapMs }]),
  fc.integer({ min: 1, max: 6 }).map((value) => [{ do: 'set', parameter: 'consumers', value }]),
];

export const FAULTS: readonly fc.Arbitrary<readonly Step[]>[] = [
  ...CLEAN_STOPS,
  fc.tuple(anyone, duration).map(([target, afterMs]) => [
    { do: 'crash', target },
    { do: 'restart', target, afterMs },
  ]),
  consumer.map((target) => [{ do: 'crash', target }]),
  fc.tuple(anyone, duration).map(([target, forMs]) => [{ do: 'pause', target, forMs }]),
  fc.tuple(consumer, server, fc.boolean(), fc.boolean(), duration).map(([one, other, isBack, bothWays, afterMs]) => {
    const link = isBack ? { from: other, to: one, bothWays } : { from: one, to: other, bothWays };
    return [
      { do: 'cut', ...link },
      { do: 'mend', ...link, afterMs },
    ];
  }),
  kind.map((kind) => [{ do: 'drop', kind }]),
  fc.tuple(kind, duration).map(([kind, byMs]) => [{ do: 'delay', kind, byMs }]),
];

const RESET = fc
  .nat(12)
  .map((offset): readonly Step[] => [
    ...CONSUMERS.map((target) => ({ do: 'terminate', target, forMs: 5_000 })),
    { do: 'resetOffsets', offset, afterMs: 4_000 },
  ]);

/** Random settings, with changes and faults in the first `CHAOS_MS`. */
export function arbitraryStreamsChaos(narrowed: Choices = {}, faults = [...FAULTS, RESET]): fc.Arbitrary<Scenario> {
  const choices = Object.entries({ ...CHOICES, ...narrowed }).map(
    ([name, values]) => [name, fc.constantFrom<Params[keyof Params]>(...values)] as const,
  );
  const change = fc.oneof(
    ...choices
      .filter(([parameter]) => parameter !== 'partitions' && parameter !== 'ownership')
      .map(([parameter, values]) => values.map((value) => [{ do: 'set', parameter, value }])),
  );
  const steps = fc.oneof({ weight: 3, arbitrary: fc.oneof(...faults) }, { weight: 1, arbitrary: change });
  const plans = fc.array(fc.tuple(time(CHAOS_MS - 9_000), steps), { maxLength: 14, size: 'max' });
  return fc.tuple(fc.record(Object.fromEntries(choices)), plans).map(([parameters, plans]) => ({
    ...{ format: 1, world: world.id, title: '', seed: 1, untilMs: CHAOS_MS, speed: 1 },
    parameters: { ...getDefaultParameters(world), ...parameters },
    script: plans
      .flatMap(([atMs, steps]) =>
        (steps as readonly Step[]).map(({ afterMs = 0, ...command }) => ({ ...command, atMs: atMs + afterMs })),
      )
      .sort((a, b) => a.atMs - b.atMs),
  }));
}
