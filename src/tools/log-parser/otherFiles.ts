import type { ImportResult } from './importLog.ts';

/** The result, with the notice that other files came with the log. They may hold failures, so it is incomplete. */
export function withOtherFiles(result: ImportResult, read: string, leftOut: readonly string[]): ImportResult {
  if (result.report === undefined) return result;
  const caveats = [{ kind: 'otherFiles', read, leftOut } as const, ...result.report.caveats];
  const report = { ...result.report, caveats, isIncomplete: true };
  return result.ok ? { ...result, report, played: { ...result.played, isIncomplete: true } } : { ...result, report };
}
