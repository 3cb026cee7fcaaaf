import type { DataSubject } from '#engine/scene/scene.ts';
import type { Address, Command, InFlight } from '#engine/simulation/kernel/types.ts';
import { getCommands } from '#engine/simulation/scenarios/commands.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { hasBegun } from '../../state/runProgress.ts';
import { findAwaitedAction } from '../session/actions.ts';
import type { SceneController } from './sceneController.ts';
import { getIsolationCommands, getRestoreCommands, getToolEffect, type Tool } from './tools/tools.ts';

export type StageTarget =
  | { readonly kind: 'process'; readonly address: Address }
  /** A process's data that has no card of its own. */
  | { readonly kind: 'contents'; readonly address: Address }
  | { readonly kind: 'link'; readonly from: Address; readonly to: Address }
  | { readonly kind: 'message'; readonly id: number; readonly flight?: InFlight | undefined }
  | Exclude<DataSubject, { kind: 'message' }>;

export type ClickContext = {
  readonly tool: Tool;
  /** The user or a workshop's step has asked for the tool. Until then, a click on a job never breaks its holder. */
  readonly isToolRequested: boolean;
  /** The user has chosen *Inspect*, or is reading a card or *Why?*. Then even a process that the step asks to kill opens. */
  readonly isInspecting: boolean;
  readonly controller: SceneController;
  readonly canAct: boolean;
  readonly canInjectFaults: boolean;
};

export type ClickEffect = {
  /** It goes before the target's name: "Restart". */
  readonly verb: string;
  /** Without commands, the click inspects its target. */
  readonly commands?: readonly Command[] | undefined;
  /** The scenario's question waits for this click. */
  readonly isAwaited?: boolean;
};

/** What a click or Enter does to a target, if anything. The labels and the handlers both read it. */
export function getClickEffect(
  state: SessionState,
  context: ClickContext,
  target: StageTarget,
): ClickEffect | undefined {
  if (target.kind === 'process') return getProcessEffect(state, context, target.address);
  if (target.kind === 'contents') return { verb: 'Inspect' };
  if (target.kind !== 'link') return { verb: 'Open' };
  if (!context.canInjectFaults) return undefined;
  const { from, to } = target;
  const commands = getRestoreCommands(state.frame.view.rules(), from, to);
  if (commands.length === 0)
    return context.tool === 'cut' ? { verb: 'Cut', commands: [{ do: 'cut', from, to }] } : undefined;
  // Looking never changes the run, so the link's menu asks first.
  return context.tool === 'inspect' ? { verb: 'Inspect' } : { verb: 'Restore', commands };
}

/** Whether the scenario asks for what a click does to this process, even if it leaves open which process to pick. */
export function isClickAwaited(state: SessionState, context: ClickContext, address: Address): boolean {
  const awaited = state.isPlayground ? undefined : findAwaitedAction(state)?.command(state.frame.view);
  return awaited !== undefined && getProcessEffect(state, context, address)?.commands?.[0]?.do === awaited.do;
}

function getProcessEffect(
  state: SessionState,
  { tool, isInspecting, controller, canAct }: ClickContext,
  address: Address,
): ClickEffect | undefined {
  if (tool === 'cut') {
    const commands = getIsolationCommands(state.frame.view.rules(), address, controller.getPeers(address));
    return commands[0] && { verb: commands[0].do === 'cut' ? 'Disconnect' : 'Reconnect', commands };
  }
  const effect = getToolEffect(tool, state, address);
  const awaited = canAct ? findAwaitedCommand(state, address) : undefined;
  // The tool's own command names an address instead of the offered role, which would void the bet.
  if (awaited !== undefined && ((tool === 'inspect' && !isInspecting) || effect?.command?.do === awaited.do)) {
    const { label } = getCommands(state.world).find((description) => description.do === awaited.do)!;
    return { verb: label, commands: [awaited], isAwaited: true };
  }
  return effect && { verb: effect.verb, commands: effect.command && [effect.command] };
}

/** The two ends of the random range. A role that resolves differently for them has no certain target. */
const EXTREME_DRAWS = [0, 1 - Number.EPSILON];

/** The command that the run waits for, if it would hit this process. */
export function findAwaitedCommand(state: SessionState, address: Address): Command | undefined {
  if (state.isPlayground || !hasBegun(state)) return undefined;
  const { view } = state.frame;
  const command = findAwaitedAction(state)?.command(view);
  const target = command?.target;
  if (typeof target !== 'string') return undefined;
  const resolve = (draw: number) => state.world.kernel.resolveRole(target, view, () => draw) ?? target;
  return EXTREME_DRAWS.every((draw) => resolve(draw) === address) ? command : undefined;
}
