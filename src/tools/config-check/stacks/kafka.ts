import { formatCount } from '#common/format/format.ts';
import { capitalize } from '#common/utils/text.ts';
import { FAILURES } from '../failures.ts';
import { formatKeys } from '../fields.ts';
import { FIX_CODES } from '../fixCodes.ts';
import {
  AT_ANY_JOB_TIME,
  type Candidate,
  type ConfigProblem,
  type ConfigRule,
  ceilToSeconds,
  type JobTimes,
  type StackCheck,
  time,
  validityRule,
  when,
} from '../rule.ts';
import { formatWorstCase, getSafeBatchSize, getWorstCaseMs, HEADROOM, judgeTimeLimit } from '../timeLimit.ts';
import { getKafkaClient, getKafkaFields, getSpringClient } from './kafkaKeys.ts';
import {
  addRoundTrip,
  getBatchLimitMs,
  isCooperativeJava,
  type Kafka,
  type KafkaSettings,
  replayBacklog,
  replayCrashAfterCommit,
  replayJoinDuringBacklog,
  replaySlowRecord,
} from './kafkaReplays.ts';

/** librdkafka's CONFIGURATION.md, `max.poll.interval.ms`. A fix for Java stays below it too. */
const MAX_POLL_INTERVAL_MS = 86_400_000;

function describeBatch(count: number, jobs: JobTimes): string {
  const isEven = jobs.longestMs === jobs.usualMs;
  if (count === 1) return `${isEven ? 'A' : 'Your longest'} record takes ${time(jobs.longestMs)}`;
  return `A full batch${isEven ? '' : ' with your longest record'} takes ${formatWorstCase(count, jobs)}`;
}

const getBatchLimit = (count: number) =>
  ({
    count,
    noun: 'record',
    describeWork: (jobs: JobTimes) => describeBatch(count, jobs),
    rule: count === 1 ? 'A poll returns one record' : `A poll returns up to ${formatCount(count)} records`,
  }) as const;

/** The timeouts that a full batch exceeds, each raised. */
function raiseTimeouts(setup: Kafka): Partial<KafkaSettings> {
  const replayedMs = getWorstCaseMs(setup.maxPollRecords, addRoundTrip(setup));
  const roomyMs = Math.max(HEADROOM * getWorstCaseMs(setup.maxPollRecords, setup), 1.5 * replayedMs);
  const enoughMs = Math.min(MAX_POLL_INTERVAL_MS, ceilToSeconds(roomyMs));
  // librdkafka demands that.
  const pollMs = setup.offsetStore === undefined ? enoughMs : Math.max(enoughMs, setup.sessionTimeoutMs);
  return {
    ...(replayedMs >= setup.maxPollIntervalMs && { maxPollIntervalMs: pollMs }),
    ...(isCooperativeJava(setup) && replayedMs >= setup.sessionTimeoutMs && { sessionTimeoutMs: enoughMs }),
  };
}

function getBatchCandidates(setup: Kafka): readonly Candidate<KafkaSettings>[] {
  const limitMs = getBatchLimitMs(setup);
  const replayed = addRoundTrip(setup);
  const maxPollRecords = getSafeBatchSize(limitMs, replayed);
  const withLongest = setup.longestMs > setup.usualMs ? ' with your longest record' : '';
  const smaller = {
    changes: { maxPollRecords },
    note: (fixed: Kafka) =>
      `A full batch${withLongest} then takes ${time(getWorstCaseMs(fixed.maxPollRecords, fixed))}.`,
    code: FIX_CODES.smallerBatch,
  };
  const longer = (changes: Partial<KafkaSettings>) => ({
    changes,
    note:
      changes.sessionTimeoutMs === undefined
        ? 'A consumer that hangs is then replaced later.'
        : 'A crashed consumer is then replaced later.',
    // No recipe raises the session timeout.
    code: changes.sessionTimeoutMs === undefined ? FIX_CODES.longerPollInterval : undefined,
  });
  if (replayed.longestMs < limitMs) return [smaller, longer(raiseTimeouts(setup))];
  // Even one record takes too long. The batch shrinks only if it is most of what the timeouts would have to cover.
  const count = Math.min(setup.maxPollRecords, getSafeBatchSize(2 * HEADROOM * setup.longestMs, setup));
  const size = setup.usualMs >= limitMs ? 1 : count;
  return [longer({ ...raiseTimeouts({ ...setup, maxPollRecords: size }), maxPollRecords: size })];
}

