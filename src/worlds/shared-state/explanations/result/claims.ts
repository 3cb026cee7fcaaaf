import { FACT_SEVERITY, type ResultFact } from '#engine/scene/result/fact.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { DATABASE } from '../../model/protocol/constants.ts';
import type { AnyEntry } from '../../model/types.ts';

/** The jobs that are still taken by an app that went down before it had a result. */
export function getOrphanedClaimFacts(trace: readonly AnyEntry[], untilMicros: Micros): ResultFact[] {
  const claims = new Map<number, { readonly by: Address; orphanedMicros?: Micros }>();
  for (const { kind, data, address, atMicros } of trace) {
    if (kind === 'rowCommitted' && data.itemId !== undefined) {
      if (data.row?.status === 'taken') claims.set(data.itemId, { by: data.by });
      else claims.delete(data.itemId);
    } else if (kind === 'claimExpired' || kind === 'effectApplied') claims.delete(data.itemId);
    else if (kind === 'diskWiped' && address === DATABASE) claims.clear();
    else if (kind === 'crashed' || kind === 'left')
      for (const claim of claims.values()) if (claim.by === address) claim.orphanedMicros ??= atMicros;
  }
  return [...claims].flatMap(([job, { orphanedMicros }]): ResultFact | ResultFact[] =>
    orphanedMicros === undefined
      ? []
      : {
          kind: 'orphanedClaim',
          process: DATABASE,
          job,
          label: `job ${job} stays taken`,
          tone: 'failed',
          shape: 'dashed',
          fromMicros: orphanedMicros,
          toMicros: untilMicros,
          sentence: `Job ${job} is still taken, but no app works on it.`,
          severity: FACT_SEVERITY.serious,
        },
  );
}
