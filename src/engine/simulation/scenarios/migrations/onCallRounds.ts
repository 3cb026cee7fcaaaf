import { type JsonObject, sortedJson } from '../json.ts';

/* Up to 1.12.0, four outages had a round, `on-call-<outage>`: the same run without its bet, and with the fields below. */

const createRound = (name: string, promise: string, actions: readonly string[]) => ({
  title: `On call: ${name}`,
  shownWhen: { promise, is: 'broken' },
  actions,
});

const ROUNDS = new Map([
  ['square-2017', createRound('Square 2017', 'noJobLost', ['backoff', 'dead-letters', 'add-worker'])],
  ['aws-2015', createRound('AWS 2015', 'answeredInTime', ['limit', 'budget', 'add-worker'])],
  ['github-2018', createRound('GitHub 2018', 'atMostOneLeader', ['kill-leader', 'pause-leader', 'cut-off'])],
  ['cloudflare-2020', createRound('Cloudflare 2020', 'leaderUndisturbed', ['kill-leader', 'pre-vote', 'write'])],
]);

/** Each outage by the id of its round. */
export const ROUND_OUTAGES: ReadonlyMap<string, string> = new Map(
  [...ROUNDS.keys()].map((id) => [`on-call-${id}`, id]),
);

export const migratePresetId = <Id>(id: Id): Id | string => ROUND_OUTAGES.get(id as string) ?? id;

const AUTHORED_KEYS = ['title', 'question', 'answers', 'watch', 'expects', 'stops', 'story', 'shownWhen', 'compare'];

/** Turns a round's file or diff into one of its outage. What an author has written gains no bet that it didn't have. */
export function migrateRound(input: JsonObject): JsonObject {
  const preset = ROUND_OUTAGES.get(input.preset as string);
  if (preset === undefined) return input;
  const round: JsonObject = ROUNDS.get(preset)!;
  const own = Object.entries(input).filter(([key, value]) => sortedJson(value) !== sortedJson(round[key]));
  const isAuthored = own.some(([key]) => AUTHORED_KEYS.includes(key));
  const { title: _, ...inherited } = round;
  return {
    ...(isAuthored && { ...inherited, question: null, answers: null, watch: null, expects: null }),
    ...Object.fromEntries(own),
    preset,
  };
}
