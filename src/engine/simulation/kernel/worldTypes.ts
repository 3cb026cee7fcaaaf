import type { KernelCommand } from './kernelCommand.ts';
import type { ProcessOfKind } from './processView.ts';
import type { EntryOfKind, KernelEntryData, KernelEntryKind } from './trace.ts';
import type { Command, Fact, Fields, Message, Parameters } from './values.ts';

/**
 * The types of one world. `TraceEntry`, `WorldView`, `Fold` and everything built on them take it as a type argument. Without that
 * argument they describe any world, which is how the kernel and the page see them.
 */
export type WorldTypes = {
  readonly params: Parameters;
  readonly partialParams: Parameters;
  readonly message: Message;
  readonly command: Command;
  readonly entry: EntryOfKind;
  readonly process: ProcessOfKind;
  /** The `data` of each fact's trace entry, by kind. */
  readonly facts: { readonly [kind: string]: Fields };
  readonly processes: { readonly [kind: string]: { readonly data: unknown; readonly disk: unknown } };
};

type WorldDefinition = {
  readonly params: Parameters;
  /** Messages, facts and commands are discriminated unions. The kernel's commands are added to the world's own. */
  readonly messages: Message;
  readonly facts: Fact;
  readonly commands: Command;
  /** By kind of process. A machine's `MachineSpec` fits here. */
  readonly processes: WorldTypes['processes'];
};

type DataByKind<F extends Fact> = { readonly [One in F as One['kind']]: Omit<One, 'kind'> };
type EntryUnion<Data> = { [Kind in keyof Data]: EntryOfKind<Kind, Data[Kind]> }[keyof Data];
type ProcessUnion<P extends WorldTypes['processes']> = {
  [Kind in keyof P]: ProcessOfKind<Kind, P[Kind]['data'], P[Kind]['disk']>;
}[keyof P];
type AllCommands<D extends WorldDefinition> = D['commands'] | KernelCommand<D['params'], D['messages']['kind']>;

/** Derives a world's types from its parameters, unions and processes. */
export type DefineWorld<D extends WorldDefinition> = {
  readonly params: D['params'];
  readonly partialParams: Partial<D['params']>;
  readonly message: D['messages'];
  readonly command: AllCommands<D>;
  readonly entry: EntryUnion<KernelEntryData<D['messages'], AllCommands<D>, D['params']> & DataByKind<D['facts']>>;
  readonly process: ProcessUnion<D['processes']>;
  readonly facts: DataByKind<D['facts']>;
  readonly processes: D['processes'];
};

/** Any world that has at least these facts and processes: for code that several worlds share. */
export type WorldWith<F extends Fact, P extends WorldTypes['processes'] = Record<never, never>> = Omit<
  WorldTypes,
  'facts' | 'processes'
> & {
  readonly facts: DataByKind<F>;
  readonly processes: P;
};

export type ParamName<W extends WorldTypes> = keyof W['params'] & string;
export type ProcessKind<W extends WorldTypes> = keyof W['processes'] & string;
export type EntryKind<W extends WorldTypes> = KernelEntryKind | (keyof W['facts'] & string);
export type MessageOf<W extends WorldTypes> = W['message'];
export type CommandOf<W extends WorldTypes> = W['command'];

/** Values for some of a world's parameters. */
export type ParamOverrides<W extends WorldTypes> = W['partialParams'];

/**
 * One thing that happened: a kernel entry, or a fact under its own kind. In a typed world this is a union that `kind`
 * narrows. Code for any world narrows with `isKind` or `isKernelEntry`.
 */
export type TraceEntry<W extends WorldTypes = WorldTypes> = W['entry'];

/** A world's trace entries of the given kinds. */
export type EntryOf<W extends WorldTypes, Kind extends EntryKind<W>> = string extends Kind
  ? EntryOfKind
  : Kind extends KernelEntryKind
    ? EntryOfKind<Kind, KernelEntryData<W['message'], W['command'], W['params']>[Kind]>
    : EntryOfKind<Kind, W['facts'][Kind]>;

/** A read-only view of a process. In a typed world, checking `kind` narrows `data` and `disk`. */
export type ProcessView<W extends WorldTypes = WorldTypes> = W['process'];

/** A world's process of the given kind. */
export type ProcessOf<W extends WorldTypes, Kind extends ProcessKind<W>> = ProcessOfKind<
  Kind,
  W['processes'][Kind]['data'],
  W['processes'][Kind]['disk']
>;
