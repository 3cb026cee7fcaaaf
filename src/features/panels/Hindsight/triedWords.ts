import type { FixView } from '../../../analysis/hindsight/fixView.ts';
import { getInterventionCommands } from '../../../analysis/hindsight/intervention.ts';
import type { Command, Micros } from '../../../simulation/kernel/types.ts';
import { formatCommand } from '../../../simulation/scenarios/formatCommand.ts';
import type { ScenarioEntry, World } from '../../../simulation/scenarios/types.ts';
import { formatDuration } from '../../../ui/index.ts';
import type { RescueAttempt } from './hindsightStore.ts';

/** The action that is the same as a row's change, whatever value a setting was given. */
export const actionLike = (
  { change }: Pick<FixView, 'change'>,
  { actions }: Pick<RescueAttempt, 'actions'>,
): ScenarioEntry | undefined =>
  actions.find((action) => getInterventionCommands(change).some((one) => isLike(one, action)));

/** What ends a fault of the network. */
const REPAIRS = ['heal', 'mend'];

const isLike = (one: Command, other: Command): boolean =>
  REPAIRS.includes(one.do)
    ? REPAIRS.includes(other.do)
    : one.do === other.do && (one.do === 'set' ? one.parameter === other.parameter : one.target === other.target);

/** Another value of a setting may have had less time. */
const isSame = (one: Command, other: Command): boolean =>
  isLike(one, other) && (one.do !== 'set' || one.value === other.value);

/** Two digits are exact enough to be glad or sorry. */
const about = (micros: Micros): string => formatDuration(Number(micros.toPrecision(2)));

export const microsOf = ({ atMs }: ScenarioEntry): Micros => Math.round(atMs * 1_000);

/** How it went for a person who tried to save a run, as far as the rows are known: in a few words, and in a sentence. */
export function triedWords(
  tried: Pick<RescueAttempt, 'actions' | 'end'>,
  rows: readonly FixView[],
  world: World,
): { readonly title: string; readonly sentence: string } {
  const { actions, end } = tried;
  const done = actions.map((action) => `${formatCommand(action, world)}, at ${formatDuration(microsOf(action))}`);
  const sentence = done.length === 0 ? 'You did nothing.' : `You did this: ${done.join('; ')}.`;
  if (end === 'dear')
    return {
      title: 'Kept, but at too high a price',
      sentence: `${sentence} Much of the work was not done, or another promise broke.`,
    };
  const lateBy = (isOne: typeof isLike): number | undefined => {
    const late = rows.flatMap(({ change, untilMicros }) => {
      const action = actions.find((one) => getInterventionCommands(change).some((command) => isOne(command, one)));
      return action === undefined ? [] : [microsOf(action) - untilMicros];
    });
    return late.length === 0 ? undefined : Math.min(...late);
  };
  if (end === 'saved') {
    const late = lateBy(isSame);
    const isClose = late !== undefined && late < 0;
    return { title: isClose ? `Saved, ${about(-late)} before it was too late` : 'Saved', sentence };
  }
  if (actions.length === 0) return { title: 'Nobody stopped it', sentence };
  const late = lateBy(isLike);
  if (late === undefined) return { title: 'That didn’t help', sentence };
  return { title: late > 0 ? `${about(late)} too late` : 'Not enough', sentence };
}
