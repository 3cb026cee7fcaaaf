import { replicatedQueueScenario } from './define.ts';

const sameMs = 200;
const upToMs = 400;
const changeAtMs = 1_200;

export const splitVote = replicatedQueueScenario('split-vote', {
  title: 'Equal timeouts',
  watch: 'Watch the term numbers.',
  // Without pre-vote, so that each attempt has its own term.
  parameters: { electionTimeoutMinMs: sameMs, electionTimeoutMaxMs: sameMs, preVote: false },
  script: [
    { atMs: 650, do: 'crash', target: 'leader' },
    { atMs: changeAtMs, do: 'set', parameter: 'electionTimeoutMaxMs', value: upToMs },
  ],
  untilMs: 1_750,
  stops: [{ when: { atMs: 1_150 }, why: 'No candidate has won. The timeouts are about to become random again.' }],
  headline: 'terms',
  shownWhen: { after: 'crash', figure: 'termsWithoutLeader', min: 3 },
  question:
    'The leader has crashed, and all the followers have the same election timeout. Which one wins the election?',
  answers: [
    { text: 'The first one to ask for votes.' },
    {
      text: 'None of them, term after term.',
      right: true,
      because:
        'They all ask at the same time, and each votes for itself. Nobody gets ahead until the timeouts become random (200 to 400 ms).',
    },
    { text: 'The one with the longest log.' },
  ],
  expects: [
    { figure: 'termsWithoutLeader', atMs: 1_300, min: 3 },
    { figure: 'leader', atMs: 1_750, min: 1 },
    { promise: 'electionSafety', is: 'kept' },
    { promise: 'oneVotePerTerm', is: 'kept' },
  ],
});
