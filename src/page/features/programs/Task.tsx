import { type ReactNode, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { keepUnitsAttached } from '#common/format/units.ts';
import { ABOUT_LEVEL } from '#runs/grader/programs/diagnosis.ts';
import type { Level, Pattern, Program } from '#worlds/common/programs/program.ts';
import { Button, ChevronDownIcon } from '../../ui/index.ts';
import { renderInlineCode } from '../../ui/inlineCode.tsx';
import { Label } from '../../ui/Label.tsx';
import { useIsProjected } from '../session/layout/useIsProjected.ts';
import styles from './CodePanel.module.css';
import { AnswerResult, LevelQuestion } from './LevelQuestion.tsx';
import { areRulesHidden, getShownTask } from './opening.ts';
import type { GivenAnswer, ProgramStore } from './programStore.ts';
import { PaperNote, RuleList } from './Rules.tsx';
import { useDiagnosis } from './useDiagnosis.ts';
import { useIsPageScrolling } from './useIsPageScrolling.ts';

type BriefProps = {
  readonly program: Program;
  readonly level: Level;
  readonly answer?: GivenAnswer | undefined;
  readonly followsDiagnosis?: boolean;
};

export function Brief({ program, level, answer, followsDiagnosis }: BriefProps) {
  return (
    <div className={styles.brief} data-secondary={followsDiagnosis}>
      {answer ? (
        <AnswerResult answer={answer} />
      ) : (
        <p>
          {followsDiagnosis && (
            <>
              <Label>{ABOUT_LEVEL}</Label>{' '}
            </>
          )}
          {renderInlineCode(keepUnitsAttached(level.brief))}
        </p>
      )}
      <p>{renderInlineCode(keepUnitsAttached(level.idea))}</p>
      {level.rules && <RuleList rules={level.rules} />}
      {level === program.levels[0] && <PaperNote program={program} />}
    </div>
  );
}

/** The level's question, and then its brief. */
function QuestionOrBrief({
  store,
  followsDiagnosis,
}: Pick<BriefProps, 'followsDiagnosis'> & { readonly store: ProgramStore }) {
  const state = useStore(store);
  const { level, ranCode, answer } = state;
  const box = useRef<HTMLDivElement>(null);
  function reveal(index?: number): void {
    store.revealRules(index);
    // The pressed button disappears.
    box.current?.focus();
  }
  const isAnswerCurrent = answer?.level === level && answer.ranCode === ranCode;
  return (
    <div ref={box} className={styles.brief} tabIndex={-1} data-brief="">
      {areRulesHidden(state) ? (
        <LevelQuestion store={store} onReveal={reveal} />
      ) : (
        <Brief
          program={store.program}
          level={level}
          answer={isAnswerCurrent ? answer : undefined}
          followsDiagnosis={followsDiagnosis}
        />
      )}
    </div>
  );
}

type Fold = {
  readonly isFolded: boolean;
  /** The brief has folded by itself, so it keeps the rules that the learner is implementing. */
  readonly keepsRules: boolean;
  readonly toggle: () => void;
  /** Folds the brief, unless the learner has chosen to show or hide it. */
  readonly makeRoom: () => void;
};

/** Each level folds by itself, so that nobody misses a brief they haven't read. */
export function useBriefFold({ id }: Level, startsFolded: boolean): Fold {
  const [states, setStates] = useState<{ readonly [id: string]: 'open' | 'folded' | 'rules' }>({});
  const state = states[id] ?? (startsFolded ? 'folded' : undefined);
  const isFolded = state === 'folded' || state === 'rules';
  return {
    isFolded,
    keepsRules: state === 'rules',
    toggle: () => setStates({ ...states, [id]: isFolded ? 'open' : 'folded' }),
    makeRoom: () => state === undefined && setStates({ ...states, [id]: 'rules' }),
  };
}

type TaskProps = {
  readonly store: ProgramStore;
  readonly hasBrief: boolean;
  readonly fold: Fold | undefined;
  /** The checks, and the buttons beside them. */
  readonly children: ReactNode;
};

/** The run's diagnosis, then the level's brief, rules and checks. Folded, it has the diagnosis or the goal, and the checks. */
export function Task({ store, hasBrief, fold, children }: TaskProps) {
  const { goal } = useStore(store, getShownTask);
  const level = useStore(store, (state) => state.level);
  const diagnosis = useDiagnosis(store);
  // A projector shows the whole room's task, and its large text would push the code off the screen.
  const hasDiagnosis = !useIsProjected() && diagnosis !== undefined;
  // A scrolling page has the diagnosis just above, with its evidence.
  const leadsWithDiagnosis = !useIsPageScrolling(store) && hasDiagnosis && (hasBrief || fold?.isFolded);
  return (
    <div className={styles.task}>
      {leadsWithDiagnosis && (
        <p className={styles.brief}>
          <Label className={styles.failed}>This run fails</Label> {keepUnitsAttached(diagnosis)}
        </p>
      )}
      {fold?.keepsRules && (
        <div className={styles.brief} data-secondary={hasDiagnosis}>
          <p>{renderInlineCode(keepUnitsAttached(level.idea))}</p>
          {level.rules && <RuleList rules={level.rules} />}
        </div>
      )}
      {fold?.isFolded
        ? !hasDiagnosis && !fold.keepsRules && <p className={styles.brief}>{keepUnitsAttached(goal)}</p>
        : hasBrief && <QuestionOrBrief store={store} followsDiagnosis={hasDiagnosis} />}
      {children}
      {fold && (
        <Button kind="plain" size="small" aria-expanded={!fold.isFolded} onClick={fold.toggle}>
          Details <ChevronDownIcon size={14} />
        </Button>
      )}
    </div>
  );
}

type PatternProps = { readonly pattern: Pattern; readonly level: Level };

export function PatternNote({ pattern: { name, sentence, link }, level: { atWork } }: PatternProps) {
  return (
    <p className={styles.pattern}>
      {name === undefined ? <Label>Why it passes</Label> : <b>{`Pattern: ${name}.`}</b>}{' '}
      {renderInlineCode(keepUnitsAttached(sentence))} <a href={link}>See the recipe</a>
      {atWork && (
        <span className={styles.atWork}>
          <Label>At work</Label> {atWork.sentence}{' '}
          <a href={atWork.report.url} target="_blank" rel="noreferrer">
            {atWork.report.text}
          </a>
          .
        </span>
      )}
    </p>
  );
}
