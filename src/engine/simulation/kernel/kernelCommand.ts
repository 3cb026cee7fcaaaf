import type { Command, Parameters } from './values.ts';

type SetCommand<P extends Parameters> = {
  [Name in keyof P & string]: Readonly<{ do: 'set'; parameter: Name; value: P[Name] }>;
}[keyof P & string];

type LinkEnds = { from: string; to: string; bothWays?: boolean };

/** Either the id of a `messageSent` entry, or a filter for the next message. */
type MessageSelector<Kind> = { message?: number; kind?: Kind; from?: string; to?: string };

/** The commands of every world. Targets and link ends are addresses or roles. `scenarios/commands.ts` validates the fields. */
export type KernelCommand<P extends Parameters = Parameters, MessageKind extends string = string> =
  | SetCommand<P>
  | Readonly<
      | { do: 'crash'; target: string; processOnly?: boolean }
      | { do: 'restart'; target: string }
      | { do: 'wipeDisk'; target: string }
      | { do: 'pause'; target: string; forMs?: number }
      | { do: 'resume'; target: string }
      | { do: 'skew'; target: string; offsetMs?: number; ratePpm?: number }
      | { do: 'slow'; target: string; factor: number; forMs?: number }
      | { do: 'partition'; sides: readonly (readonly string[])[]; id?: string }
      | { do: 'heal'; id?: string }
      | ({ do: 'cut' } & LinkEnds)
      | ({ do: 'slowLink'; byMs: number } & LinkEnds)
      | ({ do: 'mend' } & LinkEnds)
      | ({ do: 'drop' } & MessageSelector<MessageKind>)
      | ({ do: 'delay'; byMs: number } & MessageSelector<MessageKind>)
    >;

const KERNEL_VERBS: ReadonlySet<string> = new Set<KernelCommand['do']>([
  'set',
  'crash',
  'restart',
  'wipeDisk',
  'pause',
  'resume',
  'skew',
  'slow',
  'partition',
  'heal',
  'cut',
  'slowLink',
  'mend',
  'drop',
  'delay',
]);

/** Only for validated commands: it checks the verb, not the fields. */
export const isKernelCommand = (command: Command): command is KernelCommand => KERNEL_VERBS.has(command.do);

/** The commands of a world that has a `pool`. */
export type PoolCommand = Readonly<
  { do: 'terminate'; target: string; forMs?: number } | { do: 'deploy'; downMs?: number; gapMs?: number }
>;

export const isPoolCommand = (command: Command): command is PoolCommand =>
  command.do === 'terminate' || command.do === 'deploy';
