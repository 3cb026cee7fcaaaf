import { formatMs } from '../../../../format/duration.ts';
import { fixSwitch } from '../../../../simulation/scenarios/fixRows.ts';
import { SEVERITY } from '../../../../simulation/scenarios/harm.ts';
import { parameterSlider } from '../../../../simulation/scenarios/sliders.ts';
import { countTally } from '../../../shared/picture/playgroundControls.ts';
import type { SetupTally } from '../../../shared/picture/setup.ts';
import type { SharedStateMetricId } from '../../model/metrics/index.ts';
import { MAX_APPS } from '../../model/parameters.ts';
import { selectProgram } from '../../model/protocol/programs.ts';
import type { App } from '../../model/queries.ts';
import type { SharedState, View } from '../../model/types.ts';

/** An app finishes its pass with the old program. A fault that struck then would seem to defeat the fix just chosen. */
export const runsChosenProgram = ({ address, status, data }: App, view: View): boolean =>
  status === 'up' && data?.program === selectProgram(address, view.parameters);

export const appsSlider = parameterSlider<SharedState>(
  { id: 'apps', label: 'App instances', parameter: 'apps', format: String, isCapacity: true },
  { min: 1, max: MAX_APPS, step: 1 },
);

export const idempotentSwitch = fixSwitch<SharedState>({
  id: 'idempotent',
  label: 'Idempotent results',
  against: 'duplicates',
  values: { idempotent: [false, true] },
  aims: ['duplicates'],
  price: 'duplicatesIgnored',
  fixIds: ['idempotent', 'inbox'],
});

export const repeatedJobsTally = countTally('duplicatesIgnored', 'ignored repeat');

export const contentionTallies: readonly SetupTally<SharedStateMetricId>[] = [
  countTally('conflicts', 'conflict'),
  countTally('rollbacks', 'rollback'),
  {
    metricId: 'lockWaitMs',
    kind: 'total',
    unit: 'ms',
    severity: SEVERITY.delay,
    describe: (ms) => (ms === 0 ? 'no lock wait' : `${formatMs(ms)} of lock wait`),
  },
];
