import type { Params } from '../model/parameters.ts';
import { type RaftPreset, replicatedQueueScenario } from './define.ts';

const awayAtMs = 300;
const backAtMs = 1_150;

const shared: Pick<RaftPreset, 'script' | 'opensAtMs' | 'untilMs' | 'stops' | 'headline'> = {
  script: [
    { atMs: awayAtMs, do: 'partition', sides: [['server-5'], ['rest']] },
    { atMs: backAtMs, do: 'heal' },
  ],
  opensAtMs: 1_000,
  untilMs: 2_000,
  stops: [{ when: { atMs: backAtMs - 10 }, why: 'Server 5 was isolated and is about to come back.' }],
  headline: 'terms',
};

const parameters = { leaderStickiness: false } satisfies Partial<Params>;

export const disruptive = replicatedQueueScenario('disruptive', {
  ...shared,
  title: 'A server returns',
  watch: 'Watch the terms.',
  parameters: { ...parameters, preVote: false },
  pair: ['disruptive-with-pre-vote'],
  shownWhen: { after: 'heal', figure: 'stepDowns', min: 1 },
  question: 'Server 5 rejoins the cluster after being isolated for a while. Which servers does that disrupt?',
  answers: [
    { text: 'None: it follows the leader.' },
    { text: 'Only server 5: it has to catch up.' },
    {
      text: 'All: they need a new election.',
      right: true,
      because:
        'While it was alone, server 5 started one election after another. Each one raised its term, the number of the election. A leader that hears of a higher term steps down, even if it is healthy.',
    },
  ],
  expects: [
    { figure: 'stepDowns', atMs: backAtMs - 10, max: 0 },
    { figure: 'stepDowns', atMs: backAtMs + 250, min: 1 },
    { figure: 'leader', atMs: 2_000, min: 1 },
    { promise: 'leaderUndisturbed', is: 'broken' },
    { promise: 'committedNeverRewritten', is: 'kept' },
  ],
});

export const disruptiveWithPreVote = replicatedQueueScenario('disruptive-with-pre-vote', {
  ...shared,
  title: 'A server returns, with pre-vote',
  watch: 'Watch the terms.',
  parameters: { ...parameters, preVote: true },
  pair: ['disruptive'],
  shownWhen: { after: 'heal', figure: 'logsDiffering', max: 0 },
  question:
    'With pre-vote, servers only start elections that they could win. An isolated server comes back. Which servers does that disrupt?',
  answers: [
    {
      text: 'None: it follows the leader.',
      right: true,
      because:
        'While server 5 was alone, no server answered its pre-vote, so it never started an election. When it hears from the leader again, it simply follows.',
    },
    { text: 'Only itself: it has to catch up.' },
    { text: 'All: they need a new election.' },
  ],
  expects: [
    { figure: 'stepDowns', atMs: 2_000, max: 0 },
    { figure: 'termsStarted', atMs: 2_000, max: 1 },
    { figure: 'logsDiffering', atMs: backAtMs - 10, min: 1 },
    { promise: 'leaderUndisturbed', is: 'kept' },
  ],
});
