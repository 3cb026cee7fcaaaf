import { greatest } from 'd3-array';
import type { ResultFact } from '#engine/scene/result/fact.ts';
import { formatLength } from '#engine/scene/result/periods.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import type { Job } from './jobs.ts';

/** In a run with a bulk import: whose jobs the workers did, and the longest wait of another tenant. */
export function getTenantFacts(jobs: readonly Job[], untilMicros: Micros): ResultFact[] {
  const imported = new Set(jobs.filter(({ isBulk }) => isBulk).map(({ id }) => id));
  if (imported.size === 0) return [];
  const work = jobs.flatMap(({ id, attempts }) =>
    attempts.map(
      ({ worker: process, fromMicros, toMicros = untilMicros }): ResultFact => ({
        kind: 'tenantWork',
        process,
        fromMicros,
        toMicros,
        ...(imported.has(id)
          ? { label: 'import', shortLabel: '', tone: 'waiting' }
          : { label: 'other tenants', shortLabel: String(id), tone: 'working', shape: 'solid' }),
      }),
    ),
  );
  const waits = jobs.flatMap(({ id, events: [enqueued], attempts: [first] }) =>
    enqueued === undefined || imported.has(id)
      ? []
      : { id, fromMicros: enqueued.atMicros, toMicros: first?.fromMicros },
  );
  const longest = greatest(waits, ({ fromMicros, toMicros = untilMicros }) => toMicros - fromMicros);
  if (longest === undefined) return work;
  const { id, fromMicros, toMicros = untilMicros } = longest;
  const time = formatLength(longest, untilMicros);
  return [
    ...work,
    {
      fromMicros,
      toMicros,
      kind: 'quietWait',
      process: BROKER,
      label: `job ${id} waits ${time}`,
      tone: 'neutral',
      shape: 'dashed',
    },
  ];
}
