import { useEffect, useRef, useState } from 'react';
import { FAULT_KIND_LABELS } from '../../analysis/randomFaults.ts';
import type { BrokenRun, StressTestProgress } from '../../grader/messages.ts';
import type { CodeError } from '../../grader/ruleCodeError.ts';
import { allowCode } from '../../state/allowedCodeStore.ts';
import { useParticipant } from '../../state/liveSession.ts';
import { Button, NumberField, PlayIcon, Slider } from '../../ui/index.ts';
import { type Exercise, toWatch } from '../../worlds/exercise.ts';
import { useLessonRoom } from '../lessons/room.ts';
import styles from './Build.module.css';
import { runCode } from './codeTries.ts';

const RUNS = 100;

type State = {
  readonly attacked?: StressTestProgress;
  /** All runs that broke, by their place. */
  readonly broken: ReadonlyMap<number, BrokenRun>;
  readonly isOver: boolean;
  readonly mistake?: CodeError;
};

/** A hundred other days for the same rule: other seeds, rough weather, faults. First one bets how many it survives. */
export function Attack({
  exercise,
  code,
  isReady,
}: {
  readonly exercise: Exercise;
  readonly code: string;
  /** The rule holds in the runs that everybody sees. */
  readonly isReady: boolean;
}) {
  const { onOpen } = useLessonRoom();
  const [bet, setBet] = useState(RUNS);
  const participant = useParticipant();
  const [state, setState] = useState<State>();
  const stop = useRef(() => {});
  // biome-ignore lint/correctness/useExhaustiveDependencies: editing the code cancels the runs and clears their counts; a `key` would clear the bet too.
  useEffect(() => {
    setState(undefined);
    return () => stop.current();
  }, [code]);
  const attack = () => {
    stop.current();
    let last: StressTestProgress | undefined;
    setState({ broken: new Map(), isOver: false });
    stop.current = runCode({ do: 'attack', exercise: exercise.id, code, runs: RUNS }, (news) => {
      if (news.kind === 'mistake') setState((before) => before && { ...before, mistake: news.mistake });
      if (news.kind === 'attacked') {
        last = news.attacked;
        setState(
          (before) =>
            before && {
              ...before,
              attacked: news.attacked,
              broken: new Map([...before.broken, ...news.attacked.broken]),
            },
        );
      }
      if (news.kind === 'over' && last !== undefined) participant?.reportAttack(exercise.id, last);
      if (news.kind === 'over') setState((before) => before && { ...before, isOver: true });
    });
  };
  const watch = ({ scenario, fault }: BrokenRun) => {
    allowCode(code);
    onOpen(toWatch(scenario, fault));
  };
  const { runs = 0, held: heldInAll = 0, checks = [] } = state?.attacked ?? {};
  return (
    <div className={styles.attack}>
      {isReady && (
        <Slider
          Field={NumberField}
          label="How many of 100 runs will hold?"
          value={bet}
          min={0}
          max={RUNS}
          step={1}
          onCommit={setBet}
          disabled={state !== undefined}
        />
      )}
      {state === undefined || state.isOver ? (
        <Button kind={isReady ? 'primary' : undefined} icon={<PlayIcon />} onClick={attack}>
          {`Attack it with ${RUNS} runs`}
        </Button>
      ) : (
        <Button
          onClick={() => {
            stop.current();
            setState(undefined);
          }}
        >
          Stop
        </Button>
      )}
      {state && (
        <>
          <ul className={styles.runs} aria-label="All runs">
            {Array.from({ length: runs }, (_, run) => {
              const one = state.broken.get(run);
              return (
                <li key={run}>
                  {one && (
                    <button
                      type="button"
                      title={one.fault.because}
                      aria-label={`Run ${run + 1}: ${one.fault.because}`}
                      onClick={() => watch(one)}
                    />
                  )}
                </li>
              );
            })}
          </ul>
          <ul className={styles.list}>
            {checks.map(({ id, title, held, first }) => (
              <li key={id}>
                <span className={styles.tallyLine}>
                  <span>{title}</span>
                  <strong>{`${held} of ${runs}`}</strong>
                </span>
                {first && (
                  <span className={styles.because}>
                    {`${first.fault.because} `}
                    <Button size="small" onClick={() => watch(first)}>
                      See it happen
                    </Button>
                  </span>
                )}
              </li>
            ))}
          </ul>
          <p role="status">
            {state.isOver &&
              (state.mistake
                ? `${state.mistake.line === undefined ? '' : `Line ${state.mistake.line}: `}${state.mistake.sentence}`
                : `${isReady ? `You said ${bet}. ` : ''}${heldInAll} of ${runs} runs hold. ${triedIn(exercise)}`)}
          </p>
        </>
      )}
    </div>
  );
}

/** What was tried, because that is all that the numbers say. */
function triedIn({ situations, randomFaults }: Exercise): string {
  const kinds = randomFaults.situation.faults?.kinds.map((kind) => FAULT_KIND_LABELS[kind]) ?? ['random faults'];
  return `Tried: ${situations.length} situations with ${RUNS} seeds each, and ${RUNS} runs with ${new Intl.ListFormat('en').format(kinds)}.`;
}
