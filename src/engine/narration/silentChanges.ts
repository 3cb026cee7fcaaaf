import { msToMicros } from '../simulation/kernel/time.ts';
import type { Micros, TraceEntry } from '../simulation/kernel/types.ts';
import { getStageActions } from '../simulation/scenarios/stageActions.ts';
import type { Scenario } from '../simulation/scenarios/types.ts';
import type { RecordedRun } from './runHistory.ts';

/**
 * The instants at which the script only changes settings that need no caption. Either the sentence would repeat the
 * label and value of a slider on the stage, or it would announce that jobs arrive without limit (`unlimitedJobsFrom`)
 * and replace the run's result.
 */
export function findSilentInstants({ scenario, world, entries }: RecordedRun): ReadonlySet<Micros> {
  const sliders = getStageActions(world, scenario).flatMap((action) =>
    action.kind === 'parameter' ? world.parameters.filter(({ name }) => name === action.parameter) : [],
  );
  const liftsJobLimit = ({ data }: TraceEntry) => data.name === 'itemCount' && data.value === 0;
  // A world's own wording tells what the change means, and so does "This applies to new attempts".
  const repeatsSlider = (change: TraceEntry) =>
    sliders.some(
      ({ name, appliesToNew }) =>
        name === change.data.name && !appliesToNew && world.describeEntry(change)?.isLabelAndValue,
    );
  const otherActions = findOtherActionTimes(scenario);
  const changes = entries.filter(({ kind, address }) => kind === 'parameterChanged' && address === 'script');
  const isSilent = (atMicros: Micros) => {
    const together = changes.filter((change) => change.atMicros === atMicros);
    return !otherActions.has(atMicros) && (together.some(liftsJobLimit) || together.every(repeatsSlider));
  };
  return new Set(changes.map(({ atMicros }) => atMicros).filter(isSilent));
}

/** In a playground, every setting is changed with a control that shows its value, so no such change gets a caption. */
export function findSettingInstants(scenario: Scenario): ReadonlySet<Micros> {
  const otherActions = findOtherActionTimes(scenario);
  return new Set(scenario.script.map(({ atMs }) => msToMicros(atMs)).filter((atMicros) => !otherActions.has(atMicros)));
}

const findOtherActionTimes = ({ script }: Scenario): ReadonlySet<Micros> =>
  new Set(script.filter((entry) => entry.do !== 'set').map(({ atMs }) => msToMicros(atMs)));
