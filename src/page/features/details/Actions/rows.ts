import { useMemo } from 'react';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import { setsRow } from '#engine/simulation/scenarios/fixRows.ts';
import { formatCommand } from '#engine/simulation/scenarios/formatCommand.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import type { Run } from '#runs/forks/gestures.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { getPlayground } from '../../../state/worldModules.ts';
import { useSession } from '../../session/useSession.ts';
import { nameGesture } from '../../timeline/actionLabels.ts';
import { useLabelledWorld } from '../../timeline/useLabelledWorld.ts';
import { listSpans, type Span } from './spans.ts';

export type Row = {
  /** It outlasts an edit, so that the field keeps the focus. */
  readonly key: string;
  readonly name: string;
  readonly span: Span;
  readonly isOn: boolean;
  readonly own: boolean;
  /** Where its entries are in the script. While it's off, these are their places among all entries. */
  readonly indexes: readonly number[];
};

/** An edit may replace a role with an address, so edited entries remember their row's control. */
const controlByEntry = new WeakMap<ScenarioEntry, string>();

function getControl({ entries, commands }: Span): string {
  const { do: verb, parameter, target, from, to } = commands[0]!;
  return controlByEntry.get(entries[0]!) ?? [verb, parameter, target, from, to].join(' ');
}

export const keepRowKey = (span: Span, edited: ScenarioEntry): void =>
  void controlByEntry.set(edited, getControl(span));

function nameSpan({ world, playground: { fixes } }: Run, { commands }: Span): string {
  if (commands.every((command) => fixes.some((row) => setsRow(command, row))))
    return nameGesture(commands, { world, fixes });
  return commands.map((command) => formatCommand(command, world)).join(', ');
}

/** The actions that are on and those that are off, in time order. */
function listRows(run: Run, state: Pick<SessionState, 'marks' | 'disabledMarks'>): readonly Row[] {
  const { marks, disabledMarks } = state;
  const toRows = (script: readonly ScenarioEntry[], isOn: boolean) =>
    listSpans({ ...run, scenario: { ...run.scenario, script } }).map((span) => {
      const positions = span.entries.map((entry) => script.indexOf(entry));
      const indexes = isOn ? positions : positions.map((position) => disabledMarks[position]!.place);
      return {
        name: nameSpan(run, span),
        span,
        isOn,
        own: (isOn ? marks : disabledMarks)[positions[0]!]!.own,
        indexes,
      };
    });
  const disabled = disabledMarks.map(({ atMicros, command }) => ({ atMs: microsToMs(atMicros), ...command }));
  const counts = new Map<string, number>();
  return [...toRows(run.scenario.script, true), ...toRows(disabled, false)]
    .sort((a, b) => a.span.atMs - b.span.atMs)
    .map((row) => {
      const control = getControl(row.span);
      counts.set(control, (counts.get(control) ?? 0) + 1);
      return { ...row, key: `${control} ${counts.get(control)}` };
    });
}

/** The open run, and its rows. */
export function useRows(): { readonly run: Run; readonly rows: readonly Row[] } {
  const world = useLabelledWorld();
  const scenario = useSession((state) => state.scenario);
  const marks = useSession((state) => state.marks);
  const disabledMarks = useSession((state) => state.disabledMarks);
  const run = useMemo(() => ({ world, scenario, playground: getPlayground(scenario) }), [world, scenario]);
  const rows = useMemo(() => listRows(run, { marks, disabledMarks }), [run, marks, disabledMarks]);
  return { run, rows };
}
