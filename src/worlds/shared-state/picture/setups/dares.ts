import { msToMicros } from '../../../../simulation/kernel/time.ts';
import {
  type Dare,
  type DareMoment,
  findSettledFault,
  isInStage,
  isInTouch,
  typedConditions,
} from '../../../shared/picture/dare.ts';
import { formatSeconds } from '../../../shared/picture/outcome.ts';
import type { SharedStateMetricId } from '../../model/metrics/index.ts';
import { DATABASE, RELAY, WEB_APP } from '../../model/protocol/constants.ts';
import { getApps } from '../../model/queries.ts';
import type { SharedState } from '../../model/types.ts';

type Moment = DareMoment<SharedState>;

const { metric, rise, level, count, flag, occurrences, findLast } = typedConditions<SharedState, SharedStateMetricId>();

const FAULT_KINDS = ['crashed', 'paused'];

const runningApps = (min: number) =>
  level('Running apps', ({ view }) => getApps(view).filter((app) => isInTouch(view, app, DATABASE)).length, { min });

/** `settleMs` is how long the harm takes to show. */
const noticeHarmlessKill = (settleMs: number, notice: string) => (moment: Moment) =>
  findSettledFault(moment, settleMs)?.kind === 'crashed' ? notice : undefined;

const readRepeats = (moment: Moment): number => rise('duplicates')(moment) + rise('duplicatesIgnored')(moment);

const race: Dare<SharedState> = {
  id: 'race',
  say: 'Get two apps to do the same job. Then stop the race, and keep the apps.',
  stages: [
    {
      say: 'Get two apps to race for one job',
      when: [
        runningApps(2),
        count(
          'Jobs claimed twice',
          (moment) => (moment.view.parameters.claiming === 'readThenWrite' ? readRepeats(moment) : 0),
          { min: 1 },
        ),
      ],
    },
    {
      say: 'For 10 s, finish jobs and repeat none',
      when: [
        runningApps(2),
        // Apps that are out of step don't collide either, but only by luck.
        flag('Claim', ['racy', 'safe'], ({ parameters }) => parameters.claiming !== 'readThenWrite'),
        count('Done', rise('jobsDone'), { min: 3 }),
        count('Repeated', readRepeats, { max: 0 }),
      ],
      forMs: 10_000,
    },
  ],
  hint: 'Add an app. Both read the same row before either marks it, so choose another claim.',
  getLesson: () => 'Reading a row and marking it are two steps, so the database has to decide who wins.',
};

const convoy: Dare<SharedState> = {
  id: 'convoy',
  say: 'Under load, make three apps queue for one lock. Then let all work, still with locks.',
  stages: [
    {
      say: 'Collect 10 s of lock wait within 10 s',
      when: [count('Lock wait', rise('lockWaitMs'), { min: 10_000, format: formatSeconds })],
      forMs: 10_000,
    },
    {
      say: 'Finish 8 jobs in 10 s without a lock wait',
      when: [
        flag(
          'Locking reads',
          ['off', 'on'],
          ({ parameters: { claiming } }) => claiming === 'forUpdate' || claiming === 'skipLocked',
        ),
        count('Done', rise('jobsDone'), { min: 8 }),
        count('Lock wait', rise('lockWaitMs'), { max: 0, format: formatSeconds }),
      ],
      forMs: 10_000,
    },
  ],
  hint: 'Use three apps and FOR UPDATE at 1 job/s. Then try SKIP LOCKED.',
  getLesson: () => 'The apps all waited for the same locked row, until SKIP LOCKED sent each to the next free one.',
};

/** One of the two results comes from an app that was still at work when its claim expired. */
const repeatsAfterExpiry = occurrences(['effectApplied'], ({ data: { itemId, times } }, moment) => {
  const expiry = times > 1 ? findLast(moment, ['claimExpired'], ({ data }) => data.itemId === itemId) : undefined;
  const start = expiry && findLast(moment, ['workStarted'], ({ id, data }) => id < expiry.id && data.itemId === itemId);
  if (expiry === undefined || start === undefined) return false;
  const restart = findLast(moment, ['workStarted'], ({ id, data }) => id > expiry.id && data.itemId === itemId);
  const result = findLast(moment, ['effectApplied'], ({ data }) => data.itemId === itemId && data.by === start.address);
  return restart !== undefined && result !== undefined;
});

