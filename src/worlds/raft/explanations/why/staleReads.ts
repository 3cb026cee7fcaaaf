import { capitalize } from '#common/utils/text.ts';
import { findNetworkFault, getClock, getParametersAt } from '#engine/narration/activeFaults.ts';
import { decidedBy } from '#engine/narration/decidingSettings.ts';
import { cite } from '#engine/narration/runHistory.ts';
import type { Operation } from '../../model/protocol/operations.ts';
import type { RaftHistory, RaftReason } from '../../model/types.ts';
import { findMissedWrite, findOperation, getKey, getReturnedValue, getWrittenValue } from '../requests.ts';
import { findLeadership, findNewestLeader, type Returned } from './clusterHistory.ts';
import { hasMajority } from './membership.ts';

export function formatReadQuestion(entry: Returned, operation: Operation, run: RaftHistory): string {
  const key = getKey(operation);
  const value = getReturnedValue(entry);
  const name = run.name(entry.address);
  return value === null ? `Why did ${name} find no value of ${key}?` : `Why did ${name} read ${key} = ${value}?`;
}

/** A read that shows an old value, although a newer one had been confirmed before. */
export function explainStaleRead(entry: Returned, run: RaftHistory): RaftReason | undefined {
  const operation = findOperation(entry, run.events);
  const newer = operation?.op === 'read' ? findMissedWrite(entry, run.events) : undefined;
  const reply = run.get(run.get(entry.causeId)?.causeId ?? 0);
  if (operation === undefined || newer === undefined || reply === undefined) return undefined;
  const server = reply.address;
  const write = run.last(
    'operationReturned',
    (other) => other.id < entry.id && getWrittenValue(findOperation(other, run.events)) === newer,
  );
  const leader = findNewestLeader(run, reply.id);
  const isReplaced =
    leader !== undefined && leader.address !== server && findLeadership(server, run, reply.id) !== undefined;
  const fault =
    leader && leader.address !== server ? findNetworkFault(server, leader.address, run, reply.id) : undefined;
  const clock = getClock(server, run, reply.id);
  const isLease = getParametersAt(run, reply.id).readMode === 'lease';
  const isSlowLease = isLease && isReplaced && clock.rate < 1;
  const isolation =
    fault === undefined || hasMajority(server, run, reply.id) ? '' : `, without a quorum since {${fault.atMicros}},`;
  const method = isSlowLease
    ? `trusted its lease, because its clock was slow`
    : isReplaced
      ? 'answered from memory, and still took itself for the leader'
      : leader?.address === server
        ? 'led, but had not yet applied everything that was committed before its election'
        : 'answered from its own copy, which was stale';
  const confirmed = `${getKey(operation)} = ${newer}`;
  const answer = decidedBy(
    cite(`${run.capitalisedName(server)}${isolation} ${method}.`, reply, fault, isSlowLease ? clock.skew : undefined),
    ['readMode'],
    [reply],
  );
  const missed = isReplaced
    ? `${run.name(leader.address)} was elected, and ${confirmed} was written there.`
    : `the write of ${confirmed} had been confirmed before ${run.name(entry.address)} asked.`;
  const citeMissed = (text: string) => cite(text, isReplaced ? leader : undefined, write);
  return {
    kind: 'trouble',
    question: formatReadQuestion(entry, operation, run),
    sentences: run.isPlayground
      ? [citeMissed(capitalize(missed)), answer]
      : [answer, citeMissed(`${isReplaced ? 'Meanwhile' : 'But'} ${missed}`)],
  };
}
