import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import { isFreePlay, type Level, listEarlierLevels } from '#worlds/common/programs/program.ts';
import { Button, ChevronRightIcon, PlayIcon } from '../../ui/index.ts';
import { EditChoice } from './EditChoice.tsx';
import { hasOpened } from './levelVisits.ts';
import { areRulesHidden } from './opening.ts';
import type { PageStore } from './pageStore.ts';
import { getHarm, showsExample } from './programStore.ts';
import { useCanType } from './useCanType.ts';

/** Without `perform`, the user has to wait. */
export type ProgramAction = {
  readonly label: string;
  readonly icon?: ReactNode;
  readonly title?: string;
  /** The label is followed by an arrow. */
  readonly leadsOn?: boolean | undefined;
  /** Set if it opens a later level, which runs no new code. */
  readonly laterLevel?: Level;
  readonly perform?: () => void;
};

const GRADING: ProgramAction = { label: 'Grading …' };

/**
 * The next thing to do, or undefined once the code passes `levels`. It leads through every level that hasn't been
 * opened, even if the code passes it already. The caller renders `dialog`.
 */
export function useNextAction(store: PageStore, levels: readonly Level[]) {
  const state = useStore(store);
  const { level, code, ranCode, results, mistake, file, isDisconnected } = state;
  // Free play never stands in the way of the next level.
  const levelResult = isFreePlay(level) ? 'passed' : results[level.id];
  const canType = useCanType();
  // A found run waits for a fix, unless this is a phone, which has no edits to offer for it.
  const awaitsFix = (canType || file !== undefined) && (state.planMistake ?? getHarm(state.run)) !== undefined;
  const result = level.plan !== undefined && awaitsFix ? level.plan.seed : levelResult;
  const [isChoosing, setChoosing] = useState(false);

  function getActionAfterPassing(): ProgramAction | undefined {
    // The level ends with the user's own run, and what it means at work.
    if (showsExample(state) && !areRulesHidden(state))
      return { label: 'See my code pass', perform: () => store.showLevel(false) };
    const next = levels.find((other) => results[other.id] !== 'passed' || !hasOpened(store.program, state, other));
    if (next === undefined) return undefined;
    if (results[next.id] === undefined) return { label: `Grading ${next.title} …` };
    const perform = () => store.selectLevel(next);
    if (listEarlierLevels(store.program, level).includes(next)) return { label: `Back to ${next.title}`, perform };
    return { label: `Next: ${next.title}`, laterLevel: next, perform };
  }

  function getActionForFile(): ProgramAction | undefined {
    if (isDisconnected) return { label: 'Not connected' };
    if (file?.status === 'compiling') return { label: 'Compiling …' };
    if (mistake !== undefined || typeof result === 'number') return { label: 'Waiting for a save' };
    return result === 'passed' ? getActionAfterPassing() : GRADING;
  }

  function goToQuestion(): void {
    store.showQuestion();
    document.querySelector('[data-brief]')?.scrollIntoView({ block: 'start' });
  }

  function getAction(): ProgramAction | undefined {
    if (store.kind === 'served') return getActionForFile();
    if (ranCode === undefined) return { label: 'Run this code', perform: store.run };
    // A phone has the question below the fold, and its edits would give the answer away.
    if (!canType && areRulesHidden(state)) return { label: 'Go to the question', perform: goToQuestion };
    const isCurrent = code === ranCode && mistake === undefined;
    if (isCurrent && result === 'passed') return getActionAfterPassing();
    if (canType) return { label: 'Run', icon: <PlayIcon />, title: 'Run (Ctrl+Enter)', perform: store.run };
    if (isCurrent && result === undefined) return GRADING;
    return { label: 'Choose an edit', perform: () => setChoosing(true) };
  }

  const dialog = isChoosing && store.kind === 'browser' && (
    <EditChoice store={store} onClose={() => setChoosing(false)} />
  );
  return { action: getAction(), dialog };
}

type ActionButtonProps = { readonly action: ProgramAction; readonly kind?: 'primary' | 'quiet' | 'plain' };

/** It stays one element while its action changes, so that it keeps the keyboard's focus from level to level. */
export function ActionButton({
  action: { label, icon, title, leadsOn, perform },
  kind = 'primary',
}: ActionButtonProps) {
  const primaryMark = kind === 'primary' ? '' : undefined;
  return (
    <Button
      kind={kind}
      data-primary={primaryMark}
      data-next={primaryMark}
      icon={icon}
      title={title}
      aria-disabled={perform === undefined}
      onClick={perform}
    >
      {label}
      {leadsOn && <ChevronRightIcon />}
    </Button>
  );
}
