import { type ChunkedVector, emptyVector } from '../../../kernel/chunkedVector.ts';
import type { Address, Fold, Micros } from '../../../kernel/types.ts';
import { slide } from '../../../measures/window.ts';
import type { Params } from '../parameters.ts';
import { ACTING_KINDS } from '../protocol/actingLeaders.ts';
import type { Entry, Kind, LeaderElection, View } from '../types.ts';
import { DETECTION_KINDS, type Detection, followDetection, noDetection } from './detection.ts';
import { countMessage, type Messages, NO_MESSAGES } from './messages.ts';
import { followObservers, OBSERVER_KINDS, type Observers, type Phi, phiAtMicros } from './phi.ts';
import { followReign, NO_REIGN, type Reign } from './reign.ts';
import { followWork, letJobsAge, noWork, WORK_KINDS, type Work } from './work.ts';
import { countWrite, NO_WRITES, WRITE_KINDS, type Writes } from './writes.ts';

/** Cumulative counts since the start of the run. */
export type Totals = {
  readonly completions: number;
  readonly jobsSubmitted: number;
  readonly jobsLate: number;
  readonly jobsAssignedTwice: number;
  readonly jobsDoneTwice: number;
  readonly jobsLost: number;
  readonly writesAccepted: number;
  readonly writesRefused: number;
  readonly staleWritesAttempted: number;
  readonly staleWritesAccepted: number;
  readonly staleWritesRefused: number;
  readonly failovers: number;
  readonly falseSuspicions: number;
  readonly watchesFired: number;
  readonly electionMessages: number;
  readonly upkeepMessages: number;
  readonly workMessages: number;
};

/** The statistics other than message counts, kept apart because most messages don't change them. */
export type Books = {
  readonly reign: Reign;
  readonly detection: Detection;
  readonly writes: Writes;
  readonly work: Work;
  readonly observers: Observers;
  readonly watchesFired: number;
  /** How often a coordinator other than the previous leader took over. The first leader does not count. */
  readonly failovers: number;
  readonly lastLeader: Address | undefined;
};

/** One chart sample, taken at the end of its time bucket. */
export type Bucket = {
  readonly totals: Totals;
  readonly leaders: number;
  readonly waiting: number;
  readonly assignP50Micros: Micros | undefined;
  readonly assignP95Micros: Micros | undefined;
  readonly phi: Phi;
};

/** The fold state from which all of this world's metric values and charts are derived. */
export type LeaderElectionLedger = {
  readonly messages: Messages;
  readonly buckets: ChunkedVector<Bucket>;
  readonly books: Books;
};

export const BUCKET_MICROS: Micros = 100_000;

const KINDS: readonly Kind[] = [
  ...ACTING_KINDS,
  ...OBSERVER_KINDS,
  ...DETECTION_KINDS,
  ...WRITE_KINDS,
  ...WORK_KINDS,
  'messageSent',
  'leadershipBegan',
  'watchFired',
];

export const leaderElectionLedger: Fold<LeaderElectionLedger, LeaderElection> = {
  id: 'leaderElectionLedger',
  hears: [...new Set(KINDS)],
  start: {
    messages: NO_MESSAGES,
    buckets: emptyVector(),
    books: {
      reign: NO_REIGN,
      detection: noDetection(),
      writes: NO_WRITES,
      work: noWork(),
      observers: {},
      watchesFired: 0,
      failovers: 0,
      lastLeader: undefined,
    },
  },
  step,
};

function step(before: LeaderElectionLedger, entry: Entry, view: View): LeaderElectionLedger {
  const ledger = closeBuckets(before, entry.atMicros, view.parameters);
  const { messages, buckets } = ledger;
  if (entry.kind === 'messageSent') return { messages: countMessage(messages, entry), buckets, books: ledger.books };
  const books = updateStats(ledger.books, entry, view);
  return books === ledger.books ? ledger : { messages, buckets, books };
}

/** Closes every bucket that ended at or before `atMicros`, with the values that held until then. */
function closeBuckets(ledger: LeaderElectionLedger, atMicros: Micros, parameters: Params): LeaderElectionLedger {
  let { buckets, books } = ledger;
  const { messages } = ledger;
  for (let end = (buckets.size + 1) * BUCKET_MICROS; end <= atMicros; end += BUCKET_MICROS) {
    const aged = letJobsAge(books.work, end);
    books = mergeStats(books, { work: { ...aged, timeToAssign: slide(aged.timeToAssign, end) } });
    const { sliding } = books.work.timeToAssign;
    buckets = buckets.append({
      totals: totalsOf(books, messages),
      leaders: books.reign.acting.length,
      waiting: books.work.waiting,
      assignP50Micros: sliding.quantile(0.5),
      assignP95Micros: sliding.quantile(0.95),
      phi: phiAtMicros(books.observers, end, parameters),
    });
  }
  return buckets === ledger.buckets ? ledger : { messages, buckets, books };
}

export function totalsOf({ work, writes, detection, failovers, watchesFired }: Books, messages: Messages): Totals {
  return {
    completions: work.completions,
    jobsSubmitted: work.book.submitted,
    jobsLate: work.late,
    jobsAssignedTwice: work.assignedTwice,
    jobsDoneTwice: work.doneTwice,
    jobsLost: work.book.lost,
    writesAccepted: writes.accepted,
    writesRefused: writes.refused,
    staleWritesAttempted: writes.staleAccepted + writes.staleRefused,
    staleWritesAccepted: writes.staleAccepted,
    staleWritesRefused: writes.staleRefused,
    failovers,
    falseSuspicions: detection.falseSuspicions,
    watchesFired,
    electionMessages: messages.election,
    upkeepMessages: messages.upkeep,
    workMessages: messages.work,
  };
}

function mergeStats(books: Books, change: Partial<Books>): Books {
  const next: Books = {
    reign: books.reign,
    detection: books.detection,
    writes: books.writes,
    work: books.work,
    observers: books.observers,
    watchesFired: books.watchesFired,
    failovers: books.failovers,
    lastLeader: books.lastLeader,
  };
  return Object.assign(next, change);
}

const WORK_KIND_SET = new Set(WORK_KINDS);

function updateStats(before: Books, entry: Entry, view: View): Books {
  const { kind, address } = entry;
  if (kind === 'watchFired') return mergeStats(before, { watchesFired: before.watchesFired + 1 });
  if (kind === 'leadershipBegan') {
    const { lastLeader, failovers } = before;
    const isAnother = lastLeader !== undefined && lastLeader !== address;
    return mergeStats(before, { lastLeader: address, failovers: failovers + (isAnother ? 1 : 0) });
  }
  const detection = DETECTION_KINDS.includes(kind)
    ? followDetection(before.detection, entry, before.reign.acting)
    : before.detection;
  const reign = followReign(before.reign, entry, view);
  const observers = followObservers(before.observers, entry, view);
  const writes =
    entry.kind === 'writeAccepted' || entry.kind === 'writeRefused' ? countWrite(before.writes, entry) : before.writes;
  const work = WORK_KIND_SET.has(kind) ? followWork(before.work, entry, view) : before.work;
  const isSame =
    detection === before.detection &&
    reign === before.reign &&
    observers === before.observers &&
    writes === before.writes &&
    work === before.work;
  return isSame ? before : mergeStats(before, { detection, reign, observers, writes, work });
}