const claimExpires: Dare<SharedState> = {
  id: 'claim-expires',
  say: 'Orphan a job, and free it. Then make that fix cause a duplicate.',
  entryKinds: [...FAULT_KINDS, 'claimExpired', 'workStarted', 'effectApplied'],
  stages: [
    {
      say: 'Orphan a job',
      when: [level('Orphaned', metric('forgotten'), { min: 1 })],
      findNotice: noticeHarmlessKill(
        1_500,
        'That kill orphaned nothing. The app has to hold a claim that nothing releases.',
      ),
    },
    { say: 'Free it', when: [count('Claims freed', rise('claimsExpired'), { min: 1 })] },
    {
      say: 'Have an expired claim repeat a job',
      when: [count('Duplicates after an expiry', repeatsAfterExpiry, { min: 1 })],
    },
  ],
  hint: 'Press “Kill an app”, and turn on the claim timeout. Then give two apps jobs of 6 s.',
  getLesson: () =>
    'A claim timeout can’t tell a crashed app from a slow one, so the result still has to be idempotent.',
};

export const claimsDares = [race, convoy, claimExpires] as const;

const noLostLikes = count('Lost likes', rise('lostUpdates'), { max: 0 });
const newLikes = (min: number) => count('New likes', rise('likesCounted'), { min });

const loseALike: Dare<SharedState> = {
  id: 'lose-a-like',
  say: 'Lose a like. Then count every like, and keep the apps.',
  stages: [
    { say: 'Lose a like', when: [count('Lost likes', rise('lostUpdates'), { min: 1 })] },
    {
      say: 'With two apps or more, lose none for 10 s',
      when: [runningApps(2), noLostLikes, newLikes(5)],
      forMs: 10_000,
    },
  ],
  hint: 'Add an app, and watch which count each app reads. Then choose another update.',
  getLesson: () =>
    'At read committed, a transaction doesn’t stop two apps from reading the same count and writing the same sum.',
};

function noticeHarmlessFreeze(moment: Moment): string | undefined {
  const fault = findSettledFault(moment, 3_000);
  if (fault?.kind !== 'paused') return undefined;
  if (getApps(moment.view).length < 2) return 'There is no other app that could wait for its lock.';
  const hasHeldLock =
    findLast(moment, ['sessionClosed'], ({ id, data }) => id > fault.id && data.isRolledBack) !== undefined;
  const end = findLast(moment, ['resumed'], ({ id, address }) => id > fault.id && address === fault.address);
  const write = findLast(
    moment,
    ['rowCommitted'],
    ({ id, atMicros }) => atMicros > fault.atMicros + msToMicros(1_000) && id < (end?.id ?? Infinity),
  );
  return write && !hasHeldLock ? 'That freeze came at a harmless moment: the app held no lock.' : undefined;
}

const findRollback = (moment: Moment) =>
  findLast(moment, ['sessionClosed'], (entry) => entry.data.isRolledBack && isInStage(entry, moment));

const heldLock: Dare<SharedState> = {
  id: 'held-lock',
  say: 'Stop several apps by freezing one. Then keep the others going when it happens again.',
  entryKinds: [...FAULT_KINDS, 'resumed', 'sessionClosed', 'rowCommitted'],
  stages: [
    {
      say: 'Keep the others waiting for a lock for 5 s',
      when: [
        level('Waiting apps', metric('blocked'), { min: 1 }),
        count('Commits', rise('likesCommitted'), { max: 0 }),
      ],
      forMs: 5_000,
      findNotice: noticeHarmlessFreeze,
    },
    {
      say: 'Get a silent app’s lock released for the others',
      when: [
        level('Silent transactions ended', (moment) => Number(findRollback(moment) !== undefined), { min: 1 }),
        newLikes(2),
      ],
      findNotice: noticeHarmlessFreeze,
    },
  ],
  hint: 'Use three apps, and press “Freeze an app”. Once it runs, repeat that with the idle timeout.',
  getLesson: (moment) =>
    findRollback(moment)!.data.reason === 'idleTimeout'
      ? 'One silent transaction blocks every writer of its row, until a timeout rolls it back.'
      : 'One silent transaction blocks every writer of its row. This one was rolled back when its connection ended.',
};

const twoFixes: Dare<SharedState> = {
  id: 'two-fixes',
  say: 'Count 18 likes in 10 s. Then slow that down with one more fix.',
  entryKinds: ['programRestarted'],
  stages: [
    { say: 'Count 18 likes in 10 s, and lose none', when: [newLikes(18), noLostLikes], forMs: 10_000 },
    {
      say: 'Make atomic updates run into conflicts',
      when: [
        flag('Atomic update', ['off', 'on'], ({ parameters }) => parameters.counting === 'atomic'),
        count(
          'Conflicts',
          occurrences(['programRestarted'], ({ data }) => data.code === '40001'),
          { min: 3 },
        ),
      ],
    },
  ],
  hint: 'Use three apps and the atomic update. Then switch on repeatable read.',
  getLesson: () => 'At repeatable read, a write to a row that has just changed fails, so a hot row turns into retries.',
};

