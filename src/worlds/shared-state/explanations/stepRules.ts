import type { StepContext, StepRules } from '#engine/narration/stepRules.ts';
import { SHARED_BOOKKEEPING_FIELDS, SHARED_COUNTERS } from '../../common/explanations/steps.ts';
import type { Entry, SharedState } from '../model/types.ts';

function findStatementReason(
  { statement, result }: Entry<'statementExecuted'>['data'],
  { name }: StepContext<SharedState>,
): string | undefined {
  if (result.status === 'blocked') return `${name(result.holder)} holds row ${result.rowId} until its transaction ends`;
  if (result.status === 'error') return `row ${result.rowId} has changed since this transaction took its snapshot`;
  if (result.row !== undefined) return undefined;
  if (statement.kind === 'insert') return 'a row with that key already exists';
  if (statement.kind !== 'update') return undefined;
  return 'version' in statement.where ? 'the row has changed since it was read' : 'no row matches its condition';
}

function describeObjection(
  { by, result }: Entry<'statementExecuted'>['data'],
  { name }: StepContext<SharedState>,
): string {
  if (result.status === 'blocked') return `makes ${name(by)} wait`;
  return result.status === 'error' ? `aborts ${name(by)}’s transaction` : `doesn’t apply ${name(by)}’s write`;
}

/** One step is one statement, at the moment when the database runs it. */
export const stepRules: StepRules<SharedState> = {
  describe: ({ kind, data }, { name }) =>
    kind === 'jobDeleted'
      ? `the queue removes job ${data.itemId}, because ${name(data.by)} has acknowledged it`
      : undefined,
  findReason: ({ kind, data }, context) =>
    kind === 'statementExecuted' ? findStatementReason(data, context) : undefined,
  isRoutine: ({ kind }) =>
    ['itemCreated', 'itemAcknowledged', 'likeStarted', 'uploadStarted', 'commanded'].includes(kind),
  isPassive: ({ kind }) =>
    ['itemAcknowledged', 'likeStarted', 'slotDue', 'replicaApplied', 'failedOver', 'jobLost'].includes(kind),
  findRequester: ({ kind, data }) =>
    kind === 'statementExecuted' || kind === 'rowCommitted' || kind === 'jobQueued' ? data.by : undefined,
  describeResponse({ kind, address, data }, context) {
    const { name } = context;
    if (kind === 'jobQueued') return `${name(address)} accepts job ${data.itemId} from ${name(data.by)}`;
    if (kind === 'rowCommitted') return `${name(address)} saves ${name(data.by)}’s change to ${data.table}`;
    if (kind !== 'statementExecuted') return undefined;
    const reason = findStatementReason(data, context);
    return reason && `${name(address)} ${describeObjection(data, context)}, because ${reason}`;
  },
  counters: [...SHARED_COUNTERS, 'Sent in all'],
  bookkeepingFields: [...SHARED_BOOKKEEPING_FIELDS, 'seq', 'sessionId', 'messageId'],
};
