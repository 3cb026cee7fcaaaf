import { withArticle } from '#common/utils/text.ts';
import { findBlockingRule } from '#engine/simulation/kernel/network.ts';
import type { Address, Command, Rule } from '#engine/simulation/kernel/types.ts';
import { getPendingCalls } from '#engine/simulation/programs/protocol.ts';
import { getMendCommands } from '#engine/simulation/scenarios/cutPartition.ts';
import { getJobName } from '#engine/simulation/scenarios/names.ts';
import { hasOutage, SLOW_FACTOR } from '#engine/simulation/scenarios/stageActions.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { findPlaygroundBase } from '../../../state/worldModules.ts';

/* What the tools do to the processes and links in the picture. */

export type Tool = 'kill' | 'freeze' | 'slow' | 'cut' | 'inspect';

/** A pen counts as a finger, because it gets no label either. */
export type PointerKind = 'mouse' | 'touch';

/** Everything that decides which tool a click uses. */
export type ToolSituation = {
  readonly canInjectFaults: boolean;
  /** The user has picked this tool. */
  readonly chosenTool: Tool | undefined;
  /** A workshop's step asks for this tool's fault. */
  readonly stepTool: Tool | undefined;
  /** A stray click would spoil a bet, a lesson or a recorded rule. */
  readonly isProtected: boolean;
  /** A participant acts on the trainer's run, which takes *Everyone may break it*. */
  readonly isFollowing: boolean;
  readonly pointer: PointerKind;
  readonly isPlaying: boolean;
  /** A card or *Why?* is open. */
  readonly isReading: boolean;
};

/** The tool strip, the label under the pointer and the click itself all use this. */
export function resolveTool(situation: ToolSituation): Tool {
  const { canInjectFaults, chosenTool, stepTool, isProtected, isFollowing, pointer, isPlaying, isReading } = situation;
  if (!canInjectFaults) return 'inspect';
  const requested = chosenTool ?? stepTool;
  if (requested !== undefined) return requested;
  if (isProtected) return 'inspect';
  if (isFollowing) return 'kill';
  return pointer === 'mouse' && isPlaying && !isReading ? 'kill' : 'inspect';
}

type RunState = Pick<SessionState, 'world' | 'frame'>;

export type ToolEffect = {
  /** It goes before the target's name: "Restart". */
  readonly verb: string;
  /** Without a command, the process's card opens. */
  readonly command?: Command;
};

const INSPECT: ToolEffect = { verb: 'Inspect' };

/** A process to which the tool doesn't apply opens instead. Undefined if it doesn't exist. */
export function getToolEffect(
  tool: Exclude<Tool, 'cut'>,
  { world, frame }: RunState,
  target: Address,
): ToolEffect | undefined {
  const process = frame.view.process(target);
  if (process === undefined) return undefined;
  const { status, state, kind, slowFactor } = process;
  if (tool === 'inspect') return INSPECT;
  if (status === 'crashed') return { verb: 'Restart', command: { do: 'restart', target } };
  if (status === 'paused') return { verb: 'Wake', command: { do: 'resume', target } };
  if (state === 'outage') return { verb: 'Restart', command: { do: 'recover' } };
  // A client that runs a learner's program takes faults, not jobs.
  if (findPlaygroundBase(world.id)?.externalKinds?.includes(kind) && getPendingCalls(process) === undefined) {
    const command = findSubmitCommand({ world, frame }, target);
    return command ? { verb: `Send ${withArticle(getJobName(world))}`, command } : INSPECT;
  }
  if (tool === 'kill')
    return { verb: 'Kill', command: hasOutage(world, kind) ? { do: 'outage' } : { do: 'crash', target } };
  if (tool === 'freeze') return { verb: 'Freeze', command: { do: 'pause', target } };
  return slowFactor === 1
    ? { verb: 'Slow down', command: { do: 'slow', target, factor: SLOW_FACTOR } }
    : { verb: 'Speed up', command: { do: 'slow', target, factor: 1 } };
}

/** The command that makes this very client send a job. In most worlds, only the first running client can be asked to. */
function findSubmitCommand({ world, frame }: RunState, client: Address): Command | undefined {
  const candidates: readonly Command[] = [{ do: 'submit' }, { do: 'submit', client }];
  return candidates.find((command) => {
    const outcome = world.kernel.perform(command, frame.view, () => 0);
    return 'deliver' in outcome && outcome.deliver[0]?.to === client;
  });
}

/** Cuts whatever is still open between a process and its peers. If nothing is, restores all of its links. */
export function getIsolationCommands(
  rules: readonly Rule[],
  address: Address,
  peers: readonly Address[],
): readonly Command[] {
  const cuts = peers.flatMap((peer): Command[] => {
    const directions = [
      { from: address, to: peer },
      { from: peer, to: address },
    ];
    const open = directions.filter(({ from, to }) => findBlockingRule(rules, from, to) === undefined);
    return open.length === 0 ? [] : [{ do: 'cut', ...open[0], ...(open.length === 1 && { bothWays: false }) }];
  });
  if (cuts.length > 0) return cuts;
  // One partition blocks several links, but can be healed only once.
  const restores = peers.flatMap((peer) => getRestoreCommands(rules, address, peer));
  return [...new Map(restores.map((command) => [JSON.stringify(command), command])).values()];
}

/** The commands that let messages pass between two processes again, in both directions. */
export function getRestoreCommands(rules: readonly Rule[], a: Address, b: Address): readonly Command[] {
  const blocking = new Set([findBlockingRule(rules, a, b), findBlockingRule(rules, b, a)]);
  return [...blocking].flatMap((rule): Command[] => {
    if (rule?.kind === 'partition') return [{ do: 'heal', id: rule.id }];
    return rule === undefined ? [] : getMendCommands([rule]);
  });
}
