import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { KernelEntryKind } from '#engine/simulation/kernel/trace.ts';
import type { Address, Command, Fold, KernelEntry, Micros, WorldTypes } from '#engine/simulation/kernel/types.ts';
import { formatMissedReason } from '#engine/simulation/scenarios/formatMissedReason.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import { withDisplayNames } from '#engine/simulation/scenarios/names.ts';
import type { ScenarioEntry, SideName } from '#engine/simulation/scenarios/types.ts';
import type { Frame, SessionState } from './types.ts';

/** A command that the kernel issued. With random faults, a run has more of these than its script has entries. */
type IssuedCommand = { readonly atMicros: Micros; readonly command: Command };

/** A command that had no target, with the reason. */
export type MissedCommand = IssuedCommand & { readonly reason: string };

/** A command aimed at a role, such as the leader, with the process that the role resolved to. */
export type ResolvedCommand = IssuedCommand & { readonly address: Address };

type CommandLog = {
  readonly last: (IssuedCommand & { readonly id: number }) | undefined;
  readonly missed: readonly MissedCommand[];
  readonly resolved: readonly ResolvedCommand[];
};

const commandsFold: Fold<CommandLog, WorldTypes, KernelEntryKind> = {
  id: 'commands',
  entryKinds: [
    'commandGiven',
    'commandMissed',
    'terminated',
    'crashed',
    'restarted',
    'paused',
    'resumed',
    'skewed',
    'slowed',
    'diskWiped',
  ],
  start: { last: undefined, missed: [], resolved: [] },
  step(state, { id, kind, atMicros, address, causeId, data }) {
    if (kind === 'commandGiven') return { ...state, last: { id, atMicros, command: data.command } };
    const { last } = state;
    if (last === undefined || last.id !== causeId) return state;
    const { command } = last;
    if (kind === 'commandMissed')
      return { ...state, missed: [...state.missed, { atMicros, command, reason: data.reason }] };
    return command.target === address
      ? state
      : { ...state, resolved: [...state.resolved, { atMicros, command, address }] };
  },
};

/** Whether `given` came from this script entry. */
export function isIssuedByEntry(entry: ScenarioEntry, given: IssuedCommand): boolean {
  if (msToMicros(entry.atMs) !== given.atMicros || entry.do !== given.command.do) return false;
  const { atMs: _, ...command } = entry;
  return sortedJson(command) === sortedJson(given.command);
}

const MAX_RECENT_DROPS = 40;

type Drops = readonly KernelEntry<'messageDropped'>[];

/** The last 40 `messageDropped` entries, oldest first, so that the stage can show where a message broke. */
const recentDropsFold: Fold<Drops, WorldTypes, 'messageDropped'> = {
  id: 'recentDrops',
  entryKinds: ['messageDropped'],
  start: [],
  step: (state, entry) => [...state.slice(-(MAX_RECENT_DROPS - 1)), entry],
};

/** Folds that playback adds to every run, besides the world's checkers and metrics. */
export const playbackFolds: readonly Fold[] = [commandsFold, recentDropsFold];

/** `messageDropped` entries up to the frame's instant, at most 40, oldest first. */
export function getRecentDrops(frame: Frame): Drops {
  return frame.fold<Drops>(recentDropsFold.id);
}

export function getMissedCommands(frame: Frame): readonly MissedCommand[] {
  return frame.fold<CommandLog>(commandsFold.id).missed;
}

export function getResolvedCommands(frame: Frame): readonly ResolvedCommand[] {
  return frame.fold<CommandLog>(commandsFold.id).resolved;
}

/** The notice for a command that had no target. In a comparison it names the side. */
export function describeMissedCommand(
  { world, scenario }: Pick<SessionState, 'world' | 'scenario'>,
  side: SideName,
  reason: string,
) {
  const where = scenario.compare === undefined ? '' : ` in “${scenario.compare[side].label}”`;
  return `Nothing happened${where}: ${withDisplayNames(world, formatMissedReason(reason))}.`;
}
