import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import type { Params } from '../model/parameters.ts';
import type { LeaderElection } from '../model/types.ts';
import { type ElectionPreset, FIRST_TOKEN, leaderElectionScenario, SECOND_TOKEN } from './define.ts';

/**
 * A round starts at 4.0 s and writes at 4.7 s. If the leader checks with the lock service first, it prepares from 4.4 s
 * and writes at 5.1 s.
 */
const pauseAtMs = 4_600;
const resumeAtMs = 13_600;

const script: readonly ScenarioEntry<LeaderElection>[] = [
  { atMs: pauseAtMs, do: 'pause', target: 'leader' },
  { atMs: resumeAtMs, do: 'resume', target: 'coordinator-1' },
];

const unfenced = { prepareMs: 700, storageChecksTokens: false } satisfies Partial<Params>;

const shared: Pick<ElectionPreset, 'script' | 'stops' | 'headline' | 'untilMs'> = {
  script,
  stops: [{ when: { atMs: resumeAtMs - 100 }, why: 'Coordinator 1 is about to wake up in the middle of a write.' }],
  headline: 'stale',
  untilMs: 20_000,
};

const newLeader = { figure: 'token', atMs: resumeAtMs - 100, min: SECOND_TOKEN, max: SECOND_TOKEN } as const;

/** The old leader acts when it resumes, whatever storage does with its write. */
const zombieActs = [
  { promise: 'atMostOneLeader', is: 'broken', byMs: resumeAtMs + 1_200 },
  { promise: 'leaderKnowsItLeads', is: 'broken', byMs: resumeAtMs + 1_200 },
] as const;

export const pausedZombie = leaderElectionScenario('paused-zombie', {
  ...shared,
  title: 'The leader was only frozen',
  parameters: unfenced,
  pair: ['paused-zombie-fenced', 'check-before-write'],
  shownWhen: { after: 'resume', figure: 'staleWritesAccepted', min: 1 },
  question:
    'A leader freezes in the middle of a write and is replaced. What happens to the write when that leader wakes up?',
  answers: [
    { text: 'The leader notices and drops it.' },
    { text: 'Storage ignores it.' },
    {
      text: 'It is accepted.',
      right: true,
      because:
        'The old leader carries on where it stopped and only looks at its clock afterwards. Storage checks nothing, so it can’t tell this late write from a valid one.',
    },
  ],
  expects: [newLeader, { promise: 'noStaleWriteAccepted', is: 'broken', byMs: resumeAtMs + 500 }],
  watch: 'Watch coordinator 1’s write.',
});

export const pausedZombieFenced = leaderElectionScenario('paused-zombie-fenced', {
  ...shared,
  title: 'A frozen leader, with fencing',
  parameters: { prepareMs: unfenced.prepareMs },
  pair: ['paused-zombie'],
  shownWhen: { after: 'resume', figure: 'staleWritesRefused', min: 1 },
  question:
    'Storage checks fencing tokens. After a new leader has written, the old one wakes up and writes. What happens?',
  answers: [
    {
      text: 'The write is refused.',
      right: true,
      because: `Storage has seen fencing token ${SECOND_TOKEN}, and ${FIRST_TOKEN} is lower. It doesn’t need to know who leads or what time it is. Only the receiver of a write can make this check.`,
    },
    { text: 'The write is accepted, only late.' },
    { text: 'The write waits until that leader leads again.' },
  ],
  expects: [
    newLeader,
    ...zombieActs,
    { promise: 'noStaleWriteAccepted', is: 'kept' },
    { promise: 'eachJobTakesEffectOnce', is: 'kept' },
    { figure: 'staleWritesRefused', atMs: resumeAtMs + 500, min: 1 },
  ],
  watch: 'Watch coordinator 1’s write.',
});

/** Coordinator 1's write arrives after the second grant, and before the new leader's first write. */
const earlyResumeAtMs = 11_200;

/** The second grant then comes at the same time on every seed. */
const withoutJitter = { prepareMs: unfenced.prepareMs, retryJitterFactor: 0 };

const wakesEarly: typeof shared = {
  ...shared,
  script: [script[0]!, { atMs: earlyResumeAtMs, do: 'resume', target: 'coordinator-1' }],
  stops: [
    { when: { atMs: earlyResumeAtMs - 100 }, why: 'Coordinator 1 is about to wake up in the middle of a write.' },
  ],
};

const earlyZombieActs = zombieActs.map((expectation) => ({ ...expectation, byMs: earlyResumeAtMs + 1_200 }));

export const oldLeaderFirst = leaderElectionScenario('old-leader-first', {
  ...wakesEarly,
  title: 'The old leader writes first',
  parameters: withoutJitter,
  shownWhen: { after: 'resume', figure: 'jobsAssignedTwice', min: 1 },
  question:
    'A replaced leader assigns a job just before its successor assigns it too. With fencing, whose write does storage accept?',
  answers: [
    { text: 'Only the old leader’s.' },
    { text: 'Only the new leader’s.' },
    {
      text: 'Both writes.',
      right: true,
      because: `Storage hasn’t seen fencing token ${SECOND_TOKEN} yet, so it accepts ${FIRST_TOKEN}. Then it accepts ${SECOND_TOKEN}, which is higher. So the job is assigned twice.`,
    },
  ],
  expects: [
    ...earlyZombieActs,
    { figure: 'lateWritesAccepted', atMs: earlyResumeAtMs + 500, min: 1 },
    { promise: 'noStaleWriteAccepted', is: 'kept' },
    { promise: 'eachJobTakesEffectOnce', is: 'broken', byMs: 20_000 },
  ],
  watch: 'Watch the fencing token in storage.',
});

