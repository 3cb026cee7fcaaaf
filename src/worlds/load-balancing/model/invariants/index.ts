import type { Checker } from '#engine/simulation/invariants/checker.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { type ConnectionFailed, isFromPlannedStop } from '../protocol/facts.ts';
import { DISPATCHER, type WorkTracker, workTracker } from '../protocol/index.ts';
import type { Distribution } from '../types.ts';
import { noIdleBesideQueue } from './noIdleBesideQueue.ts';
import { takenOutGetsNothing } from './takenOutGetsNothing.ts';

/** Every job is done, failed or refused, or is still on its way. */
const noJobLost: Checker<WorkTracker, Distribution> = {
  ...workTracker,
  id: 'noJobLost',
  title: 'No job is lost',
  sentence: 'Every job is done, has failed, was rejected, or is still on its way.',
  verdict({ losses }) {
    const [first] = losses;
    if (first === undefined) return { kind: 'kept' };
    const others = losses.size === 1 ? '' : ` (the first of ${losses.size} so far)`;
    const { atMicros, entryId, itemId, because } = first;
    return { kind: 'broken', atMicros, entryId, because: `Job ${itemId} is lost: ${because}${others}.` };
  },
};

type FirstViolation = {
  readonly first?: { readonly atMicros: Micros; readonly entryId: number; readonly because: string };
};

/** No client gives up before it gets an answer. */
const answeredInTime: Checker<FirstViolation, Distribution, 'clientGaveUp'> = {
  id: 'answeredInTime',
  title: 'No client gives up',
  sentence: 'Each client gets an answer before it stops waiting. A rejection counts as an answer.',
  entryKinds: ['clientGaveUp'],
  start: {},
  step: (state, { atMicros, id: entryId, data }) =>
    state.first ? state : { first: { atMicros, entryId, because: `The client of job ${data.itemId} gave up.` } },
  verdict: ({ first }) => (first === undefined ? { kind: 'kept' } : { kind: 'broken', ...first }),
};

const STOP_ERRORS: Partial<Record<ConnectionFailed['reason'], string>> = {
  refusing: 'no longer accepted jobs',
  down: 'had already stopped',
  killed: 'was killed before it had finished the job',
};

/** A deploy or a scale-in causes no errors, not even ones that a retry hides. */
const stopFailsNoJob: Checker<FirstViolation, Distribution, 'connectionFailed'> = {
  id: 'stopFailsNoJob',
  title: 'A planned stop fails no job',
  sentence: 'No client gets an error because a worker is stopped for a deploy or a scale-in.',
  entryKinds: ['connectionFailed'],
  start: {},
  step(state, { atMicros, id: entryId, data }) {
    if (state.first || !isFromPlannedStop(data)) return state;
    const because = `Job ${data.itemId} failed: ${data.worker} ${STOP_ERRORS[data.reason]}.`;
    return { first: { atMicros, entryId, because } };
  },
  verdict: ({ first }) => (first === undefined ? { kind: 'kept' } : { kind: 'broken', ...first }),
};

type OpenJobsState = {
  /** The number of unfinished jobs at the previous dispatch. */
  readonly open: number;
  readonly first?: { readonly atMicros: Micros; readonly entryId: number; readonly because: string };
};

/** The dispatcher accepts a job only while fewer than `openJobsLimit` are unfinished. */
const openJobsBounded: Checker<OpenJobsState, Distribution, 'jobDispatched'> = {
  id: 'openJobsBounded',
  title: 'The limit holds',
  sentence: 'The load balancer never accepts a job beyond its limit of unfinished jobs.',
  entryKinds: ['jobDispatched'],
  start: { open: 0 },
  step(state, { atMicros, id: entryId }, view) {
    const limit = view.parameters.openJobsLimit;
    const open = getProcess(view, DISPATCHER)?.data?.open.size ?? 0;
    // Jobs that were accepted before the limit was lowered may stay.
    if (state.first || limit === 0 || open <= Math.max(limit, state.open)) return { ...state, open };
    return { open, first: { atMicros, entryId, because: `${open} jobs are unfinished; the limit is ${limit}.` } };
  },
  verdict: ({ first }) => (first === undefined ? { kind: 'kept' } : { kind: 'broken', ...first }),
};

/** The invariant checkers of the distribution world. */
export const distributionCheckers: readonly Checker[] = [
  noJobLost,
  noIdleBesideQueue,
  answeredInTime,
  openJobsBounded,
  takenOutGetsNothing,
  stopFailsNoJob,
];
