import type { Params } from '../model/parameters.ts';
import { bareScenario } from './define.ts';

const missing = 'server-5';

/** The election timeouts are very long, so the script starts every election. */
const parameters = {
  electionTimeoutMinMs: 5_000,
  electionTimeoutMaxMs: 6_000,
  preVote: false,
  leaderStickiness: false,
  checkQuorum: false,
  clients: 1,
  workload: 'nothing',
} satisfies Partial<Params>;

export const twoElections = bareScenario('two-elections', {
  title: 'Two elections',
  watch: 'Watch who gets the votes.',
  parameters,
  script: [
    { atMs: 20, do: 'elect', target: 'server-3' },
    { atMs: 22, do: 'elect', target: 'server-1' },
    { atMs: 110, do: 'crash', target: missing },
    { atMs: 130, do: 'write', client: 'client-1', key: 'x', value: 1 },
    { atMs: 240, do: 'restart', target: missing },
    { atMs: 240, do: 'crash', target: 'leader' },
    { atMs: 260, do: 'elect', target: missing },
    { atMs: 330, do: 'elect', target: 'server-2' },
  ],
  opensAtMs: 0,
  untilMs: 480,
  headline: 'terms',
  shownWhen: { figure: 'termsLed', min: 2 },
  question: 'The leader crashes. Then a server that missed a write asks for votes. Does it win?',
  answers: [
    { text: 'Yes: it was the first to ask.' },
    { text: 'Yes, and it fetches the write later.' },
    {
      text: 'No: the others refuse.',
      right: true,
      because:
        'A server has one vote in each term. It gives that vote only to a candidate whose log is at least as up to date as its own, so the next leader has the write too.',
    },
  ],
  expects: [
    { figure: 'termsLed', atMs: 230, min: 1, max: 1 },
    { figure: 'leader', atMs: 480, min: 2, max: 2 },
    { promise: 'electionSafety', is: 'kept' },
    { promise: 'leaderCompleteness', is: 'kept' },
  ],
});
