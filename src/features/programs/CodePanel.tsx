import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { Button, useIsPhone } from '../../ui/index.ts';
import { renderInlineCode } from '../../ui/inlineCode.tsx';
import { capitalize } from '../../utils/text.ts';
import { getApiName, type Program } from '../../worlds/shared/programs/program.ts';
import { CSharpLink } from '../exercises/CSharpLink.tsx';
import styles from './CodePanel.module.css';
import { EarlierVersions, UnsavedWarning } from './EarlierVersions.tsx';
import { FileHeading, GradingProgress } from './FileStatus.tsx';
import { EditorHint, FileHint } from './Hint.tsx';
import { Output } from './Output.tsx';
import { GLOBALS, ProgramEditor } from './ProgramEditor.tsx';
import type { RunStore } from './pageStore.ts';
import { RoomBar } from './RoomBar.tsx';
import { PatternNote } from './Task.tsx';
import { useCanType } from './useCanType.ts';
import { findPattern } from './verdict.ts';

type Props = {
  readonly store: RunStore;
  /** The task, or what takes its place. */
  readonly header: ReactNode;
  readonly showsEnding?: boolean;
  /** The level's new calls, its hint and its pattern. */
  readonly hasLevelHelp?: boolean;
  readonly back?: ReactNode;
  /** The primary button, and those beside it. */
  readonly children: ReactNode;
};

/** The task, the editor, the API and the buttons. */
export function CodePanel({ store, header, showsEnding = false, hasLevelHelp = true, back, children }: Props) {
  const { program } = store;
  const state = useStore(store);
  const { level, run, mistake, ranCode, file } = state;
  const editor = store.kind === 'browser' ? store : undefined;
  const canType = useCanType() || file !== undefined;
  const isCodeAtPicture = useIsPhone() && store.kind === 'starter';
  const isOwnCode = ranCode !== undefined && (store.kind === 'browser' || store.kind === 'served');
  const canEdit = canType && isOwnCode;
  const [showsAllCalls, setShowsAllCalls] = useState(false);

  const pattern = hasLevelHelp ? findPattern(program, state) : undefined;
  const isDone = pattern !== undefined || showsEnding;
  const allCalls = file?.guide?.api ?? [...program.api, ...GLOBALS];
  const introduced = allCalls.filter((entry) => level.introduces.includes(getApiName(entry)));
  const levelCalls = isDone || !hasLevelHelp ? [] : introduced;
  return (
    <section className={styles.panel} aria-label="Task and code">
      {header}
      {file && <FileHeading store={store} file={file} />}
      {!isCodeAtPicture && <ProgramEditor store={store} onChange={canEdit ? editor?.edit : undefined} />}
      {!file && mistake && (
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
        <RoomBar store={store} />
        {back}
        {file && <GradingProgress store={store} file={file} />}
        {isOwnCode && hasLevelHelp && (editor ? <EditorHint store={editor} /> : <FileHint store={store} />)}
        {canEdit && (
          <Button kind="plain" pressed={showsAllCalls} onClick={() => setShowsAllCalls(!showsAllCalls)}>
            All calls
          </Button>
        )}
        {editor && <EarlierVersions store={editor} />}
        <div className={styles.next}>{children}</div>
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
