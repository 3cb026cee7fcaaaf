import type { ResultFact } from '#engine/scene/result/fact.ts';
import { TRUE_RATE_PPM } from '#engine/simulation/kernel/processClock.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../../model/parameters.ts';
import type { RaftTraceEntry } from '../../model/types.ts';
import { getConfirmation, type Request } from './requests.ts';

/** What a read by lease rests on: the speed of the leader's clock, and its lease by that clock. */
export function getLeaseFacts(
  trace: readonly RaftTraceEntry[],
  requests: readonly Request[],
  parameters: Params,
): ResultFact[] {
  const reads = requests.filter(({ operation }) => operation.op === 'read');
  const readsByEndId = new Map(reads.map((read) => [read.ended?.id, read]));
  const leaders = new Set<Address | undefined>();
  const facts: ResultFact[] = [];
  let usesLease = parameters.readMode === 'lease';
  for (const { id, kind, data, address, atMicros: fromMicros } of trace) {
    if (kind === 'parameterChanged' && data.name === 'readMode') usesLease = data.value === 'lease';
    if (kind === 'leaderElected') leaders.add(address);
    if (kind === 'steppedDown' || kind === 'crashed') leaders.delete(address);
    if (kind === 'skewed' && data.ratePpm !== undefined && data.ratePpm < TRUE_RATE_PPM) {
      const result = `${data.ratePpm / TRUE_RATE_PPM}× speed`;
      facts.push({
        kind: 'slowClock',
        process: address,
        label: 'has a slow clock',
        result,
        tone: 'delayed',
        fromMicros,
      });
    }
    const read = kind === 'operationReturned' && usesLease ? readsByEndId.get(id) : undefined;
    if (read === undefined || !leaders.has(read.server)) continue;
    const label = getConfirmation(read) ? 'still trusted its lease' : 'had no valid lease';
    facts.push({ kind: 'lease', process: read.server, label, tone: 'suspect', fromMicros });
  }
  return facts;
}
