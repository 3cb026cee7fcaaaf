import { create } from 'zustand';
import { isJsonObject } from '#engine/simulation/scenarios/json.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { LogReport } from '#tools/log-parser/report/logReport.ts';

/** What the page knows of a log beyond its scenario. It is kept in memory only, so that no link or file has it. */
type RememberedLog = {
  readonly name: string;
  readonly report: LogReport;
  /** Formats a time of the run as the log's own clock showed it. */
  readonly formatTime: ((atMs: number) => string) | undefined;
};

const useImportedLogStore = create<{ readonly record?: string; readonly log?: RememberedLog }>(() => ({}));

/** Identifies a log's run through changes of its settings and script. */
const getRecordKey = (start: Scenario['start']): string | undefined =>
  isJsonObject(start) && isJsonObject(start.record) ? `${start.record.arrivals}/${start.record.works}` : undefined;

export function rememberLog({ start }: Scenario, log: RememberedLog): void {
  useImportedLogStore.setState({ record: getRecordKey(start), log });
}

/** The latest imported log, if the run with this `start` replays it. */
export const useRememberedLog = (start: Scenario['start']): RememberedLog | undefined =>
  useImportedLogStore(({ record, log }) => (record && record === getRecordKey(start) ? log : undefined));
