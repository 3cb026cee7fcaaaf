import type { Params } from '../model/parameters.ts';
import { type RaftPreset, replicatedQueueScenario } from './define.ts';

const timeoutMs = 200;
const job = 2;

const parameters = { workload: 'nothing', clientTimeoutMs: timeoutMs, workers: 1 } satisfies Partial<Params>;

const shared: Pick<RaftPreset, 'script' | 'stops' | 'headline' | 'untilMs'> = {
  script: [
    { atMs: 300, do: 'submit', client: 'client-1', item: 1 },
    { atMs: 650, do: 'drop', kind: 'reply', from: 'leader', to: 'client-1' },
    { atMs: 650, do: 'submit', client: 'client-1', item: job },
  ],
  untilMs: 1_600,
  stops: [{ when: { atMs: 650 + timeoutMs - 10 }, why: 'The reply was lost. The client is about to retry.' }],
  headline: 'jobs',
};

export const lostReply = replicatedQueueScenario('lost-reply', {
  ...shared,
  title: 'The reply gets lost',
  watch: 'Watch client 1 and the worker.',
  parameters: { ...parameters, delivery: 'atLeastOnce' },
  pair: ['lost-reply-with-sessions'],
  shownWhen: { figure: 'jobsDoneTwice', min: 1 },
  question: 'The cluster queues a job, but the reply is lost. What happens if the client retries?',
  answers: [
    {
      text: 'The job is done twice.',
      right: true,
      because:
        'The job was already in the queue; only the reply was lost. Without an idempotency key, the retry adds a duplicate.',
    },
    { text: 'The cluster recognises the request.' },
    { text: 'Nothing: the job is already done.' },
  ],
  expects: [
    { figure: 'jobsQueued', atMs: 1_100, min: 3, max: 3 },
    { figure: 'jobsDoneTwice', atMs: 1_600, min: 1, max: 1 },
    { promise: 'eachJobTakesEffectOnce', is: 'broken', byMs: 1_600 },
    { promise: 'noAcknowledgedJobLost', is: 'kept' },
  ],
});

export const lostReplyWithSessions = replicatedQueueScenario('lost-reply-with-sessions', {
  ...shared,
  title: 'Retries with an idempotency key',
  watch: 'Watch client 1 and the worker.',
  parameters: { ...parameters, delivery: 'exactlyOnce' },
  pair: ['lost-reply'],
  shownWhen: { after: 'drop', figure: 'operationsOk', min: 2 },
  question:
    'A job’s reply is lost, so the client retries with an idempotency key. How many copies of that job are queued?',
  answers: [
    { text: 'None: the second request is refused.' },
    {
      text: 'One: the queue knows the key.',
      right: true,
      because:
        'The key and the reply are part of the replicated state, so every leader knows them. Job 2’s request arrives twice, but is only applied once.',
    },
    { text: 'Two: the request arrived twice.' },
  ],
  expects: [
    { figure: 'operationsRetried', atMs: 1_600, min: 1 },
    { figure: 'jobsQueued', atMs: 1_600, min: 2, max: 2 },
    { figure: 'jobsDone', atMs: 1_600, min: 2, max: 2 },
    { figure: 'jobsDoneTwice', atMs: 1_600, max: 0 },
    { promise: 'eachJobTakesEffectOnce', is: 'kept' },
    { promise: 'exactlyOnceInSession', is: 'kept' },
  ],
});
