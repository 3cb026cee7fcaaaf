import { BE_IDEMPOTENT, type Deck } from '#engine/curriculum/incident.ts';
import type { SharedState } from '../model/types.ts';

const remedies = {
  skip: {
    fixId: 'skip-locked',
    phrase: 'Lock each job in a transaction, and let other apps skip it',
    set: { claiming: 'skipLocked' },
  },
  mark: { fixId: 'longer-claim', phrase: 'Let a mark last for 10 s', set: { claimTimeoutMs: 10_000 } },
  idle: {
    fixId: 'longer-idle-timeout',
    phrase: 'Let a transaction stay idle for 10 s',
    set: { idleTimeoutMs: 10_000 },
  },
  outbox: {
    fixId: 'outbox',
    phrase: 'Save each job in its upload’s transaction, and send it later',
    set: { publishing: 'outbox' },
  },
  primary: { fixId: 'consistent-read', phrase: 'Always read from the primary', set: { readFrom: 'primary' } },
  confirm: {
    fixId: 'confirm-after-replica',
    phrase: 'Confirm a commit only once the replica has applied it',
    set: { waitForReplica: true },
  },
} satisfies Deck<SharedState>['remedies'];

const duplicates = {
  setup: 'sandbox-database',
  briefing: 'Apps take jobs from one table. A job’s “taken” mark expires after 3 s, and so does an idle transaction.',
  start: { claimTimeoutMs: 3_000, idleTimeoutMs: 3_000, arrivalRatePerSecond: 0.25 },
  alert: { text: 'Jobs are being done twice', outcomeId: 'duplicates', threshold: 1 },
  afterword: BE_IDEMPOTENT,
  trySeconds: 48,
  seeds: [1, 2, 3],
} as const;

const missingRows = {
  setup: 'sandbox-outbox',
  briefing: 'A web app saves each upload and queues a job. The worker reads the upload from the primary or a replica.',
  alert: { text: 'The worker can’t find some uploads', outcomeId: 'missingRows', threshold: 1 },
  trySeconds: 48,
  seeds: [1, 2, 3],
} as const;

export const deck: Deck<SharedState, keyof typeof remedies> = {
  remedies,
  incidents: [
    {
      ...duplicates,
      id: 'database-1',
      title: 'Three apps raced for the same job',
      canBeHard: true,
      fault: [{ at: 0, slide: 'apps', to: 3 }],
      options: {
        skip: ['fixes', 'Reading a job now locked it too, so no other app could see it as free.'],
        mark: [
          'fails',
          'That helps when jobs outlast their marks. These were quick, but several apps read “new” before any had marked the job.',
        ],
        idle: [
          'fails',
          'That helps when a job outlasts its transaction. None timed out here: several apps read the same job as “new”.',
        ],
        nothing: ['fails', 'The apps kept reading the same job as “new”, and nothing stopped them all from taking it.'],
      },
    },
    {
      ...duplicates,
      id: 'database-2',
      title: 'A timeout for crashed apps took jobs from slow ones',
      canBeHard: true,
      start: { ...duplicates.start, apps: 3, claiming: 'conditional' },
      fault: [{ at: 0, slide: 'job-time', to: 4_000 }],
      options: {
        skip: [
          'fails',
          'A lock lasts only as long as its transaction. That timed out after 3 s too, in the middle of the job, so the job was redone.',
        ],
        mark: ['fixes', 'A job took 4 s, so it was now done before its mark expired, and no other app took it.'],
        idle: [
          'fails',
          'That helps an app that works inside a transaction. These apps didn’t, and their marks still expired in the middle of a job.',
        ],
        nothing: [
          'fails',
          'Jobs still took 4 s, so each mark expired while its app was working, and another app took the job.',
        ],
      },
    },
    {
      ...duplicates,
      id: 'database-3',
      title: 'A timeout for stuck locks rolled back slow jobs',
      canBeHard: true,
      start: { ...duplicates.start, apps: 3, claiming: 'forUpdate', arrivalRatePerSecond: 0.15 },
      fault: [{ at: 0, slide: 'job-time', to: 3_500 }],
      options: {
        skip: [
          'fails',
          'That keeps apps from waiting for each other’s locks. But each transaction still timed out in the middle of its job.',
        ],
        mark: [
          'fails',
          'These apps held a lock instead of marking the job. They still lost it when their transaction timed out.',
        ],
        idle: [
          'fixes',
          'To the database, a working app looks idle. Now each app kept its lock until it had finished and committed.',
        ],
        nothing: [
          'fails',
          'The database kept rolling back each transaction in the middle of its job, so the job looked new and was done again.',
        ],
      },
    },
    {
      ...missingRows,
      id: 'database-4',
      title: 'Jobs overtook their uploads’ commits',
      canBeHard: true,
      start: { publishing: 'beforeCommit', replicaLagMs: 100, readFrom: 'anyReplica' },
      fault: [{ at: 0, command: { do: 'slowLink', from: 'web-app', to: 'database', byMs: 800, bothWays: false } }],
      options: {
        outbox: [
          'fixes',
          'Each job was now sent only after its upload’s commit. This replica had caught up by then, but a slower one might not.',
        ],
        primary: [
          'fails',
          'That avoids a replica that lags. But these uploads weren’t committed yet, so the primary didn’t show them either.',
        ],
        confirm: [
          'fails',
          'That keeps a replica up to date. But each job was sent before its commit, so the worker still looked too early.',
        ],
        nothing: [
          'fails',
          'The web app kept sending each job before its slow commit, so the worker looked for a row that it couldn’t see yet.',
        ],
      },
    },
    {
      ...missingRows,
      id: 'database-5',
      title: 'Reads were moved to a replica that lags',
      canBeHard: true,
      start: { replicaLagMs: 6_000 },
      fault: [{ at: 0, command: { do: 'set', parameter: 'readFrom', value: 'anyReplica' } }],
      options: {
        outbox: [
          'fails',
          'That ties a job to its commit. These uploads were already committed, but the replica still didn’t have them.',
        ],
        primary: ['fixes', 'Each upload was committed before its job was sent, so the primary always had it.'],
        confirm: [
          'helps',
          'The worker found every upload. But each commit now waited for a replica that was 6 s behind, so uploads piled up.',
        ],
        nothing: [
          'fails',
          'The replica stayed seconds behind, so the worker dropped each job that it looked up there.',
        ],
      },
    },
  ],
};
