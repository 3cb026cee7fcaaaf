import { greatest } from 'd3-array';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import {
  type FixOption,
  type FixSetting,
  getSettingCommands,
  listOptions,
  readOption,
} from '#engine/simulation/scenarios/fixRows.ts';
import { getEffectiveChanges, toChanges } from '../analysis/fixes/changes.ts';
import { getSeverity, isHarm, isLevel, isTrouble, type MeasuredHarm } from './harms.ts';
import type { Replay, Replays } from './replays.ts';

/** A safeguard that the run had from its start, and without which it would have had a harm. */
export type Protection = {
  readonly safeguard: FixSetting;
  /** What takes the safeguard away, and the run with that. */
  readonly setting: FixSetting;
  readonly changes: Parameters;
  readonly replay: Replay;
  readonly harm: MeasuredHarm;
};

/** A smaller number, such as half the workers, doesn't take a safeguard away. */
const isOff = ({ improves, values }: FixOption): boolean =>
  improves === undefined && Object.values(values).every((value) => typeof value !== 'number' || value === 0);

/** For a run without a harm: the safeguard that has prevented the worst one. */
export function findProtection(replays: Replays): Protection | undefined {
  const { run } = replays;
  const { parameters } = run.scenario;
  const protections = run.playground.fixes.flatMap((row): Protection | [] => {
    const option = readOption(row, parameters);
    const none = listOptions(row, run.world, parameters).find(isOff);
    if (option?.improves === undefined || none === undefined) return [];
    const setting = { row, option: none };
    const changes = getEffectiveChanges(toChanges(getSettingCommands(setting, parameters)), run);
    const replay = replays.withFix(changes);
    // A replay that also lacks an action wouldn't show what the safeguard did.
    if (replay === undefined || replay.omitted.length > 0) return [];
    const harms = run.playground.outcomes
      .filter((outcome) => isHarm(outcome) && (!isLevel(outcome) || option.improves!.includes(outcome.id)))
      .map((outcome) => ({ outcome, amount: replays.measure(outcome, replay).amount }))
      .filter(({ outcome, amount }) => isTrouble(outcome, amount));
    const harm = greatest(harms, getSeverity);
    return harm ? { safeguard: { row, option }, setting, changes, replay, harm } : [];
  });
  return greatest(protections, ({ harm }) => getSeverity(harm));
}
