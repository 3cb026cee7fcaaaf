import { useState } from 'react';
import { useStore } from 'zustand';
import { keepGuard } from '#runs/grader/programs/csharpGuard.ts';
import type { LanguageId } from '#runs/grader/programs/servedFile.ts';
import { findCauseHint } from '#worlds/common/programs/causeHint.ts';
import { isFreePlay, listEarlierLevels } from '#worlds/common/programs/program.ts';
import { CopyButton } from '../../ui/CopyButton.tsx';
import { Button, Dialog, PopoverButton } from '../../ui/index.ts';
import { renderInlineCode } from '../../ui/inlineCode.tsx';
import { Editor } from '../exercises/lazyEditor.ts';
import type { BrowserStore } from './browserStore.ts';
import styles from './CodePanel.module.css';
import { getFileName, getLanguage } from './language.ts';
import { getHarm, type ProgramStore } from './programStore.ts';

type HintButtonProps = {
  readonly hint: string;
  readonly actions: { readonly [label: string]: () => void };
  readonly actionTitle?: string;
};

function HintButton({ hint, actions, actionTitle }: HintButtonProps) {
  return (
    <PopoverButton kind="plain" label="Hint">
      {(close) => (
        <div className={styles.hint}>
          <p>{renderInlineCode(hint)}</p>
          {Object.entries(actions).map(([label, perform]) => (
            <Button
              key={label}
              size="small"
              title={actionTitle}
              onClick={() => {
                perform();
                close();
              }}
            >
              {label}
            </Button>
          ))}
        </div>
      )}
    </PopoverButton>
  );
}

const useHint = (store: ProgramStore): string =>
  useStore(store, ({ run, level, stagedLevel }) => {
    const harm = stagedLevel === level ? getHarm(run) : undefined;
    return findCauseHint(store.program, level, harm) ?? level.hint;
  });

export function EditorHint({ store }: { readonly store: BrowserStore }) {
  const level = useStore(store, (state) => state.level);
  const hint = useHint(store);
  const previous = isFreePlay(level) ? undefined : listEarlierLevels(store.program, level).at(-1);
  const actions = {
    ...(previous && { 'Use the previous level’s solution': () => store.replaceCode(previous.solution) }),
    'Use this level’s solution': () => store.replaceCode(level.solution),
    'Start over': () => store.replaceCode(store.program.starter),
  };
  return <HintButton hint={hint} actions={actions} actionTitle="You can get your own code back from “Versions”." />;
}

/** The page never writes to the learner's file, so it offers code to copy. */
export function FileHint({ store }: { readonly store: ProgramStore }) {
  const { title, solution } = useStore(store, (state) => state.level);
  const hint = useHint(store);
  const language = useStore(store, getLanguage);
  const [shown, setShown] = useState<{ readonly title: string; readonly code: string }>();
  const show = (heading: string, code: string) =>
    setShown({ title: heading, code: keepGuard(code, store.getState().code) });
  const actions = {
    'Show a solution': () => show(`A solution for “${title}”`, solution),
    'Show the starter': () => show('The starter', store.program.starter),
  };
  return (
    <>
      <HintButton hint={hint} actions={actions} />
      {shown && (
        <CodeToPaste {...shown} language={language} fileName={getFileName(store)} onClose={() => setShown(undefined)} />
      )}
    </>
  );
}

type CodeToPasteProps = {
  readonly title: string;
  readonly code: string;
  readonly language: LanguageId;
  readonly fileName: string;
  readonly onClose: () => void;
};

export function CodeToPaste({ title, code, language, fileName, onClose }: CodeToPasteProps) {
  return (
    <Dialog title={title} size="wide" onClose={onClose}>
      <div className={styles.solution}>
        <p>To use it, paste it into {fileName}.</p>
        <CopyButton text={code}>Copy the code</CopyButton>
        <Editor label={title} language={language} value={code} />
      </div>
    </Dialog>
  );
}
