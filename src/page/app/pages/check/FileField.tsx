import { useId, useRef } from 'react';
import type { Subject } from '#tools/config-check/reader/types.ts';
import { Button } from '../../../ui/index.ts';
import styles from './CheckPage.module.css';
import { changePastedText, clearForm, dropPastedEdits, useFormStore } from './formStore.ts';
import { openFiles } from './openFiles.ts';
import { UndoRemoval } from './UndoRemoval.tsx';

/** Takes pasted text or chosen files. The whole page takes dropped ones. */
export function FileField({ subjects }: { readonly subjects: readonly Subject[] }) {
  const id = useId();
  const input = useRef<HTMLInputElement>(null);
  const isAdding = useRef(false);
  const { pastedText, files, fileError } = useFormStore();
  function choose(adds: boolean): void {
    isAdding.current = adds;
    input.current?.click();
  }
  return (
    <div className={styles.field}>
      <label htmlFor={id}>Paste your configuration (optional)</label>
      {/* Some browsers send text to a server to check its spelling, and save it to restore a session. */}
      <textarea
        id={id}
        className={styles.input}
        rows={files.length > 0 && pastedText === '' ? 1 : 4}
        wrap="off"
        value={pastedText}
        autoComplete="off"
        spellCheck={false}
        aria-describedby={`${id}-hint`}
        onPaste={({ clipboardData, currentTarget: { value, selectionStart, selectionEnd } }) => {
          const remaining = value.slice(0, selectionStart) + value.slice(selectionEnd);
          // Pasting a picture, or the same text again, replaces nothing.
          const isNew = !['', value].includes(clipboardData?.getData('text'));
          if (isNew && remaining.trim() === '') dropPastedEdits();
        }}
        onChange={(event) => changePastedText(event.target.value, subjects)}
      />
      <p id={`${id}-hint`} className={styles.hint}>
        Or drop up to ten files. They stay in your browser, and are not saved.
      </p>
      {files.length > 0 && (
        <p>
          Files: <code translate="no">{files.map(({ name }) => name).join(', ')}</code>
        </p>
      )}
      {fileError && (
        <p role="alert" className={styles.error}>
          {fileError}
        </p>
      )}
      <div className={styles.actions}>
        <Button onClick={() => choose(false)}>Choose files …</Button>
        {files.length > 0 && <Button onClick={() => choose(true)}>Add …</Button>}
        {(pastedText !== '' || files.length > 0) && <Button onClick={clearForm}>Clear</Button>}
      </div>
      <UndoRemoval of="sources" />
      <input
        ref={input}
        type="file"
        multiple
        hidden
        onChange={({ target }) => {
          void openFiles([...(target.files ?? [])], isAdding.current ? files : []);
          target.value = '';
        }}
      />
    </div>
  );
}
