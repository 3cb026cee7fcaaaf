import { formatCount } from '#common/format/format.ts';
import type { Params } from '#worlds/streams/model/parameters.ts';
import { LINK_MS, type Replay } from '../replay.ts';
import { fillIn, RANGE_ASSIGNOR_NOTE, REPLAY_TEXTS } from '../replayTexts.ts';
import { ceilToSeconds, type JobTimes, type Setup } from '../rule.ts';
import { getWorstCaseMs } from '../timeLimit.ts';

export type KafkaSettings = Pick<
  Params,
  'maxPollRecords' | 'maxPollIntervalMs' | 'sessionTimeoutMs' | 'heartbeatMs' | 'autoCommitMs' | 'staticMembers'
> & {
  readonly assignor: Params['assignor'] | 'sticky';
  /** `enable.auto.commit`. In librdkafka, `offsetStore` decides while that is on. */
  readonly commit: Params['commit'];
  readonly offsetStore?: Params['commit'];
};
export type Kafka = Setup<KafkaSettings>;

/** How long the broker holds an empty fetch. */
const FETCH_WAIT_MS = 500;
/** The first consumers get their partitions after the group's initial delay and a round trip. */
const ASSIGNED_AFTER_MS = 100 + 2 * LINK_MS;
const ROUND_TRIP_MS = 2 * LINK_MS;
/** Shows that a batch in time stays so, if the whole backlog would take longer. */
const MAX_BACKLOG_MS = 4 * 3_600_000;

const isJava = ({ offsetStore }: Kafka): boolean => offsetStore === undefined;
export const isCooperativeJava = (setup: Kafka): boolean => isJava(setup) && setup.assignor === 'cooperativeSticky';

/** In a replay, a record also takes a round trip to save its result. */
export const addRoundTrip = ({ usualMs, longestMs }: JobTimes): JobTimes => ({
  usualMs: usualMs + ROUND_TRIP_MS,
  longestMs: longestMs + ROUND_TRIP_MS,
});

/** The shortest timeout that a batch must fit into. */
export const getBatchLimitMs = (setup: Kafka): number =>
  Math.min(setup.maxPollIntervalMs, isCooperativeJava(setup) ? setup.sessionTimeoutMs : Infinity);

/** Two consumers and six partitions. The run goes on after `busyUntilMs` until the group can have settled. */
function createReplay(
  setup: Kafka,
  busyUntilMs: number,
  replay: Pick<Replay, 'title' | 'watch' | 'headline' | 'parameters' | 'script'>,
): Replay {
  const untilMs = busyUntilMs + setup.sessionTimeoutMs + setup.heartbeatMs + 5_000;
  const commit = setup.commit === 'background' ? (setup.offsetStore ?? setup.commit) : setup.commit;
  const isSwapped = !isJava(setup) && setup.assignor === 'cooperativeSticky';
  return {
    ...replay,
    world: 'streams',
    watch: replay.watch + (isSwapped ? RANGE_ASSIGNOR_NOTE : ''),
    untilMs,
    tickMs: Math.min(setup.heartbeatMs, FETCH_WAIT_MS, commit === 'background' ? setup.autoCommitMs : untilMs),
    parameters: {
      ...setup,
      ...((isSwapped || setup.assignor === 'sticky') && { assignor: 'range' }),
      commit,
      consumers: 2,
      partitions: 6,
      linkMs: LINK_MS,
      arrivalRatePerSecond: 0,
      processingMs: setup.usualMs,
      // The replay itself makes records wait.
      maxWaitMs: Math.ceil(untilMs),
      ...replay.parameters,
    },
  };
}

/** Stops the consumers, fills the topic with two batches for each of two consumers, and starts them again. */
function createBacklog(original: Kafka) {
  const itemCount = Math.max(12, 4 * original.maxPollRecords);
  const ratePerSecond = Math.min(200, itemCount / 4);
  const startMs = 2_000 + ceilToSeconds((itemCount / ratePerSecond) * 1_000);
  const script: Replay['script'] = [
    { atMs: 500, do: 'stopAll' },
    { atMs: 1_000, do: 'set', parameter: 'arrivalRatePerSecond', value: ratePerSecond },
    { atMs: startMs, do: 'startAll' },
  ];
  // Joining and the first fetch each take a round trip.
  return { itemCount, startMs, script, firstRecordMs: startMs + ASSIGNED_AFTER_MS + ROUND_TRIP_MS };
}

