import { getRow } from '#worlds/shared-state/model/sql/tables.ts';
import type { Entry, Kind } from '#worlds/shared-state/model/types.ts';
import { type CaptionVerifier, haveEntry, parseOrdinal, parseProcess, verifier } from './captionVerifier.ts';
import type { GroundTruth } from './groundTruth.ts';
import { getStoredRows } from './verdicts/sharedState.ts';

/* Verifiers for the captions about replicas, retries, emails and exits. */

const find = <K extends Kind>(truth: GroundTruth, kind: K, fields?: Parameters<GroundTruth['findEntries']>[1]) =>
  truth.findEntries(kind, fields) as readonly Entry<K>[];

const getStatements = (truth: GroundTruth, who: string) => find(truth, 'statementExecuted', { by: parseProcess(who) });
const getPrimaryLikes = (truth: GroundTruth) => getStoredRows(truth, 'counters')[0]?.likes;

const hasMatchedNothing = (kind: string) => (truth: GroundTruth, who: string) =>
  getStatements(truth, who).some(
    ({ data: { statement, result } }) => statement.kind === kind && result.status === 'ok' && !result.row,
  );

/** How many times an app had committed its like of that time, before an entry. */
function countCommitsBefore(truth: GroundTruth, by: string, entryId: number): number {
  const start = find(truth, 'likeStarted', { address: by }).findLast(({ id }) => id < entryId)!;
  return find(truth, 'rowCommitted', { by, table: 'counters' }).filter(({ id }) => id > start.id && id < entryId)
    .length;
}

const replicaVerifiers = [
  verifier('A replica without row # answered', (truth, job) =>
    truth.has('replicaRead', { itemId: Number(job), outcome: 'stale' }),
  ),
  verifier('A replica refused, so the primary answered', (truth) => truth.has('replicaRead', { outcome: 'retried' })),
  verifier('@ (?:finds|found) the row of job # on the (primary|replica)', (truth, who, job, copy) =>
    getStatements(truth, who).some(({ causeId, data }) => {
      const isFromReplica = find(truth, 'replicaRead', { outcome: 'fresh' }).some((read) => read.causeId === causeId);
      return data.itemId === Number(job) && isFromReplica === (copy === 'replica');
    }),
  ),
  verifier('@ save[sd] the row of job #', (truth, who, job) =>
    truth.has('rowCommitted', { by: parseProcess(who), itemId: Number(job) }),
  ),
  verifier('job # [a-z ]+, with its session token', (truth, job) =>
    find(truth, 'messageSent').some(
      ({ data: { message } }) =>
        message.kind === 'sendJob' && message.itemId === Number(job) && message.token !== undefined,
    ),
  ),
  verifier(
    'The replica has # likes?(?: too|, and the primary #)',
    (truth, onReplica, onPrimary = onReplica) =>
      getRow(truth.memoryOrDisk('database').replica.tables, 'counters', 1)?.likes === Number(onReplica) &&
      getPrimaryLikes(truth) === Number(onPrimary),
  ),
  verifier('@ commits # likes?. The reply has to wait', (truth, who) => {
    const commit = find(truth, 'rowCommitted', { by: parseProcess(who) }).at(-1)!;
    const { seq } = getStatements(truth, who).findLast(({ id }) => id < commit.id)!.data;
    const replies = find(truth, 'messageSent', { address: 'database', to: parseProcess(who) });
    return !replies.some(({ data: { message } }) => message.kind === 'result' && message.seq === seq);
  }),
  verifier('The primary failed', (truth) => truth.has('failedOver', {})),
  verifier(
    'That lost (?:no|#) confirmed like',
    (truth, count = '0') =>
      find(truth, 'failedOver')
        .at(-1)
        ?.data.dropped.filter(({ isHeld }) => !isHeld).length === Number(count),
  ),
  verifier(
    'The replica has taken over, with # like',
    (truth, likes) => truth.process('database').state === 'open' && getPrimaryLikes(truth) === Number(likes),
  ),
];

const rerunVerifiers = [
  verifier('@ lost its connection during COMMIT', (truth, who) => {
    const restart = find(truth, 'programRestarted', { address: parseProcess(who) }).at(-1)!;
    const sent = find(truth, 'messageSent', { address: parseProcess(who) });
    return (
      sent.findLast(({ id, data }) => id < restart.id && 'sessionId' in data.message)?.data.message.kind === 'commit'
    );
  }),
  verifier('@ committed the same like again, and the counter rose to #', (truth, who, likes) =>
    find(truth, 'rowCommitted', { by: parseProcess(who) }).some(
      ({ id, data }) => data.row?.likes === Number(likes) && countCommitsBefore(truth, data.by, id) > 0,
    ),
  ),
  verifier('@ found that the key existed', hasMatchedNothing('insert')),
  verifier('@’s transaction was aborted', hasMatchedNothing('update')),
  verifier('@ sent its email (before|after) its commit', (truth, who, order) =>
    find(truth, 'workStarted', { address: parseProcess(who) }).some(({ id, address, data: { itemId } }) => {
      const wasCommitted = countCommitsBefore(truth, address, id) > 0;
      return truth.has('effectApplied', { itemId }) && wasCommitted === (order === 'after');
    }),
  ),
  verifier(String.raw`@ sent the same email a (\w+) time`, (truth, who, ordinal) =>
    truth.has('effectApplied', { by: parseProcess(who), times: parseOrdinal(ordinal) }),
  ),
  verifier('@ exited with code 0', haveEntry('exited')),
  verifier('@ was restarted, although its job was done', (truth, who) => {
    const start = find(truth, 'slotDue', { address: parseProcess(who) }).at(-1)!;
    return find(truth, 'effectApplied').some(({ id }) => id < start.id);
  }),
];

export const cloudVerifiers: readonly CaptionVerifier[] = [...replicaVerifiers, ...rerunVerifiers];
