import { inWords } from '#common/format/inWords.ts';
import { capitalize } from '#common/utils/text.ts';
import type { Params } from '../model/parameters.ts';
import type { RaftScriptEntry } from '../model/types.ts';
import { type RaftPreset, replicatedQueueScenario } from './define.ts';

const jobs = 6;
const intervalMs = 100;
const beginsAtMs = 650;
const untilMs = 1_850;

/** Requests 2 and 5 get lost, and so does the reply to request 3. */
const lostRequests: readonly number[] = [2, 5];
const lostReplies: readonly number[] = [3];
const lost = lostRequests.length + lostReplies.length;

const script = Array.from({ length: jobs }, (_, k): readonly RaftScriptEntry[] => {
  const item = k + 1;
  const atMs = beginsAtMs + k * intervalMs;
  const entries: RaftScriptEntry[] = [];
  if (lostRequests.includes(item)) entries.push({ atMs, do: 'drop', kind: 'request', from: 'client-1' });
  if (lostReplies.includes(item)) entries.push({ atMs, do: 'drop', kind: 'reply', from: 'leader', to: 'client-1' });
  return [...entries, { atMs, do: 'submit', client: 'client-1', item }];
}).flat();

/** With at-most-once, each lost request is a lost job. With at-least-once, the lost reply makes a job run twice. */
const atMostOnceEffects = jobs - lostRequests.length;
const atLeastOnceEffects = jobs + lostReplies.length;

// The client timeout is not a multiple of the interval, so that a retry never coincides with a new request.
const parameters = {
  workload: 'nothing',
  clientTimeoutMs: 230,
  operationsOpenMost: jobs,
  workers: 2,
} satisfies Partial<Params>;

const lossesInWords = `${capitalize(inWords(lostRequests.length))} of ${inWords(jobs)} job requests get lost, and so does ${inWords(lostReplies.length)} reply.`;

const shared: Pick<RaftPreset, 'script' | 'untilMs' | 'headline' | 'stops'> = {
  script,
  untilMs,
  stops: [
    {
      when: { atMs: beginsAtMs + 4 * intervalMs - 10 },
      why: 'One request and one reply are lost. Another request is about to be lost.',
    },
  ],
  headline: 'jobs',
};

export const atMostOnce = replicatedQueueScenario('at-most-once', {
  ...shared,
  title: 'At-most-once',
  watch: 'Watch client 1’s jobs 2, 3 and 5.',
  parameters: { ...parameters, delivery: 'atMostOnce' },
  pair: ['at-least-once', 'exactly-once'],
  shownWhen: { figure: 'effects', min: 4 },
  question: `${lossesInWords} Without retries, how many jobs are done?`,
  answers: [
    { text: `${jobs - lost} jobs.` },
    {
      text: `${atMostOnceEffects} jobs.`,
      right: true,
      because:
        'The two jobs whose requests were lost are never done. The job whose reply was lost is done, but the client doesn’t know that, because all three losses look the same to it.',
    },
    { text: `${jobs} jobs.` },
  ],
  expects: [
    { figure: 'effects', atMs: untilMs, min: atMostOnceEffects, max: atMostOnceEffects },
    { figure: 'jobsDoneTwice', atMs: untilMs, max: 0 },
    { figure: 'operationsUnknown', atMs: untilMs, min: lost, max: lost },
    { promise: 'eachJobTakesEffectOnce', is: 'kept' },
  ],
});

export const atLeastOnce = replicatedQueueScenario('at-least-once', {
  ...shared,
  title: 'At-least-once',
  watch: 'Watch client 1’s jobs 2, 3 and 5.',
  parameters: { ...parameters, delivery: 'atLeastOnce' },
  pair: ['at-most-once', 'exactly-once'],
  shownWhen: { figure: 'effects', min: 7 },
  question: `${lossesInWords} With retries, how many times do the workers run a job?`,
  answers: [
    { text: `${atMostOnceEffects} times.` },
    { text: `${jobs} times.` },
    {
      text: `${atLeastOnceEffects} times.`,
      right: true,
      because:
        'A retry helps when the request was lost. When only the reply was lost, the job is already in the queue, and the retry adds it a second time.',
    },
  ],
  expects: [
    { figure: 'effects', atMs: untilMs, min: atLeastOnceEffects, max: atLeastOnceEffects },
    { figure: 'jobsDone', atMs: untilMs, min: jobs, max: jobs },
    { figure: 'operationsUnknown', atMs: untilMs, max: 0 },
    { promise: 'eachJobTakesEffectOnce', is: 'broken', byMs: untilMs },
  ],
});

export const exactlyOnce = replicatedQueueScenario('exactly-once', {
  ...shared,
  title: 'Exactly-once',
  watch: 'Watch client 1’s retries.',
  parameters: { ...parameters, delivery: 'exactlyOnce' },
  pair: ['at-most-once', 'at-least-once'],
  shownWhen: { figure: 'effects', min: 6 },
  question: `${lossesInWords} With retries and idempotency keys, how many jobs run?`,
  answers: [
    {
      text: `${jobs} jobs.`,
      right: true,
      because:
        'The retries replace the lost requests, and the key shows which request is a duplicate. The cost is that all servers have to remember something about every client.',
    },
    { text: `${atLeastOnceEffects} jobs.` },
    { text: `${jobs + lost} jobs.` },
  ],
  expects: [
    { figure: 'effects', atMs: untilMs, min: jobs, max: jobs },
    { figure: 'jobsDoneTwice', atMs: untilMs, max: 0 },
    { promise: 'eachJobTakesEffectOnce', is: 'kept' },
    { promise: 'exactlyOnceInSession', is: 'kept' },
  ],
});
