import type { Command, WorldView } from '../kernel/types.ts';
import type { StageAction } from './types.ts';

type CutOff = Extract<StageAction, { readonly kind: 'cutOff' }>;

/**
 * The command issued when the "Network partition" slider is released: a partition that replaces the current one, or a heal.
 * Undefined if there is nothing to heal.
 */
export function cutOffCommand({ sides }: CutOff, view: WorldView, count: number): Command | undefined {
  const current = view.rules().find((rule) => rule.kind === 'partition');
  if (count === 0) return current && { do: 'heal' };
  return { do: 'partition', sides: sides(view, count), ...(current && { id: current.id }) };
}
