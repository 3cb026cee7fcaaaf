import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { type ByWorld, getForWorld } from '#worlds/registry/ids.ts';

/* How a first screen tells a system and its harms to a newcomer. A harm's only name is its meter's noun. */

type HarmWords = {
  /** `{}` stands for "11 jobs", "only 1 job" or a duration, and `{were}` agrees with it. */
  readonly event: string;
  /** Its absence, if `event` doesn't work with "no jobs". */
  readonly none?: string;
  /** A single case, if `event` counts repeats. */
  readonly one?: string;
  /** What `{}` counts, if not jobs. */
  readonly noun?: string;
  /** A harm whose cases end up on this meter too. */
  readonly follows?: string;
  /** The catalogue's harms whose failures can explain it, if not the one with the meter's id. */
  readonly harmIds?: readonly string[];
};

type HarmTable = { readonly [outcomeId: string]: HarmWords };

type WorldWords = {
  readonly harms: HarmTable;
  readonly setups: { readonly [preset: string]: { readonly system: string; readonly harms?: HarmTable } };
  /** By process kind: the system's sentence if the story blames a part that the usual one doesn't introduce. */
  readonly parts: { readonly [kind: string]: string };
};

const DONE = { event: '{} {were} done' };
const ANSWERED = { event: '{} {were} answered', noun: 'request' };
const LOST = { event: '{} {were} lost' };
/** The meters count every repeat, and one job may have several. */
const repeats = (noun: string, verb: string): HarmWords => ({
  event: `${noun}s were ${verb} {}`,
  one: `a ${noun} was ${verb} twice`,
  none: `no ${noun} took effect twice`,
  noun: 'extra time',
});
const DONE_TWICE = repeats('job', 'done');
const GIVEN_UP = { event: 'workers gave up on {}', none: 'no job was given up' };
const BACKLOG = { event: '{} {were} unfinished', none: 'no work piled up' };
const WAIT = { event: 'the longest wait reached {}', none: 'waits stayed short' };
const DOWNTIME = {
  event: 'there was no leader for {}',
  none: 'there was always a leader',
};

const QUEUE_SYSTEM = 'Workers take jobs from a queue, and call the photo store for each one.';
const ALBUM_SYSTEM = 'Workers do jobs, and save each result in the album.';

