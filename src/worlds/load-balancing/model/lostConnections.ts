import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import { findBlockingRule } from '#engine/simulation/kernel/network.ts';
import { getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address, Disruption } from '#engine/simulation/kernel/types.ts';
import { hasNodes } from './parameters.ts';
import { DISPATCHER } from './protocol/addresses.ts';
import { getCopyId, type Job, toCopyId } from './protocol/job.ts';
import { type DistributionMessage, getCarriedJobs, type PlatformToDispatcher } from './protocol/messages.ts';
import { ADMIT } from './protocol/rules.ts';
import { getHeldJobs } from './protocol/worker.ts';
import type { View } from './types.ts';

/*
 * Stands in for the transport between the dispatcher and its workers. A dispatched job has a connection, which keepalive probes
 * hold open while a reply can still come. The probes are not simulated as messages, only their failure is.
 */

const getJobCopyId = ({ id, attempt }: Job): number => toCopyId(id, attempt);

/** The copies of whose end the dispatcher hears only if this message arrives. */
const getDependentCopyIds = (message: DistributionMessage): readonly number[] =>
  message.kind === 'finished' ? [getCopyId(message)] : getCarriedJobs(message).map(getJobCopyId);

/** The copies for which a reply can still come. A paused process's mailbox counts as in flight. */
const getLiveCopyIds = (view: View): ReadonlySet<number> =>
  new Set([
    ...getProcesses(view, 'worker').flatMap(({ data }) => getHeldJobs(data).map(getJobCopyId)),
    ...view.inFlight().flatMap(({ message }) => getDependentCopyIds(message)),
  ]);

/** The copies that the dispatcher counts as unfinished, although no reply can come, in ascending order. */
export function listDeadCopyIds(view: View): readonly number[] {
  const live = getLiveCopyIds(view);
  const sent = getProcess(view, DISPATCHER)?.data?.sentMicros.keys() ?? [];
  return [...sent].filter((copyId) => !live.has(copyId)).sort((a, b) => a - b);
}

/** A restarted worker resets its old connections if it can reach the dispatcher. The platform closes those of a removed one. */
const resetsConnections = (worker: Address, { kind, address }: Disruption, view: View): boolean =>
  address === worker &&
  (kind === 'left' || (kind === 'restarted' && findBlockingRule(view.rules(), worker, DISPATCHER) === undefined));

/** Tells the dispatcher which slots are held by jobs without a connection. Undefined if none are, or nothing limits the jobs. */
export function findLostConnections(
  disruption: Disruption<DistributionMessage>,
  view: View,
  learnerRule: string | undefined,
): PlatformToDispatcher | undefined {
  const { parameters } = view;
  const limitsAdmission = parameters.openJobsLimit > 0 || learnerRule === ADMIT.name;
  const limitsEachWorker = parameters.dispatchPolicy === 'sharedQueue' || hasNodes(parameters);
  if (!limitsAdmission && !limitsEachWorker) return undefined;
  if (disruption.kind === 'messageDropped' && getDependentCopyIds(disruption.message).length === 0) return undefined;

  const { open, expiring } = getProcess(view, DISPATCHER)!.data!;
  const reset: number[] = [];
  const silent: number[] = [];
  for (const copyId of listDeadCopyIds(view)) {
    const worker = createAddress('worker', open.get(copyId)!);
    // Freeing a slot that only a crashed worker can use would just lose the next job too.
    const isUsable = limitsAdmission || view.process(worker)?.status !== 'crashed';
    if (resetsConnections(worker, disruption, view)) reset.push(copyId);
    else if (isUsable && !expiring.has(copyId)) silent.push(copyId);
  }
  if (reset.length + silent.length === 0) return undefined;
  const isEarlier = disruption.kind === 'parameterChanged' || disruption.kind === 'resumed';
  return { kind: 'connectionsLost', reset, silent, isEarlier };
}
