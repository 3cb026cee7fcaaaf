import { formatCounted } from '../../../format/format.ts';
import { place, placeOne } from '../../../scene/arranging.ts';
import type { Box } from '../../../scene/parts/box.ts';
import type { Arrangement } from '../../../scene/sceneDescription.ts';
import { LOAD_GAUGE_HEIGHT, type LoadGaugeProps, loadGauge } from '../../../scene/shapes/loadGauge.ts';
import { getProcess } from '../../../simulation/kernel/processLookup.ts';
import { getDesiredWorkers, getLoadPerWorker, usesAutoscaler } from '../model/protocol/autoscaler.ts';
import { DISPATCHER } from '../model/protocol/index.ts';
import type { Distribution } from '../model/types.ts';
import type { Context } from './clusterProps.ts';

type Arrange = (context: Context, area: Box, unit: number) => Arrangement<Distribution>;

const NAME = 'Autoscaler';

/** What the autoscaler measures, and the number of workers that follows from it. */
export function getAutoscalerProps({ view, isBetOpen }: Context): LoadGaugeProps {
  const { status, data } = getProcess(view, DISPATCHER)!;
  if (status !== 'up' || data === undefined) return { name: NAME, ratio: 0, labels: [status] };
  const { workers, jobsPerWorker: target } = view.parameters;
  const load = getLoadPerWorker(data.open.size, workers);
  const desired = getDesiredWorkers(data.open.size, view.parameters);
  const short = `load ${load}, target ${target}`;
  const long = `load ${load}, target ${formatCounted(target, 'job')} per worker`;
  const decision = `wants ${formatCounted(desired, 'worker')}`;
  const decided = [`${long}: ${decision}`, `${short}: ${decision}`, `${short}: wants ${desired}`];
  return { name: NAME, ratio: load / target, labels: [...(isBetOpen ? [long] : decided), short] };
}

/** Puts the autoscaler above the picture of a run that has one, unless the workers would then no longer fit. */
export const withAutoscaler =
  (arrange: Arrange): Arrange =>
  (context, area, unit) => {
    if (!usesAutoscaler(context.view.parameters)) return arrange(context, area, unit);
    const height = LOAD_GAUGE_HEIGHT * unit;
    const below = arrange(context, { ...area, y: area.y + height, height: area.height - height }, unit);
    if (below.overflows) return arrange(context, area, unit);
    const gauge = placeOne(loadGauge, place('autoscaler', { ...area, height }, 'line'), getAutoscalerProps);
    return { ...below, groups: [gauge, ...below.groups] };
  };
