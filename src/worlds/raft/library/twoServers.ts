import { replicatedQueueScenario } from './define.ts';

const partitionAtMs = 700;
const untilMs = 1_600;

export const twoServers = replicatedQueueScenario('two-servers', {
  title: 'Two servers, one partition',
  watch: 'Watch the logs.',
  parameters: { servers: 2 },
  script: [{ atMs: partitionAtMs, do: 'partition', sides: [['server-1', 'client-1'], ['rest']] }],
  untilMs,
  shownWhen: { after: 'partition', figure: 'sinceCommitMs', min: 400 },
  question: 'The network between two healthy servers fails. Which of them keeps committing writes?',
  answers: [
    {
      text: 'Neither of them.',
      right: true,
      because:
        'Neither can tell a partition from a crash. If each continued alone, they could confirm conflicting writes. So a commit needs more than half of the servers, and more than half of two is both.',
    },
    { text: 'Only the leader.' },
    { text: 'Both, and they merge later.' },
  ],
  expects: [
    { figure: 'commits', atMs: partitionAtMs, min: 5 },
    { figure: 'sinceCommitMs', atMs: untilMs, min: 850 },
    { figure: 'leadersNow', atMs: untilMs, max: 0 },
    { promise: 'committedNeverRewritten', is: 'kept' },
  ],
});
