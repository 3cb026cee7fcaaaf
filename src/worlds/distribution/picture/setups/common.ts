import { formatMs } from '../../../../format/duration.ts';
import { type PlaygroundSlider, parameterSlider } from '../../../../simulation/scenarios/sliders.ts';
import type { SetupTally } from '../../../shared/picture/setup.ts';
import { usesAutoscaler } from '../../model/protocol/autoscaler.ts';
import type { Distribution } from '../../model/types.ts';

/** One job in work and one waiting, for each of four workers. */
export const CONCURRENCY_LIMIT = 8;

/** The autoscaler sets the same parameter, so it moves the slider and can overrule the user. */
export const workersSlider = (min: number): PlaygroundSlider<Distribution> =>
  parameterSlider<Distribution>(
    {
      id: 'workers',
      label: 'Workers',
      parameter: 'workers',
      format: (count, { parameters }) => (usesAutoscaler(parameters) ? `${count} (auto)` : String(count)),
      isCapacity: true,
    },
    { min, max: 8, step: 1 },
  );

export const waitTally: SetupTally<'oldestWaitMs'> = {
  metricId: 'oldestWaitMs',
  kind: 'level',
  unit: 'ms',
  describe: (ms) => (ms < 1 ? 'no wait' : `a wait of ${formatMs(ms)}`),
};
