import type { WorldFacts } from '#engine/scene/result/fact.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../../model/parameters.ts';
import type { AnyEntry, Kind } from '../../model/types.ts';
import { getChangeFacts } from './changes.ts';
import { getCheckFacts } from './checks.ts';
import { getLossFacts } from './losses.ts';
import { getName, LANES } from './names.ts';
import { getNodeFacts } from './nodes.ts';
import { getOutcomeFacts } from './outcomes.ts';
import { getPoolFacts } from './pool.ts';
import { getWaitFacts } from './waits.ts';
import { getWorkerFacts } from './workers.ts';

const RELEVANT_KINDS: ReadonlySet<string> = new Set<Kind>([
  'itemCreated',
  'jobRetried',
  'messageDropped',
  'retryPlanned',
  'clientAnswered',
  'clientGaveUp',
  'jobDispatched',
  'jobRefused',
  'jobHeldBack',
  'jobStolen',
  'breakerOpened',
  'breakerClosed',
  'slowed',
  'checkFailed',
  'workerTakenOut',
  'workerTakenBack',
  'workerReplaced',
  'workerDeregistered',
  'workerReady',
  'started',
  'terminated',
  'scaled',
  'podPending',
  'connectionFailed',
  'workStarted',
  'workFinished',
  'workFailed',
  'parameterChanged',
]);

export const facts: WorldFacts = {
  isRelevant: ({ kind }: TraceEntry) => RELEVANT_KINDS.has(kind),
  getFacts(entries, untilMicros, given) {
    const parameters = given as Params;
    const { nodeCpus } = parameters;
    const trace = entries as readonly AnyEntry[];
    return [
      ...getWorkerFacts(trace, untilMicros, parameters),
      ...getPoolFacts(trace, untilMicros, parameters),
      ...(nodeCpus === 0 ? [] : getNodeFacts(trace, untilMicros, nodeCpus)),
      ...getWaitFacts(trace, untilMicros),
      ...getCheckFacts(trace),
      ...getLossFacts(trace),
      ...getChangeFacts(trace, untilMicros),
      ...getOutcomeFacts(trace, untilMicros, parameters),
    ];
  },
  getProcessName: getName,
  processKinds: ['clients', 'dispatcher', 'worker', ...Object.values(LANES)],
  spanMs: 16_000,
  defaultKinds: {
    process: [
      'scaleIn',
      'scaleOut',
      'start',
      'work',
      'video',
      'failedWork',
      'stopError',
      'lostJob',
      'takenOut',
      'restart',
      'usedCpus',
      'pending',
    ],
    job: [],
  },
};
