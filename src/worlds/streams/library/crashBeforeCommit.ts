import { formatMsInWords } from '#common/format/duration.ts';
import { inWords } from '#common/format/inWords.ts';
import { breaksOnly, exactly, streamsScenario } from './define.ts';

const COMMIT_MS = 5_000;
const REPEATED = 4;

export const crashBeforeCommit = streamsScenario('crash-before-commit', {
  title: 'A consumer crashes',
  watch: 'Watch consumer 1 and the committed offsets of its partitions.',
  parameters: { commit: 'auto', autoCommitMs: COMMIT_MS },
  script: [{ atMs: 9_500, do: 'crash', target: 'consumer-1' }],
  headline: 'duplicates',
  shownWhen: { figure: 'duplicates', min: REPEATED },
  question: `A consumer commits every ${formatMsInWords(COMMIT_MS)}. If it crashes, how many records are processed twice?`,
  answers: [
    { text: 'None: the group knows which records are processed.' },
    { text: 'One: the record that it was working on.' },
    {
      text: 'All those since its last commit.',
      right: true,
      because: `The group notices the crash after about 6 seconds. It only remembers one offset per partition, so the next owner starts there and processes ${inWords(REPEATED)} records again.`,
    },
  ],
  expects: [
    exactly('rebalances', 0, 15_000),
    exactly('rebalances', 1, 16_000),
    exactly('duplicates', REPEATED, 60_000),
    ...breaksOnly('eachJobTakesEffectOnce'),
  ],
});
