import { formatMs } from '#common/format/duration.ts';
import { capitalize } from '#common/utils/text.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Command, ParamOverrides } from '#engine/simulation/kernel/types.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { startFrom } from '#engine/tours/start.ts';
import type { Beat, Preparation, Start, Story, Tap, Tour, Verdict } from '#engine/tours/tour.ts';
import { RESULT_STORE } from '../../../common/model/addresses.ts';
import { DATABASE } from '../../model/protocol/constants.ts';
import type { SharedState } from '../../model/types.ts';
import { getAppName } from '../../picture/context.ts';
import { catalogue } from '../../play.ts';
import { type Apps, readApps } from './apps.ts';
import { drawApps, type Part } from './parts.ts';

type AppsBeat = Beat<Apps, Part>;
type Overrides = ParamOverrides<SharedState>;
type Staging = { readonly opensAtMs?: number; readonly script?: readonly ScenarioEntry<SharedState>[] };

const [APP_1, APP_2] = ['app-1', 'app-2'];
/** Two reads and two writes. */
const TAPS_PER_RACE = 4;
/** The other app finishes its own job, and then looks for the frozen app's more than once. */
const FREEZE_WATCH_MICROS = 6_000_000;

/** Unless `byHand` is switched off, an app runs a statement only when it's stepped. The timeout is PostgreSQL's default. */
const start = (parameters: Overrides, { opensAtMs = 300, script = [] }: Staging = {}): Start =>
  startFrom<SharedState>(catalogue, 'lose-a-like', {
    opensAtMs,
    script,
    parameters: { idleTimeoutMs: 0, ...parameters },
  });

const startJobs = (parameters: Overrides, staging?: Staging): Start =>
  start({ task: 'claim', itemCount: 2, arrivalRatePerSecond: 20, processingMs: 1_000, ...parameters }, staging);

const job = (id: number): string => `job {job:${id}}`;
const getOther = (address: Address): Address => (address === APP_1 ? APP_2 : APP_1);
const getApp = ({ apps }: Apps, address: Address) => apps.find((app) => app.address === address)!;
const isQuiet = (now: Apps): boolean => now.isQuiet;
const areAllIdle = ({ apps }: Apps): boolean => apps.every(({ isIdle }) => isIdle);
const areAllWorking = ({ apps }: Apps): boolean => apps.every(({ isWorking }) => isWorking);

/** Runs one statement for each address. */
const step = (...apps: Address[]): Command[] => apps.map((target) => ({ do: 'step', target }));

const skipSteps = (...apps: Address[]): Preparation<Apps> => ({ commands: () => step(...apps), until: isQuiet });

const JOBS_ARRIVE: Preparation<Apps> = { until: (now) => now.jobs === 2 && now.isQuiet };

const stepOneOf = (targets: Tap<Apps>['targets']): Tap<Apps> => ({
  verb: 'run it',
  targets,
  commands: (target) => step(target),
});

const listUnfinished = ({ apps }: Apps): Address[] =>
  apps.filter(({ isIdle }) => !isIdle).map(({ address }) => address);

/** An app that hasn't read comes first, so the default taps lose a like. A second try can't miss. */
function listRacers(now: Apps, { tapped }: Story<Apps>): Address[] {
  if (areAllIdle(now)) return [APP_1, APP_2];
  const unfinished = listUnfinished(now);
  const readers = unfinished.filter((address) => getApp(now, address).likesRead === undefined);
  const writers = unfinished.filter((address) => !readers.includes(address));
  const isSecondTry = tapped.length > TAPS_PER_RACE;
  return isSecondTry && readers.length > 0 ? readers : [...readers, ...writers];
}

