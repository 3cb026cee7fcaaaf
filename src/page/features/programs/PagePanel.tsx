import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { isFreePlay } from '#worlds/common/programs/program.ts';
import { BoltIcon, useIsPhone } from '../../ui/index.ts';
import { CodePanel } from './CodePanel.tsx';
import { Ending } from './Ending.tsx';
import { getLanguage } from './language.ts';
import { hasOpened } from './levelVisits.ts';
import { ActionButton, type ProgramAction, useNextAction } from './nextAction.tsx';
import type { PageStore } from './pageStore.ts';
import { RunCSharp } from './RunCSharp.tsx';
import { ActionAndSearch, useFailingTestAction, useSearchAction } from './search/searchActions.tsx';
import { startBreaking, useMilestone } from './useMilestone.tsx';
import { passesAllLevels } from './verdict.ts';

/** The ending waits until the last level has been opened. It makes way when the user opens a level, and is due again once the code has failed one. */
function useEnding(store: PageStore) {
  const [isDue, setDue] = useState(true);
  const isComplete = useStore(store, (state) => passesAllLevels(store.program, state));
  const hasOpenedLast = useStore(store, (state) => hasOpened(store.program, state, store.program.levels.at(-1)!));
  const hasPlan = useStore(store, ({ level }) => level.plan !== undefined);
  useEffect(
    () =>
      store.subscribe((state, before) => {
        if (Object.values(state.results).some((result) => result !== 'passed')) setDue(true);
        else if (state.level !== before.level) setDue(false);
      }),
    [store],
  );
  return [isComplete && hasOpenedLast && isDue && !hasPlan, setDue] as const;
}

/** The panel of a program's own page, which leads through all levels to the ending. */
export function PagePanel({ store }: { readonly store: PageStore }) {
  const { program } = store;
  const ranCode = useStore(store, (state) => state.ranCode);
  const isCSharpLink = useStore(store, getLanguage) === 'csharp' && ranCode === undefined;
  const [showsEnding, setShowsEnding] = useEnding(store);
  const { action, dialog } = useNextAction(store, program.levels);
  const milestone = useMilestone(store);
  const milestoneAction = showsEnding ? undefined : milestone?.action;
  const isPhone = useIsPhone();
  const isComplete = useStore(store, (state) => passesAllLevels(program, state));
  const isInLevel = useStore(store, ({ level }) => !isFreePlay(level));
  const search = useSearchAction(store, isComplete);
  const failingTest = useFailingTestAction(store);
  const task = milestoneAction ?? action ?? failingTest;

  function showEnding(): void {
    if (store.getState().level.plan !== undefined) store.selectLevel(program.levels.at(-1)!);
    setShowsEnding(true);
  }

  function getLastAction(): ProgramAction {
    if (!showsEnding) return { label: 'Your result', perform: showEnding };
    const perform = () => {
      setShowsEnding(false);
      const last = program.levels.at(-1)!;
      // A directed run ends with its scene, which leaves no time for the user's faults.
      startBreaking(store, last.direct ? program.freePlay : last);
    };
    return { label: 'Try to break it', icon: <BoltIcon />, perform };
  }

  const download = store.kind === 'browser' ? ranCode : undefined;
  return (
    <CodePanel store={store} ending={showsEnding ? <Ending store={store} download={download} /> : milestone?.banner}>
      {milestoneAction && action?.perform && (
        <ActionButton action={isPhone ? { ...action, label: 'Next' } : action} kind="plain" />
      )}
      {isCSharpLink ? (
        <RunCSharp store={store} />
      ) : (
        <ActionAndSearch
          action={task ?? getLastAction()}
          search={search}
          isSearchPrimary={task === undefined && (showsEnding || !isInLevel)}
        />
      )}
      {dialog}
    </CodePanel>
  );
}
