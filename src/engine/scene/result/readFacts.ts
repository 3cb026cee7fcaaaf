import type { Micros, Parameters, TraceEntry } from '../../simulation/kernel/types.ts';
import { FAULT_ENTRY_KINDS } from '../../simulation/metrics/faultTimeline.ts';
import { applyTerms } from '../../simulation/scenarios/terms.ts';
import type { World } from '../../simulation/scenarios/types.ts';
import type { ResultFact, WorldFacts } from './fact.ts';
import { getFaultFacts } from './faultFacts.ts';

/** Whether `readFacts` needs this entry. Filter a trace once, so that reading its facts in each frame is cheap. */
export const isFactEntry = (world: WorldFacts, entry: TraceEntry): boolean =>
  FAULT_ENTRY_KINDS.has(entry.kind) || world.isRelevant(entry);

/** The facts of a run as known at `untilMicros`, ordered by their start. Later entries are ignored. */
export function readFacts(
  world: WorldFacts,
  entries: readonly TraceEntry[],
  untilMicros: Micros,
  parameters: Parameters,
): ResultFact[] {
  const trace = entries.filter(({ atMicros }) => atMicros <= untilMicros);
  return [
    ...getFaultFacts(trace, untilMicros, world.getProcessName),
    ...world.getFacts(trace, untilMicros, parameters),
  ].sort((a, b) => a.fromMicros - b.fromMicros);
}

/** The same facts, in the terms of a run's world. */
export function withFactTerms(facts: WorldFacts, world: Pick<World, 'terms'>): WorldFacts {
  if (world.terms === undefined) return facts;
  return {
    ...facts,
    getProcessName: (address) => applyTerms(world, facts.getProcessName(address)),
    getFacts: (...run) =>
      facts.getFacts(...run).map((fact) => ({
        ...fact,
        label: applyTerms(world, fact.label),
        ...(fact.shortLabel !== undefined && { shortLabel: applyTerms(world, fact.shortLabel) }),
        ...(fact.result !== undefined && { result: applyTerms(world, fact.result) }),
        ...(fact.sentence !== undefined && { sentence: applyTerms(world, fact.sentence) }),
      })),
  };
}
