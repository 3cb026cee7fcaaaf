import type { Address, ProcessKind, ProcessOf, ProcessView, WorldTypes, WorldView } from './types.ts';

function hasKind<W extends WorldTypes, Kind extends ProcessKind<W>>(
  process: ProcessView | undefined,
  kind: Kind,
): process is ProcessOf<W, Kind> {
  return process?.kind === kind;
}

/** The process at an address, if it is of this kind. The only process of its kind has the kind as its address. */
export function getProcess<W extends WorldTypes, Kind extends ProcessKind<W>>(
  view: WorldView<W>,
  kind: Kind,
  address: Address = kind,
): ProcessOf<W, Kind> | undefined {
  const process = view.process(address);
  return hasKind<W, Kind>(process, kind) ? process : undefined;
}

/** All processes of a kind, in natural order. */
export function getProcesses<W extends WorldTypes, Kind extends ProcessKind<W>>(
  view: WorldView<W>,
  kind: Kind,
): ProcessOf<W, Kind>[] {
  return view
    .addresses()
    .map((address) => getProcess(view, kind, address))
    .filter((process) => process !== undefined);
}

/** What a process has in memory, or on its disk while it is crashed. */
export function getDataOrDisk<Data, Disk>(
  process: { readonly data: Data | undefined; readonly disk: Disk | undefined } | undefined,
): Data | Disk | undefined {
  return process?.data ?? process?.disk;
}