/** Long enough to work off the backlog, but a hopeless run ends once it has repeated itself. */
function getBacklogMs(setup: Kafka, itemCount: number, jobs: JobTimes): number {
  const batchMs = getWorstCaseMs(setup.maxPollRecords, addRoundTrip(jobs));
  const limitMs = getBatchLimitMs(setup);
  const allMs = itemCount * addRoundTrip(jobs).usualMs + 2 * (jobs.longestMs - jobs.usualMs);
  return Math.min(
    allMs,
    batchMs > limitMs ? Math.min(3 * batchMs, 8 * limitMs) : Math.max(MAX_BACKLOG_MS, 3 * batchMs),
  );
}

const setJobTime = (atMs: number, value: number) => ({ atMs, do: 'set', parameter: 'processingMs', value }) as const;

export function replayBacklog(setup: Kafka, original: Kafka): Replay {
  const { itemCount, startMs, script } = createBacklog(original);
  return createReplay(setup, startMs + getBacklogMs(setup, itemCount, { ...setup, longestMs: setup.usualMs }), {
    title: fillIn(REPLAY_TEXTS.backlog.title, formatCount(setup.maxPollRecords)),
    watch: fillIn(REPLAY_TEXTS.backlog.watch, formatCount(itemCount)),
    headline: 'rebalances',
    parameters: { itemCount },
    script,
  });
}

export function replaySlowRecord(setup: Kafka, original: Kafka): Replay {
  const { usualMs, longestMs } = setup;
  if (longestMs > original.maxPollIntervalMs)
    return createReplay(setup, 1_000 + 2.5 * longestMs, {
      ...REPLAY_TEXTS.slowRecord,
      headline: 'rebalances',
      parameters: { processingMs: longestMs },
      script: [{ atMs: 1_000, do: 'submit' }],
    });
  const { itemCount, startMs, script, firstRecordMs } = createBacklog(original);
  return createReplay(setup, startMs + getBacklogMs(setup, itemCount, setup), {
    ...REPLAY_TEXTS.slowRecordInBatch,
    title: fillIn(REPLAY_TEXTS.slowRecordInBatch.title, formatCount(setup.maxPollRecords)),
    headline: 'rebalances',
    parameters: { itemCount },
    script: [...script, setJobTime(startMs, longestMs), setJobTime(firstRecordMs + longestMs / 2, usualMs)],
  });
}

/** The first batch lasts until the consumer has heard of the rebalance. It works on the second without heartbeats. */
export function replayJoinDuringBacklog(setup: Kafka, original: Kafka): Replay {
  const { usualMs, longestMs, maxPollRecords } = setup;
  const { itemCount, startMs, script, firstRecordMs } = createBacklog(original);
  const hasSlowRecord = original.maxPollRecords * usualMs <= original.sessionTimeoutMs;
  const jobs = hasSlowRecord ? setup : { usualMs, longestMs: usualMs };
  const batchEndMs = firstRecordMs + getWorstCaseMs(maxPollRecords, addRoundTrip(jobs));
  const slowRecords = [
    setJobTime(startMs, longestMs),
    ...(maxPollRecords === 1
      ? []
      : [
          setJobTime(firstRecordMs + longestMs / 2, usualMs),
          setJobTime(batchEndMs - LINK_MS - usualMs / 2, longestMs),
        ]),
    setJobTime(batchEndMs + longestMs / 2, usualMs),
  ];
  return createReplay(setup, startMs + getBacklogMs(setup, itemCount, jobs), {
    ...REPLAY_TEXTS.joinDuringBacklog,
    headline: 'rebalances',
    parameters: { itemCount, consumers: 1 },
    script: [
      ...script,
      { atMs: startMs + 200, do: 'set', parameter: 'consumers', value: 2 } as const,
      ...(hasSlowRecord && longestMs > usualMs ? slowRecords : []),
    ].sort((a, b) => a.atMs - b.atMs),
  });
}

export function replayCrashAfterCommit(setup: Kafka): Replay {
  // The record must be in progress both at the timer's first commit and at the crash.
  const commitMs = ASSIGNED_AFTER_MS + setup.autoCommitMs;
  const leadMs = Math.min(setup.usualMs / 2, setup.autoCommitMs / 2, 1_000);
  return createReplay(setup, commitMs + 2 * setup.usualMs, {
    ...REPLAY_TEXTS.crashAfterCommit,
    headline: 'lost',
    parameters: {},
    script: [
      { atMs: commitMs - leadMs - ROUND_TRIP_MS, do: 'submit' },
      { atMs: commitMs + leadMs / 2, do: 'crash', target: 'busy-consumer' },
    ],
  });
}
