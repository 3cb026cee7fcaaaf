import { setup } from 'xstate';
import { emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { type ConfigOf, type EventOf, type ResultOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import { findProgramId } from '#engine/simulation/programs/protocol.ts';
import type { Params } from '../parameters.ts';
import type { ResultsFact } from './facts.ts';
import type { WorkerToResults } from './messages.ts';

export type ResultsSpec = {
  data: ResultsData;
  params: Params;
  receives: WorkerToResults;
  sends: never;
  facts: ResultsFact;
  commands: never;
  timers: never;
  disk: never;
};

export type ResultsData = {
  readonly stored: number;
  /** How many results each job has. Tracked only if clients or a program retry, because otherwise there are no duplicates. */
  readonly times: PersistentMap<number, number>;
  /** The ids of the latest jobs, the newest last. */
  readonly recent: readonly number[];
};

type Result = ResultOf<ResultsSpec>;

const MAX_RECENT_JOBS = 60;
const NEW_RESULTS: ResultsData = { stored: 0, times: emptyMap(), recent: [] };

function boot(): Result {
  return { data: NEW_RESULTS };
}

function storeResult(results: ResultsData, { message: { itemId }, from, env }: EventOf<ResultsSpec, 'result'>): Result {
  const times = 1 + (results.times.get(itemId) ?? 0);
  const effects: Result['effects'] = [{ kind: 'note', fact: { kind: 'effectApplied', itemId, by: from, times } }];
  if (times > 1) return { data: { times: results.times.set(itemId, times) }, effects };
  return {
    data: {
      stored: results.stored + 1,
      recent: [...results.recent, itemId].slice(-MAX_RECENT_JOBS),
      times:
        env.parameters.maxAttempts === 1 && !findProgramId(env.decider?.rule)
          ? results.times
          : results.times.set(itemId, times),
    },
    effects,
  };
}

const { types, action, on } = typedMachine<ResultsSpec>();

const resultsSetup = setup({
  types,
  actions: { boot: action(boot), storeResult: on('result').action(storeResult) },
});

// The id and the names of states are part of the trace: don't rename them.
const config: ConfigOf<typeof resultsSetup> = {
  id: 'results',
  context: { ...NEW_RESULTS, outbox: [] },
  initial: 'off',
  states: {
    off: { on: { boot: { target: 'storing', actions: 'boot', description: 'starts up' } } },
    storing: { description: 'Stores each result.', on: { result: { actions: 'storeResult' } } },
  },
};

/** The album: it stores the results of the jobs. */
export const resultsMachine = resultsSetup.createMachine(config);

export const results = machineProcess<ResultsData>({
  machine: resultsMachine,
  inspect: ({ stored, recent }) => ({ stored, recent: [...recent] }),
  keyFacts: ({ stored, recent }) => ({ 'Jobs done': stored, 'Latest job': recent.at(-1) }),
});