const rebalanceLoop: ConfigProblem<KafkaSettings> = {
  id: 'rebalance-loop',
  title: 'A backlog starts a rebalance loop',
  failure: FAILURES.maxPollExceeded,
  createReplay: replayBacklog,
  getCandidates: getBatchCandidates,
};

const slowRecord: ConfigProblem<KafkaSettings> = {
  ...rebalanceLoop,
  id: 'slow-record',
  title: 'One slow record breaks the max poll interval',
  createReplay: replaySlowRecord,
};

const pollLimit: ConfigRule<KafkaSettings> = {
  title: rebalanceLoop.title,
  judge: ({ values, known, jobs }) =>
    judgeTimeLimit(jobs, {
      limitMs: values.maxPollIntervalMs,
      ...getBatchLimit(values.maxPollRecords),
      limit: `the max poll interval is ${time(values.maxPollIntervalMs)}`,
      problem: rebalanceLoop,
      slowProblem: slowRecord,
      consequence: `The consumer drops out of the group while it works, and the group rebalances. Work that was not committed by then is repeated.${known.staticMembers ? ' A static member causes the rebalance only if its session then expires too.' : ''}`,
    }),
};

const cooperativeSession: ConfigProblem<KafkaSettings> = {
  ...rebalanceLoop,
  id: 'cooperative-session',
  title: 'A batch outlasts the session in a rebalance',
  failure: FAILURES.batchOutlastsSession,
  createReplay: replayJoinDuringBacklog,
};

// From its join until a poll reads the answer, a cooperative Java consumer sends no heartbeats.
const sessionLimit: ConfigRule<KafkaSettings> = {
  title: cooperativeSession.title,
  judge: ({ values, jobs }) =>
    values.assignor !== 'cooperativeSticky'
      ? undefined
      : judgeTimeLimit(jobs, {
          limitMs: values.sessionTimeoutMs,
          ...getBatchLimit(values.maxPollRecords),
          limit: `in a cooperative rebalance it must fit into the session timeout of ${time(values.sessionTimeoutMs)}`,
          problem: cooperativeSession,
          consequence:
            'A Java consumer then works without heartbeats until its next poll. So it is removed from the group, and its batch is repeated.',
        }),
};

const backgroundCommit: ConfigProblem<KafkaSettings> = {
  id: 'background-commit',
  title: 'A crash loses the record in progress',
  failure: FAILURES.commitBeforeProcessing,
  createReplay: replayCrashAfterCommit,
  getCandidates: () => [
    {
      changes: { offsetStore: 'auto' },
      note: 'Your code must then store each offset after the work (StoreOffset in .NET). A crash can repeat records.',
      code: FIX_CODES.commitAfter,
    },
    { changes: { commit: 'after' }, note: 'Your code must then commit after the work. A crash can repeat a record.' },
  ],
};

const commitOrder: ConfigRule<KafkaSettings> = {
  title: backgroundCommit.title,
  judge({ values, known, facts }) {
    // `never-commits` says why no record is lost then.
    if (facts.onlyStoresOffsets && known.commit === 'after') return undefined;
    // Either key is enough, so the other may be unknown.
    if (known.offsetStore === 'auto' || values.commit === 'after' || values.offsetStore === 'auto')
      return {
        margin: 'A crash loses no record, provided that your code stores or commits each offset after the work.',
      };
    const interval = known.autoCommitMs === undefined ? '' : ` every ${time(known.autoCommitMs)}`;
    return {
      problem: backgroundCommit,
      threshold: AT_ANY_JOB_TIME,
      explanation: `The client stores a record’s offset when it hands the record to your code, and a timer commits it${interval}. If the consumer crashes after that commit, the next owner starts after the unfinished record.`,
    };
  },
};

const heartbeatRule = (problem: Partial<ConfigProblem<KafkaSettings>>) =>
  validityRule<KafkaSettings>(
    'The heartbeat interval must be below the session timeout, or every session expires.',
    ({ values }) => values.heartbeatMs >= values.sessionTimeoutMs,
    {
      ...problem,
      failure: FAILURES.sessionTooShort,
      // Kafka's documentation of `heartbeat.interval.ms` advises at most a third.
      getCandidates: ({ sessionTimeoutMs }) => [
        {
          changes: { heartbeatMs: Math.floor(sessionTimeoutMs / 3) },
          note: 'A session then survives a late heartbeat.',
        },
      ],
    },
  );

