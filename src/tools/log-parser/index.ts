export type { ImportQuestion } from './file/logParseError.ts';
export type { ImportChoices } from './formats/table/cells.ts';
export { type ColumnRole, columnRoleLabels } from './formats/table/columnRoles.ts';
export type { Column } from './formats/table/columns.ts';
export { type ImportedLog, type ImportResult, importLog } from './importLog.ts';
export { readLog } from './readLog.ts';
export type { QueueLog } from './replay/history/log.ts';
export { canReplay, createScenarioFromLog, type LogScenarioOptions } from './replay/scenario.ts';
export {
  applyPolicy,
  describeMaxDelay,
  describePolicy,
  getPolicy,
  type QueuePolicy,
} from './replay/settings/policy.ts';
export { inferSettings } from './replay/settings/settings.ts';
export { formatClockTime } from './values/clock.ts';
