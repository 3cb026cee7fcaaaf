import type { Json, WorldView } from '../kernel/types.ts';
import type { StageAction } from './types.ts';

/**
 * A button that sets a parameter, and is disabled while the parameter has that value. The result keeps the literal types of the
 * name and the value, so a list of `StageAction<W>` checks both against its world.
 */
export const createSetParameterAction = <Name extends string, const Value extends Json>(
  action: Pick<StageAction, 'id' | 'label' | 'icon' | 'sentence'>,
  parameter: Name,
  value: Value,
) => ({
  ...action,
  kind: 'press' as const,
  getDisabledReason: () => 'That change is already in effect.',
  command: ({ parameters }: Pick<WorldView, 'parameters'>) =>
    parameters[parameter] === value ? undefined : { do: 'set' as const, parameter, value },
});

/** The message loss slider, shared by the worlds whose processes must agree over a network. */
export const messageLossSlider = {
  id: 'messages-lost',
  kind: 'parameter',
  label: 'Message loss',
  icon: 'lose',
  sentence: 'How likely a message is lost on its way.',
  parameter: 'messageLossProbability',
} as const satisfies StageAction;