/** Says what the latest tap did. Undefined once a like is lost. */
function describeRace(now: Apps, { tapped }: Story<Apps>): string | undefined {
  if (now.lostLikes > 0) return undefined;
  if (areAllIdle(now))
    return 'That order lost nothing, because one app finished before the other read. Here are two more likes: tap one app to read, and then the other.';
  const app = getApp(now, tapped.at(-1)!);
  const other = getApp(now, getOther(app.address));
  const [name, otherName] = [capitalize(getAppName(app.address)), getAppName(other.address)];
  if (app.isIdle)
    return other.likesRead === undefined
      ? `${name} wrote ${now.likes}, and ${otherName} hasn’t read yet. Tap ${otherName}.`
      : `${name} wrote ${now.likes}, but ${otherName} doesn’t know that. Tap ${otherName}.`;
  if (other.isIdle) return `${name} read ${app.likesRead}, which includes ${otherName}’s like. Tap it again.`;
  if (other.likesRead !== undefined) return `${name} read ${app.likesRead} too. Tap either app to write.`;
  const invitation = tapped.length > TAPS_PER_RACE ? `Now let ${otherName} read too.` : 'Who goes next?';
  return `${name} read ${app.likesRead}, so it’s going to write ${app.likesRead! + 1}. ${invitation}`;
}

const likes: readonly AppsBeat[] = [
  {
    id: 'like',
    start: start({ autoCommit: true, apps: 1, itemCount: 1 }),
    ask: 'A photo has 10 likes, stored in one row of a database. Your app adds a like with two SQL statements. Tap the app to run them.',
    tap: { ...stepOneOf(() => [APP_1]), commands: () => step(APP_1, APP_1) },
    until: areAllIdle,
    result: 'The app read 10, added 1 and wrote 11. With one like at a time, that works.',
  },
  {
    id: 'race',
    start: start({ autoCommit: true }),
    ask: 'Start again at 10, with two apps. The row is their **shared state**. Two likes should make 12, but try to lose one. Tap either app to run its next statement.',
    tap: {
      verb: 'run it',
      targets: listRacers,
      commands: (target, now) => (areAllIdle(now) ? [{ do: 'like' }, ...step(target)] : step(target)),
      again: describeRace,
    },
    until: isQuiet,
    result: ({ likes }, { tapped }) =>
      `Both apps read ${likes - 1}, so both wrote ${likes}. You’ve {failed:lost} ${getAppName(tapped.at(-2)!)}’s like, and neither app got an error.`,
  },
  {
    id: 'lost-update',
    result:
      'That’s a **lost update**: a write based on an old read wipes out someone else’s change. In real apps, this **race condition** strikes by chance.',
    highlight: () => [DATABASE],
  },
];

const fixes: readonly AppsBeat[] = [
  {
    id: 'transaction',
    start: start({}),
    prepare: [skipSteps(APP_1, APP_1), skipSteps(APP_2, APP_2)],
    ask: 'Would a **transaction** help? Start again, with BEGIN and COMMIT around the statements. Both apps have read 10, so tap app 1 to write.',
    tap: stepOneOf(() => [APP_1]),
    until: isQuiet,
  },
  {
    id: 'lock',
    ask: 'App 1’s write isn’t final until it commits. Until then it holds a **row lock**, which keeps other writers out. Tap app 2 to write anyway.',
    tap: stepOneOf(() => [APP_2]),
    until: isQuiet,
  },
  {
    id: 'wait',
    ask: 'App 2 waits for the lock. With PostgreSQL’s default settings, what will it do once app 1 commits?',
    bet: {
      options: ['Write 12', 'Write 11', 'Get an error'],
      commands: () => step(APP_1),
      outcome(now) {
        const { hasFailed, row } = getApp(now, APP_2);
        return hasFailed ? 'Get an error' : `Write ${row?.likes}`;
      },
    },
    until: isQuiet,
    speed: 0.15,
    result:
      'App 2 wrote 11, so a like gets {failed:lost}. The lock delayed the write, but didn’t refresh the old read. By default, a transaction isn’t enough.',
  },
  {
    id: 'atomic',
    start: start({ autoCommit: true, counting: 'atomic' }),
    ask: 'Start again, and let the database add the 1, in a single statement. Can you still lose a like? Tap either app.',
    tap: {
      ...stepOneOf(listUnfinished),
      again: (now) =>
        areAllIdle(now) ? undefined : `That makes ${now.likes}. Tap ${getAppName(listUnfinished(now)[0]!)}.`,
    },
    until: isQuiet,
    result:
      'It’s 12 in either order. This **atomic update** reads and writes while it holds the row lock, so no other write can get in between.',
  },
];

const listWorking = ({ apps }: Apps): Address[] => apps.filter((app) => app.isWorking).map(({ address }) => address);
const getFrozen = ({ apps }: Apps) => apps.find(({ isFrozen }) => isFrozen)!;
const getAwake = ({ apps }: Apps) => apps.find(({ isFrozen }) => !isFrozen)!;

