/** The public API of the linearizability checker. */
export {
  abandon,
  complete,
  getHistoryVerdict,
  invoke,
  type OperationHistory,
  openOperations,
  startHistory,
} from './history.ts';
export { type KeyValueInput, type KeyValueOutput, keyValueModel } from './keyValueModel.ts';
export { type Model, UNKNOWN, type Unknown } from './model.ts';
