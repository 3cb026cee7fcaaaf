import { inWords } from '#common/format/inWords.ts';
import { capitalize } from '#common/utils/text.ts';
import type { Params } from '../model/parameters.ts';
import { type ElectionPreset, leaderElectionScenario } from './define.ts';

const coordinators = 9;
const sessionTimeoutMs = 3_000;
const firstAtMs = 2_000;
const secondAtMs = 11_000;
const settledAtMs = secondAtMs - 1_000;
const untilMs = 17_000;

const sessionParameters = { strategy: 'session', coordinators, sessionTimeoutMs } satisfies Partial<Params>;

const shared: Pick<ElectionPreset, 'script' | 'headline' | 'untilMs'> = {
  script: [
    { atMs: firstAtMs, do: 'crash', target: 'leader' },
    { atMs: secondAtMs, do: 'crash', target: 'leader' },
  ],
  headline: 'watches',
  untilMs,
};

export const herdOfWatchers = leaderElectionScenario('herd-of-watchers', {
  ...shared,
  title: 'Everyone watches the leader',
  parameters: { ...sessionParameters, watchesPredecessorOnly: false },
  pair: ['herd-cured'],
  shownWhen: { figure: 'watchesFired', min: 8 },
  question: `${capitalize(inWords(coordinators - 1))} coordinators watch the leader. When it crashes, how many of them need to know?`,
  answers: [
    {
      text: 'One: its successor.',
      right: true,
      because: `All ${inWords(coordinators - 1)} are notified, and all of them query the lock service. For ${inWords(coordinators - 2)} of them nothing has changed. The same thing happens at the next crash.`,
    },
    { text: 'All of them: each wants to lead.' },
    { text: 'Five: a majority.' },
  ],
  expects: [
    { figure: 'watchesFired', atMs: settledAtMs, min: coordinators - 1, max: coordinators - 1 },
    { figure: 'watchesFired', atMs: untilMs, min: 2 * coordinators - 3, max: 2 * coordinators - 3 },
    { figure: 'leader', atMs: untilMs, min: 3, max: 3 },
    { promise: 'atMostOneLeader', is: 'kept' },
  ],
  watch: 'Watch the messages when the leader’s session ends.',
});

export const herdFixed = leaderElectionScenario('herd-cured', {
  ...shared,
  title: 'Each watches its predecessor',
  parameters: { ...sessionParameters, watchesPredecessorOnly: true },
  pair: ['herd-of-watchers'],
  shownWhen: { after: 'crash', figure: 'failovers', min: 1 },
  question:
    'Coordinators wait their turn to lead, each watching the one just ahead. If the leader crashes, how many are notified?',
  answers: [
    { text: 'All of them.' },
    { text: 'A majority.' },
    {
      text: 'One.',
      right: true,
      because:
        'Only the leader’s successor is notified. It checks that it’s now first in line and takes over. ZooKeeper’s documentation recommends this.',
    },
  ],
  expects: [
    { figure: 'watchesFired', atMs: settledAtMs, min: 1, max: 1 },
    { figure: 'watchesFired', atMs: untilMs, min: 2, max: 2 },
    { figure: 'leader', atMs: untilMs, min: 3, max: 3 },
    { promise: 'atMostOneLeader', is: 'kept' },
  ],
  watch: 'Watch the messages when the leader’s session ends.',
});
