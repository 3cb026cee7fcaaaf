import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../ui/index.ts';
import { renderInlineCode } from '../../ui/inlineCode.tsx';
import { capitalize } from '../../utils/text.ts';
import { getApiName, type Program } from '../../worlds/shared/programs/program.ts';
import { CSharpLink } from '../exercises/CSharpLink.tsx';
import styles from './CodePanel.module.css';
import { EarlierVersions, UnsavedWarning } from './EarlierVersions.tsx';
import { Ending } from './Ending.tsx';
import { FileHeading, GradingProgress } from './FileStatus.tsx';
import { EditorHint, FileHint } from './Hint.tsx';
import { Output } from './Output.tsx';
import { PrimaryButton } from './PrimaryButton.tsx';
import { GLOBALS, ProgramEditor } from './ProgramEditor.tsx';
import type { PageStore } from './pageStore.ts';
import { PatternNote, Task } from './Task.tsx';
import { useCanType } from './useCanType.ts';
import { findPattern, passesAllLevels } from './verdict.ts';

type Props = { readonly store: PageStore };

/** The ending makes way when the user opens a level, and is due again once the code has failed one. */
function useEnding(store: PageStore) {
  const [isDue, setDue] = useState(true);
  const isComplete = useStore(store, (state) => passesAllLevels(store.program, state));
  useEffect(
    () =>
      store.subscribe((state, before) => {
        if (Object.values(state.results).some((result) => result !== 'passed')) setDue(true);
        else if (state.level !== before.level && passesAllLevels(store.program, state)) setDue(false);
      }),
    [store],
  );
  return [isComplete && isDue, setDue] as const;
}

/** The level's task, the editor, the API and the page's primary button. */
export function CodePanel({ store }: Props) {
  const { program } = store;
  const state = useStore(store);
  const { level, run, mistake, ranCode, file } = state;
  const editor = store.kind === 'browser' ? store : undefined;
  const canType = useCanType() || file !== undefined;
  const canEdit = canType && ranCode !== undefined;
  const [showsAllCalls, setShowsAllCalls] = useState(false);
  const [showsEnding, setShowsEnding] = useEnding(store);
  const pattern = findPattern(program, state);
  const isDone = pattern !== undefined || showsEnding;
  const allCalls = file?.guide?.api ?? [...program.api, ...GLOBALS];
  const introduced = allCalls.filter((entry) => level.introduces.includes(getApiName(entry)));
  const levelCalls = isDone ? [] : introduced;
  return (
    <section className={styles.panel} aria-label="Task and code">
      {showsEnding ? <Ending program={program} download={editor && ranCode} /> : <Task store={store} />}
      {file && <FileHeading store={store} file={file} />}
      <ProgramEditor store={store} onChange={canEdit ? editor?.edit : undefined} />
      {editor && mistake && (
        <p role="alert" className={styles.mistake}>
          {renderInlineCode(mistake.line ? `Line ${mistake.line}: ${mistake.sentence}` : capitalize(mistake.sentence))}
          <CSharpLink mistake={mistake} />
        </p>
      )}
      {run && !showsEnding && <Output calls={run.calls} />}
      {canEdit && <Api entries={showsAllCalls ? allCalls : levelCalls} isRequested={showsAllCalls} />}
      {canType && pattern && <PatternNote pattern={pattern} />}
      {editor && <UnsavedWarning store={editor} />}
      <div className={styles.actions}>
        {file && <GradingProgress store={store} file={file} />}
        {ranCode !== undefined && (editor ? <EditorHint store={editor} /> : <FileHint store={store} />)}
        {canEdit && (
          <Button kind="plain" pressed={showsAllCalls} onClick={() => setShowsAllCalls(!showsAllCalls)}>
            All calls
          </Button>
        )}
        {editor && <EarlierVersions store={editor} />}
        <PrimaryButton store={store} showsEnding={showsEnding} onShowEnding={setShowsEnding} />
      </div>
    </section>
  );
}

function Api({ entries, isRequested }: { readonly entries: Program['api']; readonly isRequested: boolean }) {
  const list = useRef<HTMLDListElement>(null);
  // In a narrow window, it opens below the fold.
  useEffect(() => {
    if (isRequested) list.current?.scrollIntoView?.({ block: 'nearest' });
  }, [isRequested]);
  if (entries.length === 0) return null;
  return (
    <dl ref={list} className={styles.api} tabIndex={0}>
      {entries.map(({ signature, sentence }) => (
        <div key={signature}>
          <dt>{signature}</dt>
          <dd>{renderInlineCode(sentence)}</dd>
        </div>
      ))}
    </dl>
  );
}
