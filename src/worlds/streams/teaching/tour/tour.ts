import { formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { capitalize } from '#common/utils/text.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { Address, Command, ParamOverrides } from '#engine/simulation/kernel/types.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { continueFrom, openMoment } from '#engine/tours/moment.ts';
import { at, setAll, startFrom } from '#engine/tours/start.ts';
import type { Beat, Preparation, Start, Tap, Tour } from '#engine/tours/tour.ts';
import { getStopwatch } from '#engine/tours/trial.ts';
import { RESULT_STORE } from '../../../common/model/addresses.ts';
import type { Streams } from '../../model/types.ts';
import { PRODUCER } from '../../picture/arrangement.ts';
import { catalogue } from '../../play.ts';
import { drawStream, getName, type Part } from './parts.ts';
import { readStream, type Stream } from './stream.ts';

type StreamBeat = Beat<Stream, Part>;

const CONSUMER = 'consumer-1';
const CONSUMERS = [CONSUMER, 'consumer-2'];
const SESSION_TIMEOUT_MS = 4_000;
/** A time between the last run's two bursts, so that only the first one expires. */
const KEPT_SINCE_MS = 3_000;
/** A burst reaches the log between two fetches, so that a consumer gets it as one batch. */
const BURST_RATE = 40;
/** Simulated seconds per second, at which a burst's records can be told apart. */
const BURST_SPEED = 0.2;
/** Long enough to see that the consumer is down. */
const DOWN_MS = 1_000;
const OPENS_AT_MS = 1_000;

/**
 * Records come only when the reader sends them. The preset's picture shows each photo in the album. A static member
 * resumes without waiting for the session timeout, which the story introduces last.
 */
const start = (parameters: ParamOverrides<Streams>, script: readonly ScenarioEntry<Streams>[] = []): Start =>
  startFrom<Streams>(catalogue, 'commit-after', {
    opensAtMs: OPENS_AT_MS,
    script,
    parameters: {
      arrivalRatePerSecond: 0,
      partitions: 1,
      consumers: 1,
      maxPollRecords: 3,
      processingMs: 600,
      linkMs: 200,
      staticMembers: true,
      sessionTimeoutMs: SESSION_TIMEOUT_MS,
      heartbeatMs: 500,
      ...parameters,
    },
  });

const set = setAll<Streams>;
const name = (consumer: Address): string => consumer.replace('-', ' ');
const record = (id: number): string => `record {job:${id}}`;

/** Raises the producer's limit, because a record that is submitted by hand has a long number. */
const submitUpTo = (itemCount: number, arrivalRatePerSecond = BURST_RATE): Command[] =>
  set({ itemCount, arrivalRatePerSecond });

const send = (commands: readonly Command[]): Tap<Stream> => ({
  verb: 'send',
  targets: () => [PRODUCER],
  commands: () => commands,
});

const betweenFetches: Preparation<Stream> = { until: ({ isEmptyReplyInFlight }) => isEmptyReplyInFlight };

const isWorkingAfter =
  (savedCount: number) =>
  ({ album, working }: Stream): boolean =>
    album.length === savedCount && working.length === 1;

/** Skips to where the consumer has saved two photos of three, and works on the last. */
const toLastOfBatch: readonly Preparation<Stream>[] = [
  betweenFetches,
  { commands: () => submitUpTo(3), until: isWorkingAfter(2), lingerMs: 200 },
];

const killBriefly: Tap<Stream> = {
  verb: 'kill',
  targets: () => [CONSUMER],
  commands: (target, { nowMs }) => [
    { do: 'crash', target },
    { do: 'restart', target, atMs: nowMs + DOWN_MS },
  ],
};

const log: readonly StreamBeat[] = [
  {
    id: 'append',
    start: start({}),
    prepare: [betweenFetches],
    ask: 'For each photo upload, your app, the **producer**, sends a **record** to a **broker** like **Kafka**. Tap the producer to send three.',
    tap: send(submitUpTo(3)),
    until: ({ appended }) => appended === 3,
    speed: BURST_SPEED,
    result: 'The broker appends each record to a **log**, or **stream**. A record’s position is its **offset**.',
  },
  {
    id: 'read',
    reveal: ['consumer'],
    ask: 'A service that reads the log is a **consumer**. When this one has saved all three photos, how many records will be left in the log?',
    bet: { options: ['All three', 'None'], outcome: ({ log }) => (log.kept === 3 ? 'All three' : 'None') },
    watch: 'It reads all three as one batch.',
    until: ({ album }) => album.length === 3,
    speed: 1,
    result:
      'A queue deletes finished jobs, but a stream keeps its records, so other services can read them too. The ticks are only for you: the broker doesn’t track them.',
  },
  {
    id: 'commit',
    reveal: ['commits'],
    watch: 'So the consumer needs a bookmark.',
    until: ({ log }) => log.committed === 3,
    speed: 0.25,
    result:
      'The consumer reads a few records, a batch. Then it **commits** a bookmark to the broker: the next offset to read. The faded records are still there.',
  },
];

const TURN = { records: 20, crashesOn: 12, deadlineMs: 10_000, maxDuplicates: 3 } as const;

/** The consumer crashes on the same record, whenever it gets there. */
function startBacklog(maxPollRecords: number): Start {
  const parameters = {
    maxPollRecords,
    processingMs: 50,
    linkMs: 100,
    itemCount: TURN.records,
    arrivalRatePerSecond: 100,
  };
  const { micros } = continueFrom(openMoment(start(parameters)), {
    commands: [],
    until: (instant) => isWorkingAfter(TURN.crashesOn - 1)(readStream(instant)),
    lingerMs: 20,
  });
  return start(parameters, [
    { atMs: microsToMs(micros), do: 'crash', target: CONSUMER },
    { atMs: microsToMs(micros) + DOWN_MS, do: 'restart', target: CONSUMER },
    // The run must have an event at the deadline to stop on.
    ...at<Streams>(OPENS_AT_MS + TURN.deadlineMs, set({ arrivalRatePerSecond: 0 })),
  ]);
}

const chooseBatch: StreamBeat = {
  id: 'choose-batch',
  ask: `The consumer will crash again. Choose a batch size that saves ${TURN.records} photos within ${formatMs(TURN.deadlineMs)}, with at most ${TURN.maxDuplicates} {duplicate:duplicates}.`,
  until: (now) => now.saved === TURN.records || now.nowMs >= OPENS_AT_MS + TURN.deadlineMs,
  speed: 1.2,
  turn: {
    label: 'Batch size',
    values: [1, 2, 3, 4, 6, 12],
    format: (size) => formatCounted(size, 'record'),
    initial: 12,
    good: 4,
    start: startBacklog,
    figure: getStopwatch(OPENS_AT_MS),
    judge(now) {
      const duplicates = `{duplicate:${formatCounted(now.duplicates, 'duplicate')}}`;
      if (now.duplicates > TURN.maxDuplicates)
        return {
          isMet: false,
          text: `Too big: ${duplicates}, and the goal is at most ${TURN.maxDuplicates}. A crash repeats everything since the last commit, so try a smaller batch.`,
          highlight: [RESULT_STORE],
        };
      if (now.saved < TURN.records)
        return {
          isMet: false,
          text: `Too small: only ${now.saved} of ${TURN.records} are saved after ${formatMs(TURN.deadlineMs)}. The consumer keeps stopping to commit and poll, so try a bigger batch.`,
          highlight: [CONSUMER],
        };
      return {
        isMet: true,
        text: `In time, with only ${duplicates}. Tiny batches repeat less, but they waste time on commits, and even a single record can repeat.`,
      };
    },
  },
};

const crashes: readonly StreamBeat[] = [
  {
    id: 'crash',
    prepare: [{ commands: () => submitUpTo(6), until: isWorkingAfter(5), lingerMs: 200 }],
    ask: 'Of three new records, the consumer has saved two. Tap to kill it during the third.',
    tap: { ...killBriefly, commands: (target) => [{ do: 'crash', target }] },
  },
  {
    id: 'at-least-once',
    ask: 'The consumer will restart. How many photos will the album get twice?',
    bet: {
      options: ['None', 'One', 'Two'],
      commands: () => [{ do: 'restart', target: CONSUMER }],
      outcome: ({ duplicates }) => ['None', 'One', 'Two'][duplicates]!,
    },
    watch: 'Watch where it resumes.',
    until: ({ album }) => album.length === 6,
    speed: 1,
    result:
      'It resumed at the committed offset, 3, so the album has two {duplicate:duplicates}. That’s **at-least-once delivery**: a crash can repeat records.',
    highlight: () => [RESULT_STORE],
  },
  chooseBatch,
  {
    id: 'commit-first',
    start: start({ commit: 'before' }),
    prepare: toLastOfBatch,
    ask: 'To avoid repeats, this consumer commits before it does the work. Tap to kill it during its third photo.',
    tap: killBriefly,
    watch: 'It restarts by itself.',
    until: ({ polling }) => polling.length === 1,
    lingerMs: 300,
    result:
      'It resumed at offset 3, so it skipped the unfinished photo. That’s **at-most-once delivery**: nothing repeats, but work can be {failed:lost}.',
  },
  {
    id: 'rewind',
    prepare: [{ commands: () => [{ do: 'stopAll' }], until: ({ log }) => log.owner === undefined }],
    ask: 'But that record is still in the log. We’ve stopped the consumer, so that you can move its bookmark back.',
    press: {
      label: 'Rewind to offset 2',
      commands: () => [{ do: 'resetOffsets', offset: 2 }, { do: 'startAll' }],
    },
    watch: 'It restarts at offset 2.',
    until: ({ album }) => album.length === 3,
    speed: 1.2,
    result: 'The photo is saved after all. Reading old records again is a **replay**, which a plain queue can’t do.',
    highlight: () => [RESULT_STORE],
  },
  {
    id: 'idempotent',
    start: start({ idempotent: true }),
    prepare: toLastOfBatch,
    ask: 'It’s safer to commit after the work, and let the album ignore photos that it already has. Kill the consumer once more.',
    tap: killBriefly,
    watch: 'It restarts, and repeats the batch.',
    until: ({ log }) => log.committed === 3,
    speed: 1.2,
    result:
      'Two records were repeated, but the album has each photo once. Work that’s safe to repeat is **idempotent**.',
    highlight: () => [RESULT_STORE],
  },
];

const scaling: readonly StreamBeat[] = [
  {
    id: 'lag',
    start: start({ maxPollRecords: 1, processingMs: 400 }),
    ask: 'Now it’s a busy day. Tap the producer to send more than the consumer can handle.',
    tap: send(submitUpTo(0, 2)),
    until: ({ appended, working }) => appended >= 7 && working.length === 1,
    speed: 1,
    showAfterQuestion: ['lag'],
    result: ({ log }) =>
      `The consumer is falling behind: ${log.lag} records lie beyond its committed offset. That number is its **consumer lag**.`,
  },
  {
    id: 'group',
    reveal: ['lag', 'group'],
    ask: 'To share the work, copies of a service form a **consumer group**. With a second consumer, how fast will this group read the log?',
    bet: {
      options: ['Twice as fast', 'No faster'],
      commands: () => set({ consumers: 2 }),
      outcome: ({ polling, log }) => (log.owner === CONSUMER && polling.length === 1 ? 'No faster' : 'Twice as fast'),
    },
    watch: 'Consumer 2 joins the group.',
    until: ({ appended, working }) => appended >= 14 && working.length > 0,
    speed: 1,
    result:
      'A group gives each log to just one consumer, which keeps the records in order. So consumer 2 is idle, and the lag keeps growing.',
    highlight: () => ['consumer-2'],
  },
  {
    id: 'keys',
    start: start({ partitions: 2, consumers: 2, staticMembers: false }),
    prepare: [betweenFetches],
    reveal: ['partitions', 'numbers'],
    showAfterQuestion: ['keys'],
    ask: 'So split the log into **partitions**, together called a **topic**. Two partitions can keep at most two consumers busy. Tap the producer to send six photos.',
    tap: send(submitUpTo(6)),
    until: ({ appended }) => appended === 6,
    speed: BURST_SPEED,
    result:
      'A hash of the record’s **key**, here the customer’s name, picks its partition. So Ada’s records all go to partition 1, unless you add partitions.',
    highlight: () => ['record 1'],
  },
  {
    id: 'order',
    reveal: ['keys'],
    ask: `The photos are numbered in the order of sending. Which will reach the album first, ${record(3)} or ${record(4)}?`,
    bet: {
      options: ['Record 3', 'Record 4'],
      outcome: ({ album }) => `Record ${album.find((id) => id === 3 || id === 4)}`,
    },
    watch: 'Now both consumers have work.',
    until: ({ album }) => album.length === 4,
    result: `${capitalize(record(4))} overtook ${record(3)}, because **ordering** holds only within a partition. If records must stay in order, give them the same key.`,
    highlight: () => ['record 3', 'record 4'],
  },
];

const findPartitionOf = ({ partitions }: Stream, consumer: Address): number =>
  partitions.findIndex(({ owner }) => owner === consumer);

/** The partition whose owner has changed since the beat began. */
const findMoved = ({ partitions }: Stream, before: Stream): number =>
  partitions.findIndex(({ owner }, partition) => owner !== before.partitions[partition]!.owner);

const takeover: readonly StreamBeat[] = [
  {
    id: 'session-timeout',
    prepare: [{ until: ({ polling }) => polling.length === 2 }],
    ask: 'Six more records are coming. Tap either consumer to kill it for good.',
    tap: {
      verb: 'kill',
      targets: () => CONSUMERS,
      commands: (target) => [{ do: 'crash', target }, ...submitUpTo(12, 12)],
    },
    until: ({ appended, working }) => appended === 12 && working.length === 1,
    lingerMs: 200,
    result: (now, { tapped }) =>
      `Nobody reads partition ${findPartitionOf(now, tapped[0]!)} now. The group only notices a crash after a long silence, the **session timeout**: ${SESSION_TIMEOUT_MS / 1_000} s here, and 45 s by default in Kafka.`,
    highlight: (_, { tapped }) => tapped,
  },
  {
    id: 'rebalance',
    reveal: ['session'],
    watch: 'The crashed consumer’s border counts down the timeout.',
    until: ({ partitions, working }) => partitions.every(({ owner }) => owner !== undefined && owner === working[0]),
    lingerMs: 200,
    speed: 1.3,
    result: (now, { before }) =>
      `Then the group reassigns its partitions, in a **rebalance**. ${capitalize(name(now.working[0]!))} takes over partition ${findMoved(now, before)}, from its committed offset.`,
    highlight: ({ working }) => working,
  },
];

const ending: readonly StreamBeat[] = [
  {
    id: 'other-groups',
    until: ({ partitions }) => partitions.every(({ lag }) => lag === 0),
    speed: 1,
    result:
      'The group catches up. Another service would be a group with its own bookmarks. Unless you say otherwise, a new group starts at the log’s end.',
  },
  {
    id: 'retention',
    ask: 'But disks fill up, so the broker can’t keep records forever.',
    press: {
      label: 'Limit their age',
      commands: ({ nowMs }) => set({ retentionMs: Math.round(nowMs) - KEPT_SINCE_MS }),
    },
    until: ({ expired }) => expired > 0,
    result:
      'The oldest records are gone. The broker deletes them after the **retention** period, whether or not anyone has read them. Kafka’s default is 7 days.',
  },
  {
    id: 'at-work',
    result:
      'You’ll also meet streams in Amazon Kinesis and Azure Event Hubs. There, a commit is called a **checkpoint**.',
  },
  {
    id: 'checks',
    tags: ({ log }) => [{ address: log.owner!, words: 'commit after', tone: 'working' }],
    result:
      'At work, check that consumers commit after the work, because automatic commits may not. Make the work safe to repeat, and set an alert on the lag.',
  },
  {
    id: 'end',
    result: 'Now break it yourself. In the playground, records keep coming, and you choose the faults and the fixes.',
  },
];

export const tour: Tour<Stream, Part> = {
  speed: 0.8,
  closeUpMs: 500,
  read: readStream,
  draw: drawStream,
  getName,
  beats: [...log, ...crashes, ...scaling, ...takeover, ...ending],
};