export const counterDares = [loseALike, heldLock, twoFixes] as const;

const noticeMissedGap = noticeHarmlessKill(
  3_000,
  'That kill did no such harm. It has to fall between the web app’s two writes.',
);

const dualWrite: Dare<SharedState> = {
  id: 'dual-write',
  say: 'Save an upload whose job is never sent.',
  entryKinds: FAULT_KINDS,
  stages: [
    {
      say: 'Leave a saved upload without a job',
      when: [
        count(
          'Saved but never sent',
          (moment) => (moment.view.parameters.publishing === 'afterCommit' ? rise('forgotten')(moment) : 0),
          { min: 1 },
        ),
      ],
      findNotice: noticeMissedGap,
    },
  ],
  hint: 'Send the job after the commit, and press “Kill the web app”.',
  getLesson: () => 'The commit and the send are two writes to two systems, and a crash can come between them.',
};

/** The web app crashed after it had begun the upload, and the relay then sent its job. */
const sentDespiteCrash = occurrences(['jobQueued'], ({ id, data: { itemId, by } }, moment) => {
  const crash =
    by === RELAY ? findLast(moment, ['crashed'], (entry) => entry.id < id && entry.address === WEB_APP) : undefined;
  const upload = crash && findLast(moment, ['uploadStarted'], ({ data }) => data.itemId === itemId);
  return crash !== undefined && upload !== undefined && upload.id < crash.id;
});

const swapTheOrder: Dare<SharedState> = {
  id: 'swap-the-order',
  say: 'Send before the commit, and break that too. Then survive a crash.',
  entryKinds: [...FAULT_KINDS, 'uploadStarted', 'jobQueued'],
  stages: [
    {
      say: 'Get a job without a row',
      when: [count('Row missing', rise('missingRows'), { min: 1 })],
      findNotice: noticeMissedGap,
    },
    {
      say: 'Crash after a commit, and still get its job sent',
      when: [count('Sent despite a crash', sentDespiteCrash, { min: 1 })],
      findNotice: (moment) =>
        moment.view.parameters.publishing === 'outbox'
          ? noticeHarmlessKill(
              3_000,
              'No job has been sent for a crashed web app. Kill it just after a commit.',
            )(moment)
          : undefined,
    },
  ],
  hint: 'Press “Kill the web app”. Then restart it, choose the outbox, and kill it again.',
  getLesson: () =>
    'An outbox commits the row and its job together, so the relay could send the job after the web app had crashed.',
};

/** A worker's crash repeats jobs too, but those were sent once. */
const relayDuplicates = occurrences(
  ['effectApplied'],
  ({ data: { itemId, times } }, { entries }) =>
    times > 1 &&
    entries.filter(({ kind, data }) => kind === 'jobQueued' && data.by === RELAY && data.itemId === itemId).length > 1,
);

function noticeRelay(moment: Moment): string | undefined {
  if (moment.view.process(RELAY)?.status === 'crashed')
    return 'The relay is down, and sends nothing until you restart it.';
  const last = findLast(moment, ['restarted', 'duplicateRecognised', 'effectApplied'], (entry) =>
    entry.kind === 'effectApplied' ? entry.data.times > 1 : entry.kind !== 'restarted' || entry.address === RELAY,
  );
  if (last === undefined || !isInStage(last, moment)) return undefined;
  if (last.kind === 'duplicateRecognised')
    return 'The album ignored that duplicate, but the worker still did the work.';
  return last.kind === 'restarted' && moment.view.nowMicros - last.atMicros > msToMicros(6_000)
    ? 'No duplicate has come of that kill. It has to fall between a send and its delete.'
    : undefined;
}

const relayRepeats: Dare<SharedState> = {
  id: 'relay-repeats',
  say: 'Make the outbox cause a duplicate. Then have the worker skip the next one.',
  entryKinds: ['jobQueued', 'effectApplied', 'duplicateRecognised', 'restarted'],
  stages: [
    {
      say: 'Have the outbox send a job twice',
      when: [count('Duplicates from the outbox', relayDuplicates, { min: 1 })],
      findNotice: noticeRelay,
    },
    {
      say: 'Have the worker skip a duplicate',
      when: [count('Skipped by the worker', rise('duplicatesSkipped'), { min: 1 })],
      findNotice: noticeRelay,
    },
  ],
  hint: 'With the outbox, press “Kill the relay”, and restart it. Then do that again with an inbox.',
  getLesson: () =>
    'An outbox sends each job at least once. With an inbox, the worker recognised the repeat and skipped it.',
};

export const outboxDares = [dualWrite, swapTheOrder, relayRepeats] as const;
