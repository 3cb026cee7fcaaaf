import type { Session } from '../../playback/session.ts';
import type { SessionState } from '../../playback/types.ts';
import { findBlockingRule } from '../../simulation/kernel/network.ts';
import type { Address, Command, Rule } from '../../simulation/kernel/types.ts';
import { getDesk } from '../../state/worldModules.ts';
import { SLOW_FACTOR } from './NodeMenu/nodeActions.ts';

/* What the desk's tools do to the processes and links in the picture. */

export type Tool = 'kill' | 'freeze' | 'slow' | 'inspect';

export type ToolEffect = {
  /** It goes before the target's name: "Restart". */
  readonly verb: string;
  /** Without a command, the process is selected, which opens the pane. */
  readonly command?: Command;
};

/** Undefined if the tool doesn't apply to the process. */
export function getToolEffect(
  tool: Tool,
  { world, frame }: Pick<SessionState, 'world' | 'frame'>,
  target: Address,
): ToolEffect | undefined {
  const process = frame.view.process(target);
  if (process === undefined) return undefined;
  const { status, kind, slowFactor } = process;
  const { externalKinds, queues } = getDesk(world.id);
  if (tool !== 'inspect' && status === 'crashed') return { verb: 'Restart', command: { do: 'restart', target } };
  if (tool !== 'inspect' && status === 'paused') return { verb: 'Resume', command: { do: 'resume', target } };
  if (queues?.kinds.includes(kind)) return { verb: 'Open' };
  if (tool === 'inspect') return { verb: 'Inspect' };
  if (externalKinds.includes(kind)) return undefined;
  if (tool === 'kill') return { verb: 'Kill', command: { do: 'crash', target } };
  if (tool === 'freeze') return { verb: 'Freeze', command: { do: 'pause', target } };
  return slowFactor === 1
    ? { verb: 'Slow down', command: { do: 'slow', target, factor: SLOW_FACTOR } }
    : { verb: 'Speed up', command: { do: 'slow', target, factor: 1 } };
}

/** Returns false if the tool doesn't apply to the process. */
export function applyTool(session: Session, tool: Tool, address: Address): boolean {
  const state = session.getState();
  const effect = getToolEffect(tool, state, address);
  if (effect?.command !== undefined) state.perform(effect.command);
  else if (effect !== undefined) state.select({ kind: 'address', id: address });
  return effect !== undefined;
}

/** The commands that let messages pass between two processes again, in both directions. */
export function getRestoreCommands(rules: readonly Rule[], a: Address, b: Address): readonly Command[] {
  const blocking = new Set([findBlockingRule(rules, a, b), findBlockingRule(rules, b, a)]);
  return [...blocking].flatMap((rule): Command[] => {
    if (rule?.kind === 'partition') return [{ do: 'heal', id: rule.id }];
    if (rule?.kind !== 'cut') return [];
    return [{ do: 'mend', from: rule.from, to: rule.to, ...(!rule.bothWays && { bothWays: false }) }];
  });
}