const claims: readonly AppsBeat[] = [
  {
    id: 'jobs',
    start: startJobs({}),
    prepare: [JOBS_ARRIVE],
    result:
      'Apps also race for work. In this new table, each row is a **job**: a photo that needs one thumbnail in the album.',
    highlight: () => [DATABASE],
  },
  {
    id: 'claim',
    prepare: [skipSteps(APP_1, APP_2)],
    ask: `Both apps have found the first new job, ${job(1)}. Tap app 1 to **claim** it, by marking it as taken.`,
    tap: { ...stepOneOf(() => [APP_1]), verb: 'claim' },
    until: isQuiet,
  },
  {
    id: 'claim-twice',
    ask: `${capitalize(job(1))} is taken now. Next, app 2 runs the same UPDATE, which finds the row by its id. Who will make the thumbnail?`,
    bet: {
      options: ['Both', 'Only app 1', 'Only app 2'],
      commands: () => step(APP_1, APP_2, APP_2),
      outcome: (now) => (areAllWorking(now) ? 'Both' : `Only ${getAppName(listWorking(now)[0]!)}`),
    },
    until: areAllWorking,
    lingerMs: 300,
    result: `Both apps are doing ${job(1)}, so one thumbnail will be a {duplicate:duplicate}. As with the likes, app 2 acted on an old read.`,
  },
  {
    id: 'for-update',
    start: startJobs({ claiming: 'forUpdate' }),
    prepare: [JOBS_ARRIVE, skipSteps(APP_1, APP_2)],
    ask: 'Start again, with transactions. Instead of marking a job, an app now locks it, by adding **FOR UPDATE** to its SELECT. Tap app 1.',
    tap: { ...stepOneOf(() => [APP_1]), commands: () => step(APP_1, APP_1) },
    until: (now) => getApp(now, APP_1).isWorking,
  },
  {
    id: 'blocked',
    ask: `App 1 has locked ${job(1)} until it commits, and ${job(2)} is free. Now app 2 runs the same SELECT. What will it do?`,
    bet: {
      options: ['Take job 1', 'Take job 2', 'Wait'],
      commands: () => step(APP_2),
      outcome: (now) => (getApp(now, APP_2).isBlocked ? 'Wait' : `Take job ${getApp(now, APP_2).job}`),
    },
    until: isQuiet,
    speed: 0.15,
    result: `The first new job is still ${job(1)}, so app 2 waits. There’s no duplicate, but only one app works at a time.`,
  },
  {
    id: 'skip-locked',
    start: startJobs({ claiming: 'skipLocked', byHand: false, processingMs: 2_000 }),
    prepare: [JOBS_ARRIVE],
    until: areAllWorking,
    lingerMs: 200,
    speed: 0.5,
    result: `So start again, and add **SKIP LOCKED**. Now app 2 skips the locked row and takes ${job(2)}.`,
  },
  {
    id: 'freeze',
    ask: 'But an app can hang while it holds a lock. Tap either app to freeze it.',
    tap: { verb: 'freeze', targets: listWorking, commands: (target) => [{ do: 'pause', target }] },
  },
  {
    id: 'held-lock',
    ask: (now) =>
      `The frozen app is still connected. By default, will ${getAppName(getAwake(now).address)} take over ${job(getFrozen(now).job!)}?`,
    bet: {
      options: ['Yes, a bit later', 'No, it won’t'],
      outcome: (now) => (getAwake(now).job === getFrozen(now).job ? 'Yes, a bit later' : 'No, it won’t'),
    },
    watch: 'Watch the frozen app’s row.',
    until: (now, { before }) => now.nowMicros - before.nowMicros > FREEZE_WATCH_MICROS && getAwake(now).hasFoundNoJob,
    speed: 1.8,
    result: (now) =>
      `${capitalize(job(getFrozen(now).job!))} stays locked until the frozen app wakes or disconnects, unless you’ve set an **idle transaction timeout**. So long transactions are risky.`,
    highlight: () => [DATABASE],
  },
];