export const oldLeaderFirstRevision = leaderElectionScenario('old-leader-first-revision', {
  ...wakesEarly,
  title: 'Storage checks revisions',
  parameters: { ...withoutJitter, storageComparesRevision: true },
  shownWhen: { after: 'resume', figure: 'lateWritesRefused', min: 1 },
  question:
    'The lock service tells storage each new lease’s number, its revision. What happens if a replaced leader writes first?',
  answers: [
    { text: 'Its write is still accepted.' },
    {
      text: 'Its write is refused.',
      right: true,
      because:
        'Storage has already heard of the new lease. The write carries the old lease’s revision, so storage refuses it, and only the new leader assigns the job.',
    },
    { text: 'Both leaders’ writes are refused.' },
  ],
  expects: [
    ...earlyZombieActs,
    { figure: 'lateWritesAccepted', atMs: 20_000, max: 0 },
    { figure: 'lateWritesRefused', atMs: earlyResumeAtMs + 500, min: 1 },
    { promise: 'eachJobTakesEffectOnce', is: 'kept' },
  ],
  watch: 'Watch coordinator 1’s write.',
});

export const checkBeforeWrite = leaderElectionScenario('check-before-write', {
  ...shared,
  title: 'Check, then write',
  watch: 'Watch the lease check and the write.',
  parameters: { ...unfenced, leaderChecksBeforeWrite: true },
  pair: ['paused-zombie'],
  shownWhen: { after: 'resume', figure: 'staleWritesAccepted', min: 1 },
  question: 'A leader checks its lease before each write. Can it still write after it’s been replaced?',
  answers: [
    { text: 'No: the lock service knows.' },
    {
      text: 'Yes: it can freeze after the check.',
      right: true,
      because:
        'The leader really did hold the lease when it checked. But then it froze, and by the time it woke up, that answer was out of date.',
    },
    { text: 'Yes, but only if the lock service is wrong.' },
  ],
  expects: [
    newLeader,
    ...zombieActs,
    { promise: 'noStaleWriteAccepted', is: 'broken', byMs: resumeAtMs + 1_200 },
    { promise: 'eachJobTakesEffectOnce', is: 'broken', byMs: 20_000 },
  ],
});

/**
 * Storage restarts between two writes of the new leader: the last one before coordinator 1 resumes (at 12.9 s), and the
 * next (at 13.9 s).
 */
const storageDownAtMs = 13_000;
const storageUpAtMs = 13_400;

const restarted: Pick<ElectionPreset, 'script'> = {
  script: [
    script[0]!,
    { atMs: storageDownAtMs, do: 'crash', target: 'storage' },
    { atMs: storageUpAtMs, do: 'restart', target: 'storage' },
    script[1]!,
  ],
};

export const fenceForgotten = leaderElectionScenario('fence-forgotten', {
  ...shared,
  ...restarted,
  title: 'Storage restarts',
  parameters: { prepareMs: unfenced.prepareMs, storageRemembersToken: false },
  pair: ['fence-remembered'],
  shownWhen: { after: 'resume', figure: 'staleWritesAccepted', min: 1 },
  question:
    'Storage keeps the highest fencing token in memory. Just after a restart, does it refuse a replaced leader’s write?',
  answers: [
    { text: 'Yes: the write’s token is too low.' },
    { text: 'No, it is lost: storage is not ready.' },
    {
      text: 'No, it is accepted.',
      right: true,
      because: `Storage kept the highest fencing token only in memory. After the restart it has forgotten that token, so it accepts ${FIRST_TOKEN}. It has to keep the token on disk.`,
    },
  ],
  expects: [newLeader, { promise: 'noStaleWriteAccepted', is: 'broken', byMs: resumeAtMs + 500 }],
  watch: 'Watch the fencing token in storage.',
});

export const fenceRemembered = leaderElectionScenario('fence-remembered', {
  ...shared,
  ...restarted,
  title: 'Storage restarts, token on disk',
  parameters: { prepareMs: unfenced.prepareMs },
  pair: ['fence-forgotten'],
  shownWhen: { after: 'resume', figure: 'staleWritesRefused', min: 1 },
  question: 'Storage restarts with the new leader’s fencing token on disk. What happens to the old leader’s write?',
  answers: [
    {
      text: 'It is refused.',
      right: true,
      because: `Storage reads ${SECOND_TOKEN} from its disk before it accepts the first write. The restart changes nothing.`,
    },
    { text: 'It is accepted: the restart came first.' },
    { text: 'It depends on who writes first.' },
  ],
  expects: [
    newLeader,
    ...zombieActs,
    { promise: 'noStaleWriteAccepted', is: 'kept' },
    { figure: 'staleWritesRefused', atMs: resumeAtMs + 500, min: 1 },
  ],
  watch: 'Watch the fencing token in storage.',
});
