import type { Checker } from '#engine/simulation/invariants/checker.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { DISPATCHER } from '../protocol/index.ts';
import type { Distribution } from '../types.ts';

type State = {
  /** The workers that health checks have ejected. */
  readonly out: readonly Address[];
  /** The first violation. */
  readonly first?: { readonly atMicros: Micros; readonly entryId: number; readonly because: string };
};

/** The dispatcher respects the results of its health checks. A user may still send a job to such a worker. */
export const takenOutGetsNothing: Checker<State, Distribution> = {
  id: 'takenOutGetsNothing',
  title: 'A worker out of rotation gets no jobs',
  sentence: 'The load balancer never sends a job to a worker that failed its health checks.',
  entryKinds: [
    'workerTakenOut',
    'workerTakenBack',
    'workerReplaced',
    'jobDispatched',
    'parameterChanged',
    'left',
    'crashed',
  ],
  start: { out: [] },
  step(state, { kind, address, atMicros, id: entryId, data }) {
    const { out, first } = state;
    if (first) return state;
    switch (kind) {
      case 'workerTakenOut':
        return { out: [...out, data.worker] };
      case 'workerTakenBack':
      case 'workerReplaced':
        return { out: out.filter((worker) => worker !== data.worker) };
      case 'left':
        return out.includes(address) ? { out: out.filter((worker) => worker !== address) } : state;
      case 'crashed':
        // A crashed dispatcher forgets its health check results.
        return address === DISPATCHER ? { out: [] } : state;
      case 'parameterChanged':
        return data.name === 'healthCheckMs' && data.value === 0 ? { out: [] } : state;
      case 'jobDispatched': {
        if (data.policy === 'byHand' || !out.includes(data.to)) return state;
        const because = `Job ${data.itemId} was sent to ${data.to}, which was out of rotation.`;
        return { out, first: { atMicros, entryId, because } };
      }
      default:
        return state;
    }
  },
  verdict: ({ first }) => (first === undefined ? { kind: 'kept' } : { kind: 'broken', ...first }),
};
