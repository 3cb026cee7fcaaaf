import type { Command, Parameters } from '#engine/simulation/kernel/types.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';

/** The names of the enabled parameters that make the run replay a real system's log. */
export const getLogReplayParameters = ({ parameters }: World, values: Parameters): readonly string[] =>
  parameters.flatMap(({ name, ofRecord }) => (ofRecord && values[name] === true ? [name] : []));

/** A log says what happened, not what would have happened, so the first user action turns its replay off. */
export const withLogReplayEnded = (
  commands: readonly Command[],
  world: World,
  values: Parameters,
): readonly Command[] => [
  ...getLogReplayParameters(world, values)
    .filter((name) => !commands.some(({ parameter }) => parameter === name))
    .map((name): Command => ({ do: 'set', parameter: name, value: false })),
  ...commands,
];