/** An idle app would take job 1 if its claim expired early. Later, app 1 crashes in the middle of job 3. */
const TURN = { jobs: 4, jobMs: 2_000, opensAtMs: 2_000, crashAtMs: 9_000, deadlineMs: 20_000 } as const;
const TURN_GOAL = `all ${TURN.jobs} jobs in ${formatMs(TURN.deadlineMs)} without duplicates`;

const conditionalClaims: readonly AppsBeat[] = [
  {
    id: 'conditional',
    start: startJobs({ claiming: 'conditional' }),
    prepare: [JOBS_ARRIVE, skipSteps(APP_1, APP_2), skipSteps(APP_1, APP_1)],
    show: ['row counts'],
    ask: `Start again without transactions. Now the UPDATE takes a job only if it’s still new. App 1 has taken ${job(1)}, so tap app 2.`,
    tap: { ...stepOneOf(() => [APP_2]), verb: 'claim' },
    until: isQuiet,
    speed: 0.15,
    result:
      'This **conditional UPDATE** changed 0 rows, so app 2 looks for another job. App 1 works without holding a transaction.',
  },
  {
    id: 'choose-timeout',
    show: ['row counts', 'statuses'],
    ask: `A crashed app’s job stays taken until a **claim timeout** frees it. App 1 will crash. Finish ${TURN_GOAL}.`,
    until: ({ done, duplicates, nowMicros }) =>
      duplicates > 0 || done === TURN.jobs || nowMicros >= msToMicros(TURN.opensAtMs + TURN.deadlineMs),
    lingerMs: 600,
    speed: 1.2,
    turn: {
      label: 'Claim timeout',
      values: [500, 1_000, 2_000, 3_000, 4_000, 6_000, 8_000, 15_000, 20_000, 30_000],
      format: formatMs,
      initial: 30_000,
      good: 4_000,
      start: (claimTimeoutMs) =>
        startJobs(
          {
            claiming: 'conditional',
            claimTimeoutMs,
            byHand: false,
            itemCount: TURN.jobs,
            processingMs: TURN.jobMs,
            arrivalRatePerSecond: 0.4,
          },
          { opensAtMs: TURN.opensAtMs, script: [{ atMs: TURN.crashAtMs, do: 'crash', target: APP_1 }] },
        ),
      figure: { id: 'jobsDone', label: 'Jobs done', format: (done) => `${done} of ${TURN.jobs}` },
      judge: judgeClaimTimeout,
    },
  },
];

function judgeClaimTimeout(now: Apps, { value }: { readonly value: number }): Verdict {
  const timeout = formatMs(value);
  if (now.duplicates > 0)
    return {
      isMet: false,
      text: `The claim expired mid-job, so the job was done {duplicate:twice}. Raise the timeout to finish ${TURN_GOAL}.`,
      highlight: [RESULT_STORE],
    };
  if (now.done < TURN.jobs)
    return {
      isMet: false,
      text: `App 1’s job is {failed:still taken}, because its claim lasts ${timeout}. Lower that to finish ${TURN_GOAL}.`,
      highlight: [DATABASE],
    };
  return {
    isMet: true,
    text: `A claim of ${timeout} outlasts these jobs, and freed the crashed app’s job in time. A slower job could still repeat, so make that harmless.`,
  };
}

const ending: readonly AppsBeat[] = [
  {
    id: 'at-work',
    start: start({ autoCommit: true, byHand: false }),
    until: areAllIdle,
    speed: 0.4,
    result:
      'Back to the likes. An **ORM**, a library that writes your SQL, can hide the race: loading an object, adding 1 and saving it runs these statements.',
  },
  {
    id: 'checks',
    start: start({ autoCommit: true, byHand: false, counting: 'atomic' }),
    until: areAllIdle,
    result:
      'At work, look for code that reads a row and writes it back. Use an atomic update like this one, a conditional UPDATE, or FOR UPDATE in a transaction.',
  },
  {
    id: 'end',
    start: startJobs({ byHand: false }),
    prepare: [JOBS_ARRIVE],
    until: areAllWorking,
    speed: 0.5,
    result: 'Now break it yourself. In the playground, you choose the number of apps and the fix.',
  },
];

export const tour: Tour<Apps, Part> = {
  speed: 0.25,
  closeUpMs: 100,
  read: readApps,
  draw: drawApps,
  beats: [...likes, ...fixes, ...claims, ...conditionalClaims, ...ending],
};
