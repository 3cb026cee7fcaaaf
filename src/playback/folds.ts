import { msToMicros } from '../simulation/kernel/time.ts';
import type { KernelEntryKind } from '../simulation/kernel/trace.ts';
import type { Address, Command, Fold, KernelEntry, Micros, WorldTypes } from '../simulation/kernel/types.ts';
import { sortedJson } from '../simulation/scenarios/json.ts';
import { withDisplayNames } from '../simulation/scenarios/names.ts';
import type { ScenarioEntry, SideName } from '../simulation/scenarios/types.ts';
import type { Frame, SessionState } from './types.ts';

/** A command as it was given. A run has more of them than its script where its settings ask for random faults. */
type Given = { readonly atMicros: Micros; readonly command: Command };

/** A command that found nothing to act on, and why. */
export type MissedCommand = Given & { readonly reason: string };

/** A command that names a role, such as the leader, and the process that had it. */
export type HitCommand = Given & { readonly address: Address };

type Commands = {
  readonly last: (Given & { readonly id: number }) | undefined;
  readonly missed: readonly MissedCommand[];
  readonly hit: readonly HitCommand[];
};

const commands: Fold<Commands, WorldTypes, KernelEntryKind> = {
  id: 'commands',
  entryKinds: [
    'commandGiven',
    'commandMissed',
    'crashed',
    'restarted',
    'paused',
    'resumed',
    'skewed',
    'slowed',
    'diskWiped',
  ],
  start: { last: undefined, missed: [], hit: [] },
  step(state, { id, kind, atMicros, address, causeId, data }) {
    if (kind === 'commandGiven') return { ...state, last: { id, atMicros, command: data.command } };
    const { last } = state;
    if (last === undefined || last.id !== causeId) return state;
    const { command } = last;
    if (kind === 'commandMissed')
      return { ...state, missed: [...state.missed, { atMicros, command, reason: data.reason }] };
    return command.target === address ? state : { ...state, hit: [...state.hit, { atMicros, command, address }] };
  },
};

/** Whether a command is what this entry of a script gave. */
export function isGivenBy({ atMs, ...command }: ScenarioEntry, given: Given): boolean {
  return msToMicros(atMs) === given.atMicros && sortedJson(command) === sortedJson(given.command);
}

const DROPS_KEPT = 40;

type Drops = readonly KernelEntry<'messageDropped'>[];

/** The last 40 `messageDropped` entries, oldest first, so that the stage can show where a message broke. */
const recentDropsFold: Fold<Drops, WorldTypes, 'messageDropped'> = {
  id: 'recentDrops',
  entryKinds: ['messageDropped'],
  start: [],
  step: (state, entry) => [...state.slice(-(DROPS_KEPT - 1)), entry],
};

/** Folds of playback itself, open in every run besides the world's watchers and measures. */
export const playbackFolds: readonly Fold[] = [commands, recentDropsFold];

/** `messageDropped` entries up to the frame's instant, at most 40, oldest first. */
export function recentDropsOf(frame: Frame): Drops {
  return frame.fold<Drops>(recentDropsFold.id);
}

export function missedCommandsOf(frame: Frame): readonly MissedCommand[] {
  return frame.fold<Commands>(commands.id).missed;
}

export function hitCommandsOf(frame: Frame): readonly HitCommand[] {
  return frame.fold<Commands>(commands.id).hit;
}

/** That a command found nothing to act on; where two runs are compared, in which. */
export function missedSentence(
  { world, scenario }: Pick<SessionState, 'world' | 'scenario'>,
  side: SideName,
  reason: string,
) {
  const where = scenario.compare === undefined ? '' : ` in “${scenario.compare[side].label}”`;
  return `Nothing happened${where}: ${withDisplayNames(world, reason)}.`;
}
