import { capitalize } from '#common/utils/text.ts';
import { withDisplayNames } from '#engine/simulation/scenarios/names.ts';
import { isCounting, type Params } from '../model/parameters.ts';
import { processes } from '../model/processes.ts';
import type { ErrorCode, SharedStateMessage } from '../model/protocol/messages.ts';
import { getDialect } from '../model/services.ts';
import { formatCall } from '../model/sql/formatCall.ts';
import type { Row } from '../model/sql/statement.ts';
import { hasTransactionFunction } from './vocabulary.ts';

const ERRORS: Record<ErrorCode, string> = { '40001': 'serialization failure', '08003': 'connection lost' };

export const formatError = (code: ErrorCode, parameters: Params): string =>
  getDialect(parameters).hasErrorCodes ? `error ${code} (${ERRORS[code]})` : `an error (${ERRORS[code]})`;

/** "row 1 (likes = 10, version = 1)". */
export function formatRow({ id, ...columns }: Row, parameters: Params): string {
  const hidesVersion = hasTransactionFunction(parameters);
  const values = Object.entries(columns)
    .filter(([column]) => !hidesVersion || column !== 'version')
    .map(([column, value]) => `${column} = ${value}`);
  return values.length === 0 ? `row ${id}` : `row ${id} (${values.join(', ')})`;
}

function describeEmptyResult(parameters: Params): string {
  // Such a function reads a row that always exists, so only its write can come back empty.
  if (hasTransactionFunction(parameters)) return 'aborted';
  return getDialect(parameters).speaksSql ? 'OK, no rows' : 'no row';
}

const describeJob = ({ itemId, token }: Readonly<{ itemId: number; token?: number }>): string =>
  token === undefined ? `job ${itemId}` : `job ${itemId} with its session token`;

const describeProduct = (itemId: number, parameters: Params): string =>
  isCounting(parameters) ? `email ${itemId}` : `result of job ${itemId}`;

/** What a message says, for use within a sentence. */
export function describeMessage(message: SharedStateMessage, parameters: Params): string {
  switch (message.kind) {
    case 'submit':
      return `upload of job ${message.item.id}`;
    case 'submitted':
      return `job ${message.itemId} is accepted`;
    case 'submissionRefused':
      return `job ${message.itemId} is refused`;
    case 'connect':
      return 'request for a connection';
    case 'connected':
      return 'connected';
    case 'close':
      return 'closing the connection';
    case 'result':
      return message.row ? formatRow(message.row, parameters) : describeEmptyResult(parameters);
    case 'blocked':
      return `wait for ${withDisplayNames({ processes }, message.holder)}’s lock`;
    case 'error':
      return formatError(message.code, parameters);
    case 'sendJob':
      return `enqueue ${describeJob(message)}`;
    case 'takeJob':
      return 'request for a job';
    case 'deleteJob':
      return `delete job ${message.itemId}`;
    case 'queueReply':
      return message.job ? `delivery of ${describeJob(message.job)}` : 'OK';
    case 'store':
      return describeProduct(message.itemId, parameters);
    case 'stored':
      return `${describeProduct(message.itemId, parameters)} confirmed`;
    default:
      return formatCall(message, parameters)[0];
  }
}

/** A message's summary in the Messages view and the stage's menu. */
export function formatSharedStateMessage(message: SharedStateMessage, parameters: Params): string {
  const summary = describeMessage(message, parameters);
  // Code keeps its case.
  return 'table' in message ? summary : capitalize(summary);
}
