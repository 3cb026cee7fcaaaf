import { isKernelCommand, isPoolCommand } from '../kernel/kernelCommand.ts';
import { TRUE_RATE_PPM } from '../kernel/processClock.ts';
import { getProcesses } from '../kernel/processLookup.ts';
import type { Command, WorldView } from '../kernel/types.ts';
import type { CommandDescription, FieldDescription, World } from './types.ts';

export const HOUR_MS = 3_600_000;

/** The limit on runs, pauses and delays. */
export const DAY_MS = 24 * HOUR_MS;

/** The limit on job times. It is the longest visibility timeout of Amazon SQS. */
export const MAX_JOB_MS = 12 * HOUR_MS;

export const NO_PROCESS_CRASH =
  'only load balancing tells a crashed process from a machine that is down: expected crash without processOnly';

/** The shortest duration a scenario can name: one microsecond. */
const MIN_DURATION_MS = 0.001;

const target: FieldDescription = {
  name: 'target',
  kind: 'target',
  sentence: 'An address such as worker-2, or a role, which is looked up when the command runs.',
};

export const forMs: FieldDescription = {
  name: 'forMs',
  kind: 'number',
  optional: true,
  min: MIN_DURATION_MS,
  max: DAY_MS,
  sentence: 'How long the fault lasts, in milliseconds. If absent, it lasts until another command ends it.',
};

const endpointFields: readonly FieldDescription[] = [
  { name: 'from', kind: 'target', sentence: 'One end: an address or a role.' },
  {
    name: 'to',
    kind: 'target',
    sentence: 'The other end. For several links, a group such as other-workers.',
    allowsGroup: true,
  },
  {
    name: 'bothWays',
    kind: 'boolean',
    optional: true,
    sentence: 'Whether the opposite direction is affected too. True if absent.',
  },
];

const message: FieldDescription = {
  name: 'message',
  kind: 'count',
  optional: true,
  min: 1,
  max: Number.MAX_SAFE_INTEGER,
  sentence: 'The trace id of a message on its way. If absent, the next message that matches the other fields.',
};

/** The fields that select the next message. */
const messageFilterFields: readonly FieldDescription[] = [
  { name: 'kind', kind: 'text', optional: true, sentence: 'The kind of message; any kind if absent.' },
  { name: 'from', kind: 'target', optional: true, sentence: 'Its sender; any sender if absent.' },
  { name: 'to', kind: 'target', optional: true, sentence: 'Its recipient; any recipient if absent.' },
];

const byMs: FieldDescription = {
  name: 'byMs',
  kind: 'number',
  min: MIN_DURATION_MS,
  max: DAY_MS,
  sentence: 'How much later, in milliseconds.',
};

/** A wildcard that `getCommands` replaces with the world's process kinds. */
const EVERY_KIND = '*';
const onEveryKind: readonly string[] = [EVERY_KIND];

/**
 * The commands that every world supports. Worlds describe their own workload commands (`submit`, `redrive`). Units:
 * milliseconds, parts per million, and a slowdown factor for work and disk.
 */
