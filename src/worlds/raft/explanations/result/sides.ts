import type { ResultFact } from '#engine/scene/result/fact.ts';
import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../../model/parameters.ts';
import type { RaftTraceEntry } from '../../model/types.ts';

export const MINORITY_SIDE = 'Minority side';

type Partition = { readonly atMicros: Micros; readonly columns: ReadonlyMap<Address, string> };

/** Puts each fact into the column of its process's side: in the latest partition before it, or else in the first. */
export function assignSides(
  facts: readonly ResultFact[],
  trace: readonly RaftTraceEntry[],
  { servers }: Params,
): readonly ResultFact[] {
  let voters: readonly Address[] = Array.from({ length: servers }, (_, index) => createAddress('server', index + 1));
  const partitions: Partition[] = [];
  for (const entry of trace) {
    if (entry.kind === 'configurationChanged') voters = entry.data.voters;
    if (entry.kind !== 'partitioned') continue;
    const { sides } = entry.data;
    const hasMajority = sides.map((side) => 2 * voters.filter((voter) => side.includes(voter)).length > voters.length);
    const getColumn = (index: number) =>
      sides.length === 2 && hasMajority.includes(true)
        ? hasMajority[index]
          ? 'Majority side'
          : MINORITY_SIDE
        : `Side ${index + 1}`;
    const columns = new Map(
      sides.flatMap((side, index) => side.map((address) => [address, getColumn(index)] as const)),
    );
    partitions.push({ atMicros: entry.atMicros, columns });
  }
  if (partitions.length === 0) return facts;
  return facts.map((fact) => {
    const { columns } = partitions.findLast(({ atMicros }) => atMicros <= fact.fromMicros) ?? partitions[0]!;
    const column = fact.process === undefined ? undefined : columns.get(fact.process);
    return column === undefined ? fact : { ...fact, column };
  });
}
