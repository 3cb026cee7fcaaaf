import { useEffect, useEffectEvent, useState } from 'react';
import type { GradedSituation } from '../../grader/gradeVersion.ts';
import type { CodeError } from '../../grader/ruleCodeError.ts';
import type { Exercise, Hint } from '../../worlds/exercise.ts';
import { runCode } from './codeTries.ts';

/** So long after the last key the code is run. */
const SETTLED_MS = 300;

export type TriedCode = {
  /** By situation: the last run of each, of this code or of the one before. */
  readonly situations: ReadonlyMap<string, GradedSituation>;
  /** What is wrong with the code that stands there: the workers keep using the last version that could run. */
  readonly mistake?: CodeError | undefined;
  /** The run in which the rule stopped, up to there. */
  readonly stopped?: GradedSituation | undefined;
  /** What the code printed when it was last run: the first lines, and how many there were. */
  readonly printed?: { readonly lines: readonly string[]; readonly count: number } | undefined;
  /** This very code was run in every situation. */
  readonly isOver: boolean;
};

/** Runs the code in every situation while it is written. `onTried` hears of each run as it comes. */
export function useTried(exercise: Exercise, code: string, onTried: (tried: GradedSituation) => void): TriedCode {
  const [state, setState] = useState<TriedCode>({ situations: new Map(), isOver: false });
  const reportTried = useEffectEvent(onTried);
  useEffect(() => {
    let stop = () => {};
    setState((before) => ({ ...before, isOver: false }));
    // Where it stops in one situation, another one that went well doesn't make up for it.
    let stopped: Pick<TriedCode, 'mistake' | 'stopped'> = {};
    let printed: TriedCode['printed'];
    const timer = setTimeout(() => {
      stop = runCode({ do: 'try', exercise: exercise.id, code }, (news) => {
        if (news.kind === 'mistake') setState((before) => ({ ...before, mistake: news.mistake, stopped: undefined }));
        if (news.kind === 'tried') {
          const { tried, mistake } = news;
          if (mistake !== undefined) {
            stopped = { mistake, stopped: tried };
            return setState((before) => ({ ...before, ...stopped }));
          }
          setState(({ situations }) => ({
            situations: new Map(situations).set(tried.situation, tried),
            isOver: false,
            ...stopped,
          }));
          reportTried(tried);
        }
        if (news.kind === 'printed') printed = news;
        if (news.kind === 'over') setState((before) => ({ ...before, printed, isOver: true }));
      });
    }, SETTLED_MS);
    return () => {
      clearTimeout(timer);
      stop();
    };
  }, [exercise, code]);
  return state;
}

/** The code that stands there breaks nothing. */
export const hasPassed = ({ situations, mistake, isOver }: TriedCode): boolean =>
  isOver &&
  mistake === undefined &&
  [...situations.values()].every(({ checks }) => checks.every(({ fault }) => !fault));

/** How a check stands, and the run that shows it. */
export function checkIn(tried: TriedCode, { checks }: Exercise, id: string) {
  const { situations } = checks.find((check) => check.id === id)!;
  const runs = situations.flatMap((situation) => tried.situations.get(situation) ?? []);
  const broken = runs.find((run) => run.checks.some((check) => check.id === id && check.fault));
  const isKnown = broken !== undefined || runs.length === situations.length;
  const fault = broken?.checks.find((check) => check.id === id)?.fault;
  const state = isKnown ? (fault ? 'broken' : 'kept') : 'pending';
  return { run: broken ?? runs[0], fault, state } as const;
}

/** The next hint: first for what does not hold yet. */
export function nextHint(exercise: Exercise, given: readonly Hint[], tried: TriedCode | undefined): Hint | undefined {
  const others = exercise.hints.filter((hint) => !given.includes(hint));
  return others.find(({ about }) => !tried || checkIn(tried, exercise, about).state !== 'kept') ?? others[0];
}