const WORDS: ByWorld<WorldWords> = {
  'work-queue': {
    harms: {
      completions: DONE,
      open: { ...BACKLOG, harmIds: ['open', 'timeInSystemP95Ms'] },
      ageOfOldestMs: { ...WAIT, harmIds: ['timeInSystemP95Ms', 'open'] },
      deadLetters: { ...GIVEN_UP, harmIds: ['deadLettered'] },
      lost: LOST,
      submissionsFailed: {
        event: 'the producer gave up on sending {}',
        none: 'every job got through',
      },
      duplicates: DONE_TWICE,
    },
    setups: { 'sandbox-retries': { system: QUEUE_SYSTEM }, 'sandbox-slow-store': { system: QUEUE_SYSTEM } },
    parts: {
      producer: 'A producer puts jobs in a queue, and workers take them from there.',
      'result-store': ALBUM_SYSTEM,
    },
  },
  distribution: {
    harms: {
      inTime: { event: '{} {were} done in time' },
      oldestWaitMs: { ...WAIT, harmIds: ['waitingTimeP95Ms', 'longestWaitMs', 'openJobs'] },
      gaveUp: {
        event: 'clients gave up waiting for {}',
        none: 'no client gave up waiting',
        follows: 'lost',
      },
      failures: { event: '{} failed', noun: 'attempt' },
      lost: LOST,
      turnedAway: { event: '{} {were} rejected', harmIds: ['refused'] },
      duplicates: DONE_TWICE,
    },
    setups: {
      'sandbox-uneven': { system: 'A load balancer shares the clients’ jobs among several workers.' },
      'sandbox-overload': { system: 'A load balancer passes jobs to workers, and clients won’t wait for long.' },
    },
    parts: {},
  },
  'leader-election': {
    harms: {
      completions: DONE,
      openJobs: BACKLOG,
      jobsLost: LOST,
      staleWritesAccepted: {
        event: 'a replaced leader still saved {}',
        none: 'no out-of-order write was saved',
        noun: 'out-of-order write',
      },
      jobsDoneTwice: DONE_TWICE,
      // The meter also counts a leader that is cut off.
      leaderlessMs: {
        ...DOWNTIME,
        event: 'there was no working leader for {}',
      },
    },
    setups: {
      'sandbox-leader': {
        system: 'One of several coordinators, the leader, assigns jobs and writes each one to storage.',
      },
    },
    parts: {
      'lock-service': 'A lock service decides which coordinator is the leader, and only the leader assigns jobs.',
      broker: 'One of several coordinators, the leader, takes jobs from a queue and hands them to workers.',
    },
  },
  'replicated-queue': {
    harms: {
      operationsOk: ANSWERED,
      'answered:client-1': ANSWERED,
      jobsDone: DONE,
      clientWaitMs: { ...WAIT, harmIds: ['oldestOpenRequestMs', 'operationLatencyP95Ms', 'leaderlessMs'] },
      readLatencyLastMs: {
        event: 'the slowest read took {}',
        none: 'reads stayed fast',
        harmIds: ['operationLatencyP95Ms'],
      },
      leaderlessMs: DOWNTIME,
      jobsOpen: BACKLOG,
      operationsUnknown: {
        event: '{} went unanswered',

        none: 'no request was given up',
        noun: 'request',
      },
      operationsFailed: {
        event: '{} {were} refused',
        noun: 'request',
        harmIds: ['operationsUnknown', 'leaderlessMs'],
      },
      staleReads: {
        event: '{} returned an old value',
        noun: 'read',
        harmIds: ['linearizable'],
      },
      jobsDoneTwice: DONE_TWICE,
      acknowledgedLost: { ...LOST, noun: 'confirmed job', harmIds: ['noAcknowledgedJobLost'] },
      deadLetters: GIVEN_UP,
      highestTerm: {
        event: 'the servers began {}',
        noun: 'new term',
        harmIds: ['elections', 'leaderChanges'],
      },
    },
    setups: {
      'sandbox-raft': {
        system: 'Several servers keep the same data, and elect one leader to take the clients’ requests.',
      },
      'sandbox-reads': {
        system: 'Clients read and write one value, which several servers keep under one elected leader.',
      },
      'sandbox-exactly-once': {
        system: 'A client sends jobs to a group of servers, and a worker should do each job once.',
      },
    },
    parts: {},
  },
  streams: {
    harms: {
      completions: { event: '{} {were} processed', noun: 'record' },
      lag: { ...BACKLOG, noun: 'record', harmIds: ['lag', 'longestWaitMs'] },
      deadLetters: { event: '{} {were} set aside', noun: 'record' },
      lost: { ...LOST, noun: 'record' },
      duplicates: repeats('record', 'processed'),
    },
    setups: {
      'sandbox-stream': {
        system: 'Consumers share a stream of records, and each works through its own part in order.',
      },
    },
    parts: {
      broker: 'A broker keeps a stream of records, and each consumer works through its own part.',
      coordinator: 'A coordinator shares out a stream of records, and each consumer works through its own part.',
      'result-store': 'Consumers work through a stream of records, and save each result in the album.',
    },
  },
  'shared-state': {
    harms: {
      jobsDone: DONE,
      likesCounted: { event: '{} {were} counted', noun: 'like' },
      unfinished: { ...BACKLOG, harmIds: ['overdue'] },
      duplicates: DONE_TWICE,
      lockWaitMs: {
        event: 'apps waited for each other for {}',
        none: 'no app waited for another',
      },
      stuckLikes: { ...WAIT, harmIds: ['stuckLikes', 'lockWaitMs'] },
      lostUpdates: { ...LOST, noun: 'like' },
      duplicateLikes: repeats('like', 'counted'),
      missingRows: {
        event: '{} found no upload in the database',
        none: 'every job found its upload',
      },
    },
    setups: {
      'sandbox-database': {
        system: 'Apps pick their jobs from one table in a database.',
        harms: { forgotten: { event: '{} {were} orphaned' } },
      },
      'sandbox-counter': {
        system: 'Apps count likes by adding 1 to the same number in a database.',
        harms: { duplicates: { event: '{} went out', noun: 'extra email' } },
      },
      'sandbox-outbox': {
        system: 'A web app saves each upload in a database, and sends a job for it to a worker.',
        harms: {
          forgotten: {
            event: '{} never got a job',
            none: 'no upload was left without a job',
            noun: 'upload',
          },
        },
      },
    },
    parts: {
      relay: 'A web app saves each upload and its job in a database, and a relay passes the job to a worker.',
      broker: 'A web app saves each upload in a database, and puts a job for it in a queue.',
    },
  },
};

/** A run and the setup whose meters it has. */
type Setting = { readonly world: { readonly id: string }; readonly playground: { readonly preset: string } };

/** Undefined for most meters that no client feels. */
export function findHarmWords({ world, playground }: Setting, { id }: Outcome): HarmWords | undefined {
  const { harms, setups } = getForWorld(WORDS, world.id);
  return setups[playground.preset]?.harms?.[id] ?? harms[id];
}

/** `blamedKinds` are the kinds of process that the story's faults hit. */
export function getSystemSentence({ world, playground }: Setting, blamedKinds: readonly string[]): string {
  const { setups, parts } = getForWorld(WORDS, world.id);
  return blamedKinds.map((kind) => parts[kind]).find(Boolean) ?? setups[playground.preset]!.system;
}
