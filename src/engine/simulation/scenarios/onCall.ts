import { describeCheckers } from '../invariants/checker.ts';
import type { LibraryScenario } from './preset.ts';
import type { Scenario, World } from './types.ts';

const PREFIX = 'on-call-';

/** The id of the on-call round derived from an outage preset. */
export type OnCallId<Outage extends string> = `${typeof PREFIX}${Outage}`;

export const onCallPreset = <Id extends string>(outage: Id): OnCallId<Id> => `${PREFIX}${outage}`;

/** Whether this is an on-call round, in which the player has a few actions to save the run and cannot rewind. */
export const isOnCall = ({ preset, compare }: Scenario): boolean =>
  preset?.startsWith(PREFIX) === true && compare === undefined;

/** The title of the invariant that the player of a round must preserve. */
export const findGuardedTitle = (world: World, { parameters, shownWhen }: Scenario): string | undefined =>
  describeCheckers(world, parameters).find(({ id }) => id === shownWhen?.promise)?.title;

export const MAX_ON_CALL_ACTIONS = 2;

/**
 * Turns a scenario that violates an invariant into an on-call round. It has no question, and offers both helpful and
 * unhelpful actions.
 */
export function onCall<Id extends string>(
  outage: LibraryScenario<Id>,
  invariantId: string,
  actions: readonly string[],
): LibraryScenario<OnCallId<Id>> {
  const { question: _question, answers: _answers, watch: _watch, expects: _expects, ...run } = outage;
  return {
    ...run,
    preset: onCallPreset(outage.preset),
    title: `On call: ${outage.title.split(':', 1)[0]}`,
    actions,
    shownWhen: { promise: invariantId, is: 'broken' },
  };
}
