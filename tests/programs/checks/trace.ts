import type { RecordedRun } from '#engine/narration/runHistory.ts';
import type { WorldTypes } from '#engine/simulation/kernel/types.ts';
import type { Harm } from '#worlds/common/programs/program.ts';

/* Written traces, for the tables of the levels' checks. Times are seconds. */

export const entry = (kind: string, second: number, data: object = {}, address = '') => ({
  kind,
  atMicros: Math.round(second * 1_000_000),
  data,
  address,
});

type Entry = ReturnType<typeof entry>;
export type Trace = readonly (Entry | readonly Entry[])[];

/** A run that ends at 100 s. `processes` has the final state of each, by address. */
export function toRun<W extends WorldTypes>(trace: Trace, processes: Record<string, object>, parameters = {}) {
  const entries = trace
    .flat()
    .sort((a, b) => a.atMicros - b.atMicros)
    .map((written, index) => ({ ...written, id: index + 1 }));
  const end = {
    nowMicros: 100_000_000,
    parameters,
    addresses: () => Object.keys(processes),
    process: (address: string) => ({ address, kind: address.split('-')[0], ...processes[address] }),
  };
  return { entries, end, scenario: { parameters } } as unknown as RecordedRun<W>;
}

export const formatHarm = (harm: Harm | undefined): string =>
  harm ? `${harm.atMicros / 1_000_000}: ${harm.sentence}` : 'passes';
