import type { WorldView } from '#engine/simulation/kernel/types.ts';
import { type PlaygroundSlider, partitionSlider } from '#engine/simulation/scenarios/sliders.ts';
import { formatRate } from '../../../common/picture/playgroundControls.ts';
import type { ReplicatedQueue } from '../../model/types.ts';
import { replicatedQueueActions } from '../../model/userActions.ts';

type GetSide = (usual: readonly string[], count: number, view: WorldView<ReplicatedQueue>) => readonly string[];

/** The world's partition, with another choice of who is cut off. */
export function clusterPartitionSlider(id: string, getSide: GetSide): PlaygroundSlider<ReplicatedQueue> {
  const action = replicatedQueueActions.find((candidate) => candidate.kind === 'cutOff')!;
  return partitionSlider<ReplicatedQueue>([
    { ...action, id, sides: (view, count) => [getSide(action.sides(view, count)[0]!, count, view), ['rest']] },
  ]);
}

/** Intervals are whole milliseconds, so rates are rounded, but never to zero. */
export function readRate({ workload, operationIntervalMs }: ReplicatedQueue['params']): number {
  const rate = workload === 'nothing' ? 0 : 1_000 / operationIntervalMs;
  return rate < 1 ? rate : Math.round(rate);
}

/** The current workload, or the one that raising the load starts. */
const getWorkload = ({ parameters: { workload } }: WorldView<ReplicatedQueue>) =>
  workload === 'nothing' ? 'jobs' : workload;

export const requestLoadSlider = (max: number): PlaygroundSlider<ReplicatedQueue> => ({
  id: 'raft-load',
  label: 'Load',
  readSetting: readRate,
  read: ({ parameters }) =>
    parameters.clients === 0 ? undefined : { value: readRate(parameters), min: 0, max, step: 1 },
  format: (rate, view) => formatRate(rate, getWorkload(view) === 'jobs' ? 'job' : 'request'),
  commands(rate, view) {
    if (rate === 0) return [{ do: 'set', parameter: 'workload', value: 'nothing' }];
    return [
      { do: 'set', parameter: 'operationIntervalMs', value: Math.round(1_000 / rate) },
      { do: 'set', parameter: 'workload', value: getWorkload(view) },
    ];
  },
});
