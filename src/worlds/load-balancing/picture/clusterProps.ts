import { formatCounted } from '#common/format/format.ts';
import { sum, sumBy } from '#common/utils/math.ts';
import { getStatusTone } from '#engine/scene/faults.ts';
import type { NodeDescription, SceneContext } from '#engine/scene/sceneDescription.ts';
import type { ClusterNodeProps, PendingPodsProps, Pod } from '#engine/scene/shapes/cluster.ts';
import { areConnected } from '#engine/simulation/kernel/network.ts';
import { getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import { MICROS_PER_SECOND } from '#engine/simulation/kernel/time.ts';
import type { Address, Micros, ProcessOf } from '#engine/simulation/kernel/types.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import { abridgeQueue, describeProcessStatus, formatJobIds } from '../../common/picture/sceneHelpers.ts';
import { type DistributionTotals, distributionTotals } from '../model/metrics/totals.ts';
import { CLIENTS, DISPATCHER, getWorkerNumber, type Job, RESULTS } from '../model/protocol/index.ts';
import { toCopyId } from '../model/protocol/job.ts';
import type { Distribution, View } from '../model/types.ts';
import { getGate, getWorkerLabel, isRejectingAll } from './routingState.ts';

export type Context = SceneContext<Distribution>;
type Node = ProcessOf<Distribution, 'worker'>;

const toPod = ({ id, cpus = 1 }: Job): Pod => ({ id, cpus });
const getPods = ({ data }: Node): readonly Pod[] => data?.pods.map(toPod) ?? [];
const countUsedCpus = (node: Node): number => sumBy(getPods(node), ({ cpus }) => cpus);

/** The oldest pods that have no node and the newest, with those that wait for admission, and the number of all. */
function getPending(view: View): { readonly jobs: readonly Job[]; readonly count: number } {
  const data = getProcess(view, DISPATCHER)?.data;
  if (data === undefined) return { jobs: [], count: 0 };
  const { waiting, outside } = data;
  return { jobs: [...abridgeQueue(waiting), ...abridgeQueue(outside)], count: waiting.size + outside.size };
}

/** A scheduler that has crashed forgets its pods, and may then place more on a node than fit. */
function getTrackCpus(view: View): number {
  const requests = getPending(view).jobs.map((job) => toPod(job).cpus);
  return Math.max(view.parameters.nodeCpus, ...requests, ...getProcesses(view, 'worker').map(countUsedCpus));
}

function canStartPods({ address, status, state }: Node, view: View): boolean {
  const isRouted = getGate(getWorkerNumber(address), view) !== 'shut';
  return status === 'up' && state !== 'starting' && isRouted && areConnected(view.rules(), address, DISPATCHER);
}

export function getNodeProps(address: Address, { view }: Context): ClusterNodeProps {
  const node = getProcess(view, 'worker', address)!;
  const number = getWorkerNumber(address);
  const { nodeCpus } = view.parameters;
  const free = nodeCpus - countUsedCpus(node);
  const usage = free < 0 ? `${-free} over` : `${free} free`;
  const label = getWorkerLabel(node, view);
  return {
    name: [`node ${number}`, `N${number}`],
    status: label === '' ? [usage] : [label, canStartPods(node, view) ? usage : 'no jobs'],
    tone: getStatusTone(node),
    cpus: nodeCpus,
    pods: getPods(node),
    trackCpus: getTrackCpus(view),
  };
}

/** How many CPUs are free, and why that is not enough for the oldest Pending pod. From longest to shortest. */
function describeFreeCpus(view: View): readonly string[] {
  if (isRejectingAll(view)) return ['No node is available: 503.', 'no node: 503'];
  const { nodeCpus } = view.parameters;
  const [oldest] = getPending(view).jobs.map(toPod);
  const free = getProcesses(view, 'worker')
    .filter((node) => canStartPods(node, view))
    .map((node) => Math.max(0, nodeCpus - countUsedCpus(node)));
  const [total, most] = [sum(free), Math.max(0, ...free)];
  const areFree = total === 0 ? 'No CPU is free' : `${formatCounted(total, 'CPU')} ${total === 1 ? 'is' : 'are'} free`;
  if (oldest === undefined) return [`${areFree}.`];
  if (oldest.cpus > nodeCpus) return [`No node has ${oldest.cpus} CPUs.`];
  const isFragmented = total >= oldest.cpus && most < oldest.cpus;
  if (!isFragmented) return [`${areFree}.`];
  return [
    `${areFree}, but at most ${most} on one node.`,
    `${total} free, but at most ${most} on a node`,
    `${areFree}.`,
  ];
}

/** When the oldest Pending pod was created, and the whole seconds since. */
function findWait({ view, fold }: Context): { readonly sinceMicros: Micros; readonly seconds: number } | undefined {
  const [oldest] = getPending(view).jobs;
  const { waiting } = fold<DistributionTotals>(distributionTotals.id).tracker;
  const sinceMicros = oldest && waiting.get(toCopyId(oldest.id, oldest.attempt))?.sinceMicros;
  if (sinceMicros === undefined) return undefined;
  return { sinceMicros, seconds: Math.floor((view.nowMicros - sinceMicros) / MICROS_PER_SECOND) };
}

/** When the wait that the picture shows reaches its next second. */
export function getPendingTickMicros(context: Context): Micros | undefined {
  const wait = findWait(context);
  return wait && wait.sinceMicros + (wait.seconds + 1) * MICROS_PER_SECOND;
}

export function getPendingProps(context: Context): Omit<PendingPodsProps, 'nodeWidthPx'> {
  const { view } = context;
  const { jobs, count } = getPending(view);
  const seconds = findWait(context)?.seconds;
  return {
    pods: jobs.map(toPod),
    count,
    wait: seconds === undefined ? [] : [`for ${seconds} s`, `${seconds} s`],
    note: describeFreeCpus(view),
    trackCpus: getTrackCpus(view),
  };
}

export const countCreatedPods = ({ fold }: Context): number =>
  fold<DistributionTotals>(distributionTotals.id).counts.arrivals;

export const countDonePods = ({ view }: Context): number => getProcess(view, RESULTS)?.data?.stored ?? 0;

/** The text form of the clients, the scheduler, a node, or the finished pods. */
export function describeClusterProcess(address: Address, context: Context): NodeDescription {
  const { view } = context;
  const describe = (name: string, state: string, pods: readonly Pod[] = [], count = pods.length) => ({
    name,
    state: describeProcessStatus(view.process(address)!, state),
    holds: formatJobIds(
      pods.map(({ id }) => id),
      count,
      'pod',
    ),
  });
  if (address === CLIENTS) return describe('Clients', `${formatCounted(countCreatedPods(context), 'pod')} created`);
  if (address === RESULTS)
    return describe(applyTerms(context, 'Album'), `${formatCounted(countDonePods(context), 'pod')} done`);
  if (address === DISPATCHER) {
    const { jobs, count } = getPending(view);
    return describe('Scheduler', `${formatCounted(count, 'pod')} Pending`, jobs.map(toPod), count);
  }
  const node = getProcess(view, 'worker', address)!;
  const usage = `${countUsedCpus(node)} of ${view.parameters.nodeCpus} CPUs requested`;
  return describe(`Node ${getWorkerNumber(address)}`, usage, getPods(node));
}
