import type { Fix } from '#engine/narration/fix.ts';
import type { Command, Micros } from '#engine/simulation/kernel/types.ts';
import { formatCommand } from '#engine/simulation/scenarios/formatCommand.ts';
import { isNetworkRecovery } from '#engine/simulation/scenarios/recoveries.ts';
import type { ScenarioEntry, World } from '#engine/simulation/scenarios/types.ts';
import type { OnCallAttempt } from '../../../state/sidePanel/runAnalysisQuery.ts';
import { formatDuration } from '../../../ui/index.ts';

/** When the player made the change that corresponds to a fix. By default, the value of a parameter is ignored. */
export function findPlayerMicros(
  { commands }: Fix,
  { actions }: OnCallAttempt,
  matches = isSimilarCommand,
): Micros | undefined {
  const action = actions.find((candidate) => commands.some((command) => matches(command, candidate)));
  return action && getEntryMicros(action);
}

const isSimilarCommand = (command: Command, other: Command): boolean =>
  isNetworkRecovery(command)
    ? isNetworkRecovery(other)
    : command.do === other.do &&
      (command.do === 'set' ? command.parameter === other.parameter : command.target === other.target);

/** Also compares parameter values, because another value may have a different deadline. */
const isSameCommand = (command: Command, other: Command): boolean =>
  isSimilarCommand(command, other) && (command.do !== 'set' || command.value === other.value);

/** Formats a duration to two significant digits. */
const formatRoughDuration = (micros: Micros): string => formatDuration(Number(micros.toPrecision(2)));

const getEntryMicros = ({ atMs }: ScenarioEntry): Micros => Math.round(atMs * 1_000);

/**
 * A title and a sentence for the outcome of an on-call round. `fixes` are those that the player tried,
 * and undefined until their deadlines are known.
 */
export function describeAttempt(
  attempt: OnCallAttempt,
  fixes: readonly Fix[] | undefined,
  world: World,
  player = 'You',
): { readonly title: string; readonly sentence: string } {
  const { actions, end } = attempt;
  const done = actions.map((action) => `${formatCommand(action, world)}, at ${formatDuration(getEntryMicros(action))}`);
  const sentence = done.length === 0 ? `${player} did nothing.` : `${player} did this: ${done.join('; ')}.`;
  if (end === 'dear')
    return {
      title: 'The guarantee holds, but the cost is too high',
      sentence: `${sentence} Much of the work was not done, or another guarantee was violated.`,
    };
  const getLateness = (matches: typeof isSimilarCommand): number | undefined => {
    const lateness = (fixes ?? []).flatMap((fix) => {
      const atMicros = findPlayerMicros(fix, attempt, matches);
      return atMicros === undefined || fix.deadline === undefined ? [] : [atMicros - fix.deadline.untilMicros];
    });
    return lateness.length === 0 ? undefined : Math.min(...lateness);
  };
  if (end === 'saved') {
    const lateness = getLateness(isSameCommand);
    const isClose = lateness !== undefined && lateness < 0;
    return { title: isClose ? `Saved, ${formatRoughDuration(-lateness)} before it was too late` : 'Saved', sentence };
  }
  if (actions.length === 0) return { title: 'Nobody stopped it', sentence };
  if (fixes === undefined) return { title: 'Not saved', sentence };
  if (fixes.length === 0) return { title: 'That didn’t help', sentence };
  const late = getLateness(isSimilarCommand) ?? 0;
  return { title: late > 0 ? `${formatRoughDuration(late)} too late` : 'Not enough', sentence };
}