export const kernelCommands: readonly CommandDescription[] = [
  {
    do: 'set',
    label: 'Set',
    sentence: 'Changes a parameter from now on.',
    fields: [
      { name: 'parameter', kind: 'parameterName', sentence: 'The name of the parameter.' },
      { name: 'value', kind: 'value', sentence: 'Its new value.' },
    ],
  },
  {
    do: 'crash',
    label: 'Kill',
    sentence: 'The process crashes immediately. It loses its memory but keeps what it wrote to disk.',
    fields: [target],
    on: onEveryKind,
    end: { recovery: { do: 'restart' }, faultKind: 'crashed' },
  },
  {
    do: 'restart',
    label: 'Restart',
    sentence: 'The process starts again with the data on its disk.',
    fields: [target],
    on: onEveryKind,
  },
  {
    do: 'wipeDisk',
    label: 'Wipe disk',
    sentence: 'Deletes everything on the disk of a process that has crashed.',
    fields: [target],
    on: onEveryKind,
  },
  {
    do: 'resume',
    label: 'Wake',
    sentence: 'The process wakes up and carries on, without knowing that it was frozen.',
    fields: [target],
    on: onEveryKind,
  },
  {
    do: 'pause',
    label: 'Freeze',
    sentence: 'The process freezes for a while, as in a long garbage collection pause. Its messages and timers wait.',
    fields: [target, forMs],
    on: onEveryKind,
    end: { recovery: { do: 'resume' }, faultKind: 'paused' },
  },
  {
    do: 'skew',
    label: 'Skew clock',
    sentence: 'Shifts the process’s clock, or makes the clock run too fast or too slow.',
    fields: [
      target,
      {
        name: 'offsetMs',
        kind: 'number',
        optional: true,
        min: -HOUR_MS,
        max: HOUR_MS,
        sentence: 'How far its clock is ahead of the true time, in milliseconds.',
      },
      {
        name: 'ratePpm',
        kind: 'count',
        optional: true,
        min: 100_000,
        max: 10_000_000,
        sentence: 'The speed of its clock, in millionths: 1000000 is the correct speed.',
      },
    ],
    on: onEveryKind,
    end: { recovery: { do: 'skew', ratePpm: TRUE_RATE_PPM, offsetMs: 0 }, faultKind: 'skewed' },
  },
  {
    do: 'slow',
    label: 'Slow down',
    sentence: 'The process’s work and disk writes take several times as long. A factor of 1 restores the usual speed.',
    fields: [target, { name: 'factor', kind: 'number', min: 1, max: 1_000, sentence: 'How many times longer.' }, forMs],
    on: onEveryKind,
    end: { recovery: { do: 'slow', factor: 1 }, faultKind: 'slowed' },
  },
  {
    do: 'partition',
    label: 'Network partition',
    sentence: 'Splits the network. The sides can’t reach each other.',
    fields: [
      {
        name: 'sides',
        kind: 'sides',
        sentence: 'Two or more lists of addresses, roles, groups such as other-workers, and rest.',
      },
      { name: 'id', kind: 'text', optional: true, sentence: 'A name for it, to change or heal it later.' },
    ],
    end: { recovery: { do: 'heal' }, faultKind: 'partitioned' },
  },
  {
    do: 'heal',
    label: 'Heal',
    sentence: 'Ends a network partition, or all of them.',
    fields: [
      {
        name: 'id',
        kind: 'text',
        optional: true,
        sentence: 'The name of the network partition. All of them if absent.',
      },
    ],
  },
  {
    do: 'cut',
    label: 'Cut link',
    sentence: 'The two processes can’t reach each other.',
    fields: endpointFields,
    end: { recovery: { do: 'mend' }, faultKind: 'linkCut' },
  },
  {
    do: 'slowLink',
    label: 'Slow link',
    sentence: 'Messages between the two processes take longer.',
    fields: [...endpointFields.slice(0, 2), byMs, ...endpointFields.slice(2)],
    end: { recovery: { do: 'mend' }, faultKind: 'linkSlowed' },
  },
  {
    do: 'mend',
    label: 'Restore link',
    sentence: 'The link works again, at its usual speed.',
    fields: endpointFields,
  },
  {
    do: 'drop',
    label: 'Drop message',
    sentence: 'Drops a message that’s on its way, or the next message of a given kind.',
    fields: [message, ...messageFilterFields],
  },
  {
    do: 'delay',
    label: 'Delay message',
    sentence: 'Delays a message that’s on its way, or the next message of a given kind.',
    fields: [message, byMs, ...messageFilterFields],
  },
];

/** Cached because validating a long script looks up the commands thousands of times. */
const commandsByWorld = new WeakMap<World, readonly CommandDescription[]>();

/** All of a world's commands: the kernel's and its own. A world's description overrides the kernel's. */
export function getCommands(world: World): readonly CommandDescription[] {
  const cached = commandsByWorld.get(world);
  if (cached !== undefined) return cached;
  const kinds = world.processes.map((part) => part.kind);
  const shared = kernelCommands
    .map((command) => world.commands.find((own) => own.do === command.do) ?? command)
    .map((command) => (command.on?.includes(EVERY_KIND) ? { ...command, on: kinds } : command));
  const verbs = [...shared, ...world.commands.filter((own) => !isKernelCommand({ do: own.do }))];
  commandsByWorld.set(world, verbs);
  return verbs;
}

export const isRemedy = (command: Command, world: World): boolean =>
  world.commands.some((own) => own.do === command.do && own.isRemedy);

/** What users call a command: "Kill". */
export function getCommandLabel(command: Command, world: World): string {
  const description = getCommands(world).find(({ do: verb }) => verb === command.do);
  const variant = description?.fields.find(({ name, label }) => label !== undefined && command[name] === true);
  return variant?.label ?? description?.label ?? command.do;
}

/** Whether one of a world's own commands would do anything now. A `terminate` must name an address. */
export function hasEffect(world: World, view: WorldView, command: Command): boolean {
  if (!isPoolCommand(command)) return !('missed' in world.kernel.perform(command, view, () => 0));
  if (command.do === 'deploy') {
    const pool = getProcesses(view, world.kernel.pool?.kind ?? '');
    return pool.length > 0 && !pool.some(({ isOutdated }) => isOutdated);
  }
  const process = view.process(command.target);
  return process !== undefined && process.status !== 'crashed' && process.termination === undefined;
}

/** Cross-field validation. Returns the end of an error message, or undefined if the command is valid. */
export function checkFieldCombination(command: Command): string | undefined {
  switch (command.do) {
    case 'skew':
      if (command.offsetMs !== undefined || command.ratePpm !== undefined) return undefined;
      return 'has neither offsetMs nor ratePpm: expected at least one of them';
    case 'redrive':
      if (command.item === undefined || command.ratePerSecond === undefined) return undefined;
      return 'has both item and ratePerSecond: expected at most one of them';
    case 'drop':
    case 'delay': {
      const selects = command.kind !== undefined || command.from !== undefined || command.to !== undefined;
      if (selects !== (command.message !== undefined)) return undefined;
      return selects
        ? 'has both message and kind, from or to: expected one message, or the next that fits'
        : 'has neither message nor kind, from or to: expected at least one of them';
    }
    case 'cut':
    case 'slowLink':
    case 'mend':
      if (command.from !== command.to) return undefined;
      return 'has the same address in from and to: expected two different ones';
    default:
      return undefined;
  }
}
