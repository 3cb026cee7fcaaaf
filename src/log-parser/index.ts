export type { ImportChoices } from './cells.ts';
export { type ColumnRole, columnRoleLabels } from './columnRoles.ts';
export type { Column } from './columns.ts';
export type { QueueLog } from './log.ts';
export type { ImportQuestion } from './logParseError.ts';
export { type LogParseFailure, type ParsedLog, readLog } from './readLog.ts';
export { createScenarioFromLog, type LogScenarioOptions } from './scenario.ts';
export { inferSettings } from './settings.ts';
export { extractWorstHour, isLogTooLarge } from './worstHour.ts';
