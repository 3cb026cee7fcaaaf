import type { CSSProperties } from 'react';
import { useStore } from 'zustand';
import type { Program } from '#worlds/common/programs/program.ts';
import { Dialog, PlayIcon } from '../../ui/index.ts';
import { usePlan } from '../lessons/planContext.ts';
import type { BrowserStore } from './browserStore.ts';
import styles from './EditChoice.module.css';
import { type Edit, findEdit, getDiff, getExcerpt, listEdits } from './edits.ts';
import { PHONE_NOTE } from './languageNotes.tsx';
import { Brief, PatternNote } from './Task.tsx';
import { findPattern } from './verdict.ts';

const SIGNS = { added: '+', removed: '−', context: '', gap: '' };

/** The number of diff lines that fit below a phone's picture. */
const LINES_AT_PICTURE = 7;

type DiffProps = { readonly program: Program; readonly edit: Edit; readonly visibleLines?: number };

/** The new lines that set an edit apart from the level's others are bold. If not all are visible, it begins just before them. */
function Diff({ program, edit, visibleLines = Infinity }: DiffProps) {
  const edits = listEdits(program, edit.level);
  const isDistinct = (text: string) => edits.some(({ code }) => !code.includes(text.trim()));
  // A level's rules already say what the lines that all edits share do.
  const lines = edit.level.rules ? getExcerpt(edit, edits) : getDiff(edit.before, edit.code);
  const firstDistinct = lines.findIndex(({ kind, text }) => kind === 'added' && isDistinct(text));
  const start = Math.max(0, Math.min(firstDistinct - 1, lines.length - visibleLines));
  return (
    <code className={styles.diff} translate="no">
      {lines.slice(start).map(({ kind, text, line }, index) => (
        <span key={index} data-kind={kind} data-distinct={kind === 'added' && isDistinct(text)}>
          <small>{line}</small>
          <b>{SIGNS[kind]}</b>
          <span style={{ '--indent': text.length - text.trimStart().length } as CSSProperties}>{text.trim()}</span>
        </span>
      ))}
    </code>
  );
}

/** A phone's way to change the code. The chosen edit runs like typed code. */
export function EditChoice({ store, onClose }: { readonly store: BrowserStore; readonly onClose: () => void }) {
  const { level: shownLevel, ranCode } = useStore(store);
  const level = findEdit(store.program, shownLevel, ranCode)?.level ?? shownLevel;
  const { language } = usePlan();
  function choose({ code }: Edit): void {
    if (level !== shownLevel) store.selectLevel(level);
    store.replaceCode(code);
    onClose();
  }
  return (
    <Dialog title={`Which edit passes “${level.title}”?`} onClose={onClose}>
      <div className={styles.choices}>
        <Brief program={store.program} level={level} />
        {language === 'csharp' && <p role="note">{PHONE_NOTE}</p>}
        {level.rules && <p>You only see the places where the three edits differ.</p>}
        {listEdits(store.program, level).map((edit, index) => (
          <button key={edit.code} type="button" onClick={() => choose(edit)}>
            <span className={styles.label}>
              <PlayIcon size={14} /> Run edit {index + 1} {edit.code === ranCode && <small>Your last choice</small>}
            </span>
            <Diff edit={edit} program={store.program} />
          </button>
        ))}
      </div>
    </Dialog>
  );
}

/** On a phone the code is below the fold, so what has changed, and what that is called, stand with the picture. */
export function ChosenEdit({ store }: { readonly store: BrowserStore }) {
  const state = useStore(store);
  const edit = findEdit(store.program, state.level, state.run?.scenario.code);
  const pattern = findPattern(store.program, state);
  return (
    <div className={styles.chosen}>
      {edit && (
        <figure aria-label="Changed lines">
          <Diff edit={edit} program={store.program} visibleLines={LINES_AT_PICTURE} />
        </figure>
      )}
      {pattern && <PatternNote pattern={pattern} level={state.level} />}
    </div>
  );
}
