import type { Micros, Parameters } from '#engine/simulation/kernel/types.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';

/** How to watch a row's run. */
export type RowRun = {
  /** At the start. Undefined if they are those of the story's own run. */
  readonly parameters?: Parameters | undefined;
  readonly script: readonly ScenarioEntry[];
  /** When the script has the row's settings. Undefined if it has none. */
  readonly fixMicros?: Micros | undefined;
  /** The fix's control under *Fix it*. */
  readonly controlId?: string | undefined;
  /** Shortly before the trouble. */
  readonly watchMicros: Micros;
};

export type Cell = {
  readonly amount: number;
  readonly figure: string;
  /** Set if it differs clearly from the run as it happened. A harm that is only postponed or moved is no better. */
  readonly mark: 'better' | 'worse' | undefined;
};

export type Row = {
  /** A story's `removedRows` name a drafted row by this. */
  readonly id: string;
  /** A run `without` some actions, with a drafted `fix`, or with an author's `own` settings. */
  readonly kind: 'actual' | 'without' | 'fix' | 'own';
  readonly label: string;
  /** What a fix does, any of its values that the label lacks, and what its figures don't show. */
  readonly note: string | undefined;
  /** For a drafted fix: its id in the world's catalogue. */
  readonly fixId: string | undefined;
  /** One for each column. */
  readonly cells: readonly Cell[];
  readonly run: RowRun;
};

export type Column = {
  readonly outcomeId: string;
  readonly label: string;
  /** The work done and the two worst harms, which are all that a narrow table shows at first. */
  readonly isMain: boolean;
};

/** The same period, replayed in several ways. It's plain data, so that a worker can compute it. */
export type FixTable = {
  readonly endMicros: Micros;
  readonly columns: readonly Column[];
  /** The run as it happened comes first. */
  readonly rows: readonly Row[];
  /** The rows that have no figures: their settings have a `problem`, or else the table's budget didn't allow their run. */
  readonly skipped: readonly (Pick<Row, 'id' | 'kind' | 'label'> & { readonly problem: string | undefined })[];
  /** The setup's fixes, as an author's rows can start from them. */
  readonly offers: readonly { readonly name: string; readonly changes: Parameters }[];
};
