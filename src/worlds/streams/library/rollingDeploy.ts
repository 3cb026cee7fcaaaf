import { formatMsInWords } from '#common/format/duration.ts';
import { inWords } from '#common/format/inWords.ts';
import { capitalize } from '#common/utils/text.ts';
import { breaksOnly, exactly, streamsScenario } from './define.ts';

const CONSUMERS = 3;
const DOWN_MS = 2_000;
const DEPLOY = { atMs: 3_000, do: 'deploy', downMs: DOWN_MS, gapMs: 3_000 } as const;

export const rollingDeploy = streamsScenario('rolling-deploy', {
  title: 'A rolling deploy',
  watch: 'Watch the group’s generation.',
  parameters: { consumers: CONSUMERS },
  script: [DEPLOY],
  untilMs: 40_000,
  headline: 'rebalances',
  actions: ['deploy', 'add-consumer'],
  shownWhen: { figure: 'rebalances', min: 2 * CONSUMERS },
  question: `${capitalize(inWords(CONSUMERS))} consumers restart one after another, each taking ${formatMsInWords(DOWN_MS)}. How many rebalances are there?`,
  answers: [
    { text: 'None: each is back within the session timeout.' },
    { text: `${capitalize(inWords(CONSUMERS))}: one for each consumer.` },
    {
      text: `${capitalize(inWords(2 * CONSUMERS))}: two for each consumer.`,
      right: true,
      because:
        'Each consumer leaves the group, then joins as a new member, and both steps cause a rebalance. A static member doesn’t leave, so it gets its partitions back without a rebalance.',
    },
  ],
  expects: [exactly('rebalances', 2 * CONSUMERS, 40_000), ...breaksOnly()],
});

export const staticMembers = streamsScenario('static-members', {
  title: 'A deploy with static members',
  watch: 'Watch the partition of the consumer that is stopped.',
  parameters: { consumers: CONSUMERS, staticMembers: true },
  script: [DEPLOY],
  opensAtMs: 2_000,
  untilMs: 40_000,
  headline: 'rebalances',
  actions: ['deploy', 'add-consumer'],
  // Just after the last consumer is back.
  shownWhen: { figure: 'completions', min: 26 },
  question: `A consumer with a fixed id (a static member) takes ${formatMsInWords(DOWN_MS)} to restart. Who reads its partition meanwhile?`,
  answers: [
    {
      text: 'Nobody: its records wait.',
      right: true,
      because:
        'A static member doesn’t leave the group. It is back within the session timeout, so it gets its partition again without a rebalance.',
    },
    { text: 'The consumer with the least lag.' },
    { text: 'The other two consumers, in turn.' },
  ],
  expects: [exactly('rebalances', 0, 40_000), { figure: 'longestWaitMs', atMs: 40_000, min: DOWN_MS }, ...breaksOnly()],
});
