import { useLayoutEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { formatPlaybackClock } from '../../format/clock.ts';
import { type CallRow, selectEvidence } from '../../grader/programs/evidence.ts';
import type { SessionState } from '../../playback/types.ts';
import { withDisplayNamesCapitalised } from '../../simulation/scenarios/names.ts';
import { Button, CheckIcon, WarningIcon } from '../../ui/index.ts';
import { type Harm, SEEDS_PER_LEVEL } from '../../worlds/shared/programs/program.ts';
import { highlightStore } from '../panels/highlightStore.ts';
import { isShallowEqual, useSession, useSessionStore } from '../panels/useSession.ts';
import styles from './Program.module.css';
import { getHarm, type ProgramStore } from './programStore.ts';

const MAX_ROWS = 40;

function describeSelection({ selection, world, frontierMicros: atMicros }: SessionState): Harm | undefined {
  if (selection === undefined) return undefined;
  if (selection.kind === 'item')
    return { atMicros, sentence: `The calls about job ${selection.id}`, subject: `job ${selection.id}` };
  return {
    atMicros,
    sentence: `${withDisplayNamesCapitalised(world, selection.id)}: its calls`,
    processes: [selection.id],
  };
}

/** The run's harm, or else the selection, with the calls that were measured for it. */
export function Evidence({ store }: { readonly store: ProgramStore }) {
  const session = useSessionStore();
  const { run, level, results, isHarmShown, ranCode, mistake } = useStore(store);
  const harm = isHarmShown ? getHarm(run) : undefined;
  const selected = useSession((state) => describeSelection(state)?.sentence);
  const isChanged = useSession(({ scenario, opened }) => scenario.script !== opened.script);
  const rows = useSession((state) => {
    const about = describeSelection(state) ?? harm;
    return about === undefined ? [] : selectEvidence(run!.calls, about).slice(-MAX_ROWS);
  }, isShallowEqual);
  useLayoutEffect(() => {
    highlightStore.setState({ caption: harm?.sentence });
    return () => highlightStore.setState({ caption: undefined });
  }, [harm]);

  const status =
    selected || mistake ? undefined : harm ? 'failed' : results[level.id] === 'passed' ? 'passed' : undefined;
  function getSentence(): string {
    if (mistake !== undefined && run!.scenario.code !== ranCode)
      return 'Your code has a mistake, so this is an earlier run.';
    if (status === 'passed') return `All ${SEEDS_PER_LEVEL} runs of this level pass.`;
    return (
      selected ??
      harm?.sentence ??
      `The numbers beside ${ranCode === undefined ? 'the' : 'your'} code show who waits where.`
    );
  }
  return (
    <section className={styles.evidence} aria-label="What happened">
      <header>
        <p role="status" data-status={status}>
          {status && (status === 'failed' ? <WarningIcon /> : <CheckIcon />)}
          {getSentence()}
        </p>
        {selected ? (
          <Button kind="plain" size="small" onClick={() => session.getState().select(undefined)}>
            Close
          </Button>
        ) : (
          <small>{`Run ${run!.scenario.seed} of ${SEEDS_PER_LEVEL}${isChanged ? ', with your faults' : ''}`}</small>
        )}
      </header>
      {rows.length > 0 ? (
        <Calls rows={rows} />
      ) : (
        <p className={styles.empty}>
          {harm || selected
            ? describeNoCalls(selected ? undefined : harm?.subject)
            : ranCode && 'Click in the picture to kill a process, and see the line in which it dies.'}
        </p>
      )}
    </section>
  );
}

const describeNoCalls = (subject: string | undefined): string =>
  subject === undefined ? 'There are no calls to show.' : `Until then, no call of the program has touched ${subject}.`;

const FAULT_LABELS = { killed: 'killed', frozen: 'frozen', exited: 'crashed' };

function getOutcome({ kind, text, end }: CallRow): string {
  if (kind !== 'call') return kind === 'exited' && text !== '' ? `uncaught ${text.split(':')[0]}` : '';
  if (end === undefined) return 'never returned';
  return end.error?.name ?? (end.value === undefined || end.value instanceof Object ? 'ok' : String(end.value));
}

/** The calls from left to right, under the process that made them. A press goes to the call's moment. */
function Calls({ rows }: { readonly rows: readonly CallRow[] }) {
  const { world } = useSessionStore().getState();
  const list = useRef<HTMLOListElement>(null);
  const current = useSession(({ viewMicros }) => rows.findLastIndex(({ atMicros }) => atMicros <= viewMicros));
  // biome-ignore lint/correctness/useExhaustiveDependencies: new rows are the trigger.
  useLayoutEffect(() => void list.current?.scrollTo?.({ left: list.current.scrollWidth }), [rows]);
  const starts = rows.flatMap(({ process }, index) => (rows[index - 1]?.process === process ? [] : index));
  return (
    <ol ref={list} className={styles.calls}>
      {starts.map((start, turn) => (
        <li key={start}>
          <b>{withDisplayNamesCapitalised(world, rows[start]!.process)}</b>
          <div>
            {rows.slice(start, starts[turn + 1]).map((row, index) => (
              <Call key={index} row={row} isCurrent={start + index === current} />
            ))}
          </div>
        </li>
      ))}
    </ol>
  );
}

function Call({ row, isCurrent }: { readonly row: CallRow; readonly isCurrent: boolean }) {
  const { scenario, lookAt } = useSessionStore().getState();
  const { kind, atMicros, text, lines, end } = row;
  return (
    <button
      type="button"
      data-kind={end?.error ? 'threw' : kind}
      aria-current={isCurrent || undefined}
      title={end?.error?.message ?? text}
      onClick={() => lookAt(atMicros, '')}
    >
      <small>{`${lines.length > 0 ? `line ${lines.join(', ')} · ` : ''}${formatPlaybackClock(atMicros, scenario.speed)}`}</small>
      <code>{kind === 'call' ? text : kind === 'exited' && text === '' ? 'returned' : FAULT_LABELS[kind]}</code>
      <span>{getOutcome(row)}</span>
    </button>
  );
}
