import { useEffect, useRef, useState } from 'react';
import { Button } from './Button.tsx';
import styles from './useUndo.module.css';

type NoticeProps = { readonly removal: { readonly message: string } | undefined; readonly onUndo: () => void };

/** Says what was removed, and offers to undo that. It is always mounted, so that screen readers announce it. */
export function UndoNotice({ removal, onUndo }: NoticeProps) {
  const button = useRef<HTMLButtonElement>(null);
  const shownAtFirst = useRef(removal);
  // The button that removed the item has gone with it. A text field keeps the focus, or a paste would miss it.
  useEffect(() => {
    if (removal !== shownAtFirst.current && !document.activeElement?.matches(':read-write')) button.current?.focus();
  }, [removal]);
  return (
    <div role="status" className={styles.notice}>
      {removal && (
        <>
          <span>{removal.message}</span>
          <Button ref={button} size="small" onClick={onUndo}>
            Undo
          </Button>
        </>
      )}
    </div>
  );
}

type Removal = { readonly message: string; readonly undo: () => void };

/** For a list whose items can be removed. `notice` undoes one removal at a time, from the last. */
export function useUndo() {
  const [removals, setRemovals] = useState<readonly Removal[]>([]);
  function undoLast(): void {
    setRemovals(removals.slice(0, -1));
    removals.at(-1)!.undo();
  }
  return {
    offerUndo: (message: string, undo: () => void) => setRemovals([...removals, { message, undo }]),
    notice: <UndoNotice removal={removals.at(-1)} onUndo={undoLast} />,
  };
}
