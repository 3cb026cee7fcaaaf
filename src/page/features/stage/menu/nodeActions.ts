import { isKernelCommand } from '#engine/simulation/kernel/kernelCommand.ts';
import { canCrashProcess } from '#engine/simulation/kernel/router.ts';
import type { Address, Command, ProcessView, WorldView } from '#engine/simulation/kernel/types.ts';
import { getPendingCalls } from '#engine/simulation/programs/protocol.ts';
import { getCommands, hasEffect } from '#engine/simulation/scenarios/commands.ts';
import { hasOutage, SLOW_FACTOR } from '#engine/simulation/scenarios/stageActions.ts';
import type { CommandDescription, World } from '#engine/simulation/scenarios/types.ts';

/** An item of a node's menu. */
export type NodeAction = {
  readonly do: string;
  readonly label: string;
  readonly sentence: string;
  readonly command: Command;
};

export const isKill = ({ do: verb }: Pick<Command, 'do'>): boolean => verb === 'crash' || verb === 'outage';

/** Rare or cluster-wide commands, which are listed last. */
const LISTED_LAST = ['terminate', 'hangDisk', 'freeDisk', 'elect', 'transfer', 'addServer', 'removeServer'];

/** The rate of "Redrive slowly", in dead letters per second. */
const REDRIVE_PER_SECOND = 1;

/** The commands for this kind of node that apply in its current state. */
export function getNodeActions(world: World, view: WorldView, address: Address): readonly NodeAction[] {
  const process = view.process(address);
  if (process === undefined) return [];
  const worldVerbs = new Set(world.commands.map((item) => item.do).filter((verb) => !isKernelCommand({ do: verb })));
  // A world's commands ask the built-in process to act. A learner's program would never hear of them.
  const runsProgram = getPendingCalls(process) !== undefined;
  const descriptions = getCommands(world)
    .filter((item) => item.on?.includes(process.kind))
    .filter((item) => !runsProgram || !worldVerbs.has(item.do))
    .filter((item) => item.do !== 'crash' || !hasOutage(world, process.kind));

  // World-specific commands first, then the generic ones, then `LISTED_LAST`.
  const getRank = ({ do: verb }: CommandDescription) => (LISTED_LAST.includes(verb) ? 2 : worldVerbs.has(verb) ? 0 : 1);
  const ordered = descriptions.toSorted((a, b) => getRank(a) - getRank(b));
  return ordered
    .flatMap((description) => getActionsForCommand(description, process))
    .filter(({ command }) => !command.processOnly || canCrashProcess(world.kernel, process.kind, view.parameters))
    .filter(({ do: verb, command }) => !worldVerbs.has(verb) || hasEffect(world, view, command));
}

function getActionsForCommand(description: CommandDescription, process: ProcessView): readonly NodeAction[] {
  const { address: target, status, slowFactor, state } = process;
  const { label, sentence } = description;
  const action = (fields: Omit<Command, 'do'> = {}, overrides: Partial<NodeAction> = {}): NodeAction => ({
    do: description.do,
    label,
    sentence,
    command: { do: description.do, ...fields },
    ...overrides,
  });
  switch (description.do) {
    case 'terminate':
      return status === 'crashed' ? [] : [action({ target })];
    case 'crash': {
      if (status === 'crashed') return process.refusesConnections ? [action({ target })] : [];
      const variants = description.fields.flatMap((flag) =>
        flag.label ? [action({ target, [flag.name]: true }, { label: flag.label, sentence: flag.sentence })] : [],
      );
      return [action({ target }), ...variants];
    }
    case 'restart':
    case 'wipeDisk':
      return status === 'crashed' ? [action({ target })] : [];
    case 'pause':
      return status === 'up' ? [action({ target })] : [];
    case 'resume':
      return status === 'paused' ? [action({ target })] : [];
    case 'slow':
      if (status === 'crashed') return [];
      if (slowFactor !== 1) {
        return [action({ target, factor: 1 }, { label: 'Normal speed', sentence: 'It works as fast as before.' })];
      }
      return [
        action(
          { target, factor: SLOW_FACTOR },
          { sentence: `Its work and its disk take ${SLOW_FACTOR} times as long.` },
        ),
      ];
    case 'skew':
      return getClockSkews(process).map((item) => action({ target, ...item.fields }, item));
    case 'outage':
      return status === 'up' && state !== 'outage' ? [action({}, { label: 'Kill' })] : [];
    case 'recover':
      return status === 'up' && state === 'outage' ? [action({}, { label: 'Restart' })] : [];
    case 'redrive':
      // `getNodeActions` drops these if there is nothing to redrive.
      return status === 'up'
        ? [
            action(
              {},
              { label: 'Redrive all', sentence: 'Sends all dead letters back to the queue at the same time.' },
            ),
            action(
              { ratePerSecond: REDRIVE_PER_SECOND },
              { label: 'Redrive slowly', sentence: 'Sends one dead letter per second back to the queue.' },
            ),
          ]
        : [];
    default: {
      if (status !== 'up') return [];
      const needed = description.fields.filter((field) => field.optional !== true).map((field) => field.name);
      if (needed.some((name) => name !== 'target')) return [];
      return [action(needed.includes('target') ? { target } : {})];
    }
  }
}

/** The offset of "Clock ahead": longer than an election timeout. */
const SKEW_AHEAD_MS = 400;
/** Clock rates in parts per million. The slow one outlasts any typical lease. */
const FAST_PPM = 1_500_000;
const SLOW_PPM = 300_000;
const TRUE_PPM = 1_000_000;
const HOUR_MS = 3_600_000;

type Skew = { readonly label: string; readonly sentence: string; readonly fields: Omit<Command, 'do'> };

const TOO_FAST: Skew = {
  label: 'Clock too fast',
  sentence: 'Its clock runs at 1.5 times the true speed.',
  fields: { ratePpm: FAST_PPM },
};

/** Clock faults for processes that time leases. Offsets should not affect them, but rates do. */
const LEASE_SKEWS: readonly Skew[] = [
  {
    label: 'Clock too slow',
    sentence: 'Its clock runs at less than a third of the true speed.',
    fields: { ratePpm: SLOW_PPM },
  },
  TOO_FAST,
  { label: 'Clock an hour ahead', sentence: 'Its clock is one hour ahead.', fields: { offsetMs: HOUR_MS } },
];

/** Clock faults by process kind, only for kinds whose decisions depend on their clock. */
const SKEWS_BY_KIND: { readonly [kind: string]: readonly Skew[] } = {
  server: [
    { label: 'Clock ahead', sentence: `Its clock is ${SKEW_AHEAD_MS} ms ahead.`, fields: { offsetMs: SKEW_AHEAD_MS } },
    TOO_FAST,
  ],
  coordinator: LEASE_SKEWS,
  'lock-service': LEASE_SKEWS,
};

/** The available clock faults, or the correction if the clock is already skewed. */
function getClockSkews({ kind, status, clock }: ProcessView): readonly Skew[] {
  const skews = SKEWS_BY_KIND[kind];
  if (skews === undefined || status === 'crashed') return [];
  if (clock.ratePpm !== TRUE_PPM || clock.readingMicros !== clock.anchorMicros)
    return [
      {
        label: 'Correct its clock',
        sentence: 'Its clock shows the true time again.',
        fields: { offsetMs: 0, ratePpm: TRUE_PPM },
      },
    ];
  return skews;
}
