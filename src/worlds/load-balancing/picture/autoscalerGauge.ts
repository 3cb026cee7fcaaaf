import { formatCounted } from '#common/format/format.ts';
import { place, placeOne } from '#engine/scene/arranging.ts';
import type { Box } from '#engine/scene/parts/box.ts';
import type { Arrangement } from '#engine/scene/sceneDescription.ts';
import { LOAD_GAUGE_HEIGHT, type LoadGaugeProps, loadGauge } from '#engine/scene/shapes/loadGauge.ts';
import { getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import { listDeadCopyIds } from '../model/lostConnections.ts';
import type { Params } from '../model/parameters.ts';
import { getDesiredWorkers, getLoadPerWorker, usesAutoscaler } from '../model/protocol/autoscaler.ts';
import { DISPATCHER, getWorkerNumber } from '../model/protocol/index.ts';
import { toJobId } from '../model/protocol/job.ts';
import type { Distribution } from '../model/types.ts';
import type { Context } from './clusterProps.ts';
import { fitsWideFrame } from './laneFrame.ts';
import { getTotals } from './laneProps.ts';

type Arrange = (context: Context, area: Box, unit: number) => Arrangement<Distribution>;

const NAME = 'Autoscaler';
/** In layout units. In a wide picture, the first lane's fault badge reaches this far above it. */
const BADGE_CLEARANCE = 5;

/** The attempts that the load balancer still counts although no reply will come, by whether their job has a result. */
export function countDeadAttempts({ view, fold }: Pick<Context, 'view' | 'fold'>): {
  readonly lost: number;
  readonly done: number;
} {
  const { album, tracker } = getTotals(fold);
  const jobIds = listDeadCopyIds(view).map(toJobId);
  const done = jobIds.filter((id) => album.done.has(id) || tracker.sent.has(id)).length;
  return { lost: jobIds.length - done, done };
}

/** What the autoscaler counts, the load that this makes, and the number of workers that follows from it. */
export function getAutoscalerProps(context: Context): LoadGaugeProps & { readonly spoken?: string } {
  const { view, fold, isBetOpen } = context;
  const { status, data } = getProcess(view, DISPATCHER)!;
  if (status !== 'up' || data === undefined) return { name: NAME, ratio: 0, labels: [status] };
  const { workers, jobsPerWorker: target } = view.parameters;
  const load = getLoadPerWorker(data.open.size, workers);
  const desired = getDesiredWorkers(data.open.size, view.parameters);
  const short = `load ${load}, target ${target}`;
  const long = `load ${load}, target ${formatCounted(target, 'job')} per worker`;
  const gauge = { name: NAME, ratio: load / target };
  if (isBetOpen) return { ...gauge, labels: [long, short] };

  const decision = `wants ${formatCounted(desired, 'worker')}`;
  const downCount = getProcesses(view, 'worker').filter(
    (worker) => worker.status === 'crashed' && getWorkerNumber(worker.address) <= Math.min(workers, desired),
  ).length;
  const down = downCount > 0 ? `, counting ${downCount} that ${downCount === 1 ? 'is' : 'are'} down` : '';
  const fullDecision = `${decision}${describeLimit(data.open.size / target, desired, view.parameters)}${down}`;
  const counted = `counts ${formatCounted(data.open.size, getTotals(fold).counts.retries > 0 ? 'attempt' : 'job')}`;
  const dead = describeDeadAttempts(countDeadAttempts(context));
  if (dead === undefined) {
    const brief = [
      `${long}: ${fullDecision}`,
      `${short}: ${fullDecision}`,
      `${short}: ${decision}`,
      `${short}: wants ${desired}`,
      short,
    ];
    const spoken = `${counted} in flight, ${long}, so it ${fullDecision}`;
    return { ...gauge, spoken, labels: [`${counted} in flight · ${long}: ${fullDecision}`, ...brief] };
  }
  const including = `${counted} in flight, including ${dead}`;
  // The load alone would seem to contradict the idle workers, so this count is the last thing to go.
  const labels = [
    `${including}. With a target of ${target} per worker, it ${fullDecision}.`,
    `${including}, so it ${fullDecision}`,
    `${including}: ${decision}${down}`,
    `${counted} (${dead}): ${decision}${down}`,
    `${counted} (${dead}): ${decision}`,
    `${counted} (${dead}): wants ${desired}`,
    `counts ${data.open.size} (${dead}): wants ${desired}`,
    `counts ${data.open.size} (${dead})`,
  ];
  return { ...gauge, labels };
}

/** For screen readers. */
export function describeAutoscaler(context: Context): string {
  const { labels, spoken } = getAutoscalerProps(context);
  return `autoscaler ${spoken ?? labels[0]}`;
}

function describeDeadAttempts({ lost, done }: ReturnType<typeof countDeadAttempts>): string | undefined {
  if (lost + done === 0) return undefined;
  if (done === 0) return `${lost} lost`;
  return lost === 0 ? `${done} already done` : `${lost + done} lost or done`;
}

/** Names the limit, if that decides the size and the load doesn't. */
function describeLimit(needed: number, desired: number, { minWorkers, maxWorkers }: Params): string {
  if (desired === maxWorkers && Math.ceil(needed) > desired) return ' (its maximum)';
  return desired === minWorkers && Math.ceil(needed) < desired ? ' (its minimum)' : '';
}

/** Puts the autoscaler above the picture of a run that has one, unless the workers would then no longer fit. */
export const withAutoscaler =
  (arrange: Arrange): Arrange =>
  (context, area, unit) => {
    if (!usesAutoscaler(context.view.parameters)) return arrange(context, area, unit);
    const height = LOAD_GAUGE_HEIGHT * unit;
    const top = height + (fitsWideFrame(area, unit) ? BADGE_CLEARANCE * unit : 0);
    const below = arrange(context, { ...area, y: area.y + top, height: area.height - top }, unit);
    if (below.overflows) return arrange(context, area, unit);
    const gauge = placeOne(loadGauge, place('autoscaler', { ...area, height }, 'line'), getAutoscalerProps);
    return { ...below, groups: [gauge, ...below.groups] };
  };
