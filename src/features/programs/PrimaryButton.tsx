import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import { BoltIcon, Button, PlayIcon } from '../../ui/index.ts';
import { setTool } from '../panels/toolStore.ts';
import { EditChoice } from './EditChoice.tsx';
import { getLanguage } from './language.ts';
import type { PageStore } from './pageStore.ts';
import { RunCSharp } from './RunCSharp.tsx';
import { useCanType } from './useCanType.ts';

type Props = {
  readonly store: PageStore;
  readonly showsEnding: boolean;
  readonly onShowEnding: (isShown: boolean) => void;
};

/** Without `perform`, the user has to wait. */
type Step = {
  readonly label: string;
  readonly icon?: ReactNode;
  readonly title?: string;
  readonly perform?: () => void;
};

const GRADING: Step = { label: 'Grading …' };

/** Plays the last level from its start, with the Kill tool on one of the program's processes. */
function startBreaking({ program, selectLevel }: PageStore): void {
  selectLevel(program.levels.at(-1)!);
  setTool('kill');
  document.querySelector<SVGElement>(`[data-address^="${program.processKind}"]`)?.focus();
}

/** The next thing to do. It stays one element, so that it keeps the keyboard's focus from level to level. */
export function PrimaryButton({ store, showsEnding, onShowEnding }: Props) {
  const { levels } = store.program;
  const { level, code, ranCode, results, mistake, file, isDisconnected } = useStore(store);
  const language = useStore(store, getLanguage);
  const canType = useCanType();
  const [isChoosing, setChoosing] = useState(false);

  function getStepAfterPassing(): Step {
    const next = levels.find(({ id }) => results[id] !== 'passed');
    if (next !== undefined) {
      if (results[next.id] === undefined) return { label: `Grading ${next.title} …` };
      const isEarlier = levels.indexOf(next) < levels.indexOf(level);
      return { label: `${isEarlier ? 'Back to' : 'Next:'} ${next.title}`, perform: () => store.selectLevel(next) };
    }
    if (!showsEnding) return { label: 'Your result', perform: () => onShowEnding(true) };
    const perform = () => {
      onShowEnding(false);
      startBreaking(store);
    };
    return { label: 'Try to break it', icon: <BoltIcon />, perform };
  }

  function getStepForFile(): Step {
    if (isDisconnected) return { label: 'Not connected' };
    if (file?.status === 'compiling') return { label: 'Compiling …' };
    if (mistake !== undefined || typeof results[level.id] === 'number') return { label: 'Waiting for a save' };
    return results[level.id] === 'passed' ? getStepAfterPassing() : GRADING;
  }

  function getStep(): Step {
    if (store.kind === 'served') return getStepForFile();
    if (ranCode === undefined) return { label: 'Run this code', perform: store.run };
    const isCurrent = code === ranCode && mistake === undefined;
    if (isCurrent && results[level.id] === 'passed') return getStepAfterPassing();
    if (canType) return { label: 'Run', icon: <PlayIcon />, title: 'Run (Ctrl+Enter)', perform: store.run };
    if (isCurrent && results[level.id] === undefined) return GRADING;
    return { label: 'Choose an edit', perform: () => setChoosing(true) };
  }

  if (ranCode === undefined && language === 'csharp') return <RunCSharp store={store} />;
  const { label, icon, title, perform } = getStep();
  return (
    <>
      <Button
        kind="primary"
        data-primary=""
        icon={icon}
        title={title}
        aria-disabled={perform === undefined}
        onClick={perform}
      >
        {label}
      </Button>
      {isChoosing && store.kind === 'browser' && <EditChoice store={store} onClose={() => setChoosing(false)} />}
    </>
  );
}
