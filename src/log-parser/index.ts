export type { LogAccount } from './account.ts';
export type { ImportChoices } from './cells.ts';
export { formatClockTime } from './clock.ts';
export { type ColumnRole, columnRoleLabels } from './columnRoles.ts';
export type { Column } from './columns.ts';

export { type ImportedLog, type ImportResult, importLog } from './importLog.ts';

export type { QueueLog } from './log.ts';
export type { ImportQuestion } from './logParseError.ts';
export { applyPolicy, describeMaxDelay, describePolicy, getPolicy, type QueuePolicy } from './policy.ts';
export { readLog } from './readLog.ts';
export { canReplay, createScenarioFromLog, type LogScenarioOptions } from './scenario.ts';
export { inferSettings } from './settings.ts';