const common = {
  elsewhere: 'your code or another file may set it',
  getClient: getKafkaClient,
  fitTimeLimits: raiseTimeouts,
  describeAssumptions: (assumed) => `That is so if your code doesn’t set ${formatKeys(assumed)}.`,
  getNotChecked: (jobs) => [
    ...when(jobs?.longestMs === jobs?.usualMs, 'A single slow record, because no longer job time was given.'),
    'A batch in which several records are slower than usual.',
    'Poison messages and retries, because your code decides what happens to them.',
    'Duplicates after a crash: your handler must be idempotent.',
    'Whether the consumers keep up with the producers, and the topic’s retention.',
  ],
} satisfies Partial<StackCheck<KafkaSettings>>;

const REPLAY_ONLY = ['autoCommitMs', 'staticMembers', 'offsetReset'];

export const kafkaJava: StackCheck<KafkaSettings> = {
  ...common,
  id: 'kafka-java',
  title: 'Kafka: Java client',
  about: 'A consumer’s properties.',
  fields: getKafkaFields('kafka-java'),
  replayOnly: [...REPLAY_ONLY, 'commit'],
  spell: (row) => row.keys[0]!,
  rules: [heartbeatRule({}), pollLimit, sessionLimit],
};

export const kafkaSpring: StackCheck<KafkaSettings> = {
  ...common,
  id: 'kafka-spring',
  title: 'Kafka: Spring Boot',
  about: 'application.yml or application.properties, with their profiles.',
  fields: getKafkaFields('kafka-spring'),
  replayOnly: REPLAY_ONLY,
  spell: ({ keys: [key] }) => (key!.startsWith('spring.') ? key! : `spring.kafka.consumer.properties.${key}`),
  getClient: getSpringClient,
  rules: [
    validityRule(
      'Spring rejects a manual ack mode with auto-commit.',
      ({ values, facts }) => facts.hasManualAcks && values.commit === 'auto',
      { getCandidates: () => [{ changes: { commit: 'after' }, note: 'Your acknowledgements then commit.' }] },
    ),
    ...kafkaJava.rules,
  ],
};

export const librdkafka: StackCheck<KafkaSettings> = {
  ...common,
  id: 'librdkafka',
  title: 'Kafka: librdkafka, Confluent .NET',
  about: 'The C# with your ConsumerConfig, appsettings.json, or properties.',
  fields: getKafkaFields('librdkafka'),
  constants: { maxPollRecords: 1 },
  replayOnly: [...REPLAY_ONLY, 'assignor'],
  elsewhere: 'your code may set it; in .NET, give the C# file too',
  elsewhereWithCSharp: 'your code may set it in a way that Lockstep can’t read, or in another file',
  spell: ({ keys: [key] }, usedKeys) =>
    usedKeys.some((used) => /[a-z][A-Z][a-zA-Z]*$/.test(used)) ? key!.split('.').map(capitalize).join('') : key!,
  rules: [
    validityRule(
      'librdkafka rejects a max poll interval below the session timeout.',
      ({ values }) => values.maxPollIntervalMs < values.sessionTimeoutMs,
      {
        getCandidates: ({ sessionTimeoutMs }) => [
          { changes: { maxPollIntervalMs: sessionTimeoutMs }, note: 'A consumer that hangs is then replaced later.' },
        ],
      },
    ),
    validityRule(
      'librdkafka rejects a max poll interval above 24 h.',
      ({ values }) => values.maxPollIntervalMs > MAX_POLL_INTERVAL_MS,
      { getCandidates: () => [{ changes: { maxPollIntervalMs: MAX_POLL_INTERVAL_MS }, note: 'That is its maximum.' }] },
    ),
    heartbeatRule({ id: 'session-expires', title: 'The consumer can’t stay in its group' }),
    validityRule(
      'Auto-commit is off, and the code calls StoreOffset but never Commit. So no offset is ever committed, and each restart begins at auto.offset.reset: latest skips the unread records, and earliest repeats them all.',
      ({ values, facts }) => facts.onlyStoresOffsets && values.commit === 'after',
      {
        id: 'never-commits',
        title: 'The consumer never commits',
        failure: FAILURES.replay,
        getCandidates: () => [
          {
            changes: { commit: 'background', offsetStore: 'auto' },
            note: 'A timer then commits the offsets that your code has stored.',
            code: FIX_CODES.commitAfter,
          },
        ],
      },
    ),
    pollLimit,
    commitOrder,
  ],
};
