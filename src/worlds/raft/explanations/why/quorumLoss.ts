import { uncapitalize } from '#common/utils/text.ts';
import { findOnset } from '#engine/narration/onset.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import type { Micros, TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { RaftHistory } from '../../model/types.ts';
import { isServer } from './clusterHistory.ts';
import { hasMajority } from './membership.ts';

const hasQuorum = (run: RaftHistory, atId: number): boolean =>
  run.recorded.end.addresses().some((address) => isServer(address) && hasMajority(address, run, atId));

/** The fault since which no server has reached a majority. */
export const findQuorumLoss = (run: RaftHistory, untilId: number): TraceEntry | undefined =>
  findOnset((id) => !hasQuorum(run, id), run, untilId);

export function describeQuorumLoss(fault: TraceEntry, run: RaftHistory): ExplanationSentence {
  return cite(`The majority was lost when ${uncapitalize(run.explainFault(fault).text)}`, fault);
}

/** The last repair after a time that brought a majority back, and the fault that had taken it. */
export function findQuorumOutage(run: RaftHistory, sinceMicros: Micros, untilId: number) {
  const repair = findOnset((id) => hasQuorum(run, id), run, untilId);
  if (repair === undefined || repair.atMicros <= sinceMicros) return undefined;
  const fault = findQuorumLoss(run, repair.id - 1);
  return fault && { fault, repair };
}
