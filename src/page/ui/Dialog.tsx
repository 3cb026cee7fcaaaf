import { type ReactNode, useId, useLayoutEffect, useRef, useState } from 'react';
import { cx } from './cx.ts';
import styles from './Dialog.module.css';
import { IconButton } from './IconButton.tsx';
import { CloseIcon } from './icons.tsx';

export type DialogProps = {
  readonly title: string;
  readonly onClose: () => void;
  readonly children: ReactNode;
  /** Buttons at the bottom. */
  readonly actions?: ReactNode;
  /** A square picture. In a wide window, it takes the whole height, and everything else stands beside it. */
  readonly figure?: ReactNode;
  readonly size?: 'small' | 'normal' | 'wide' | 'full' | 'screen';
};

/**
 * A native modal `<dialog>`, open while mounted. Closes on Esc, the close button or a backdrop click, and restores the
 * focus.
 */
export function Dialog({ title, onClose, children, actions, figure, size = 'normal' }: DialogProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  const headingId = useId();
  const [opener] = useState(() => document.activeElement);
  useLayoutEffect(() => {
    const element = dialog.current;
    if (element && !element.open) {
      if (typeof element.showModal === 'function') element.showModal();
      else element.setAttribute('open', '');
    }
    return () => {
      if (typeof element?.close === 'function') element.close();
      else element?.removeAttribute('open');
    };
  }, []);
  useLayoutEffect(
    () => () => {
      if (opener instanceof HTMLElement || opener instanceof SVGElement) opener.focus();
    },
    [opener],
  );
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the keyboard's equivalent of a backdrop click is Esc, which fires `cancel`
    <dialog
      ref={dialog}
      className={cx(styles.dialog, styles[size], Boolean(figure) && styles.withFigure)}
      aria-labelledby={headingId}
      onCancel={(event) => {
        event.preventDefault();
        onClose();
      }}
      onClick={(event) => {
        if (event.target === dialog.current) onClose();
      }}
    >
      <div className={styles.content}>
        <header className={styles.head}>
          <h2 id={headingId} className={styles.title}>
            {title}
          </h2>
          <IconButton label="Close" icon={<CloseIcon />} onClick={onClose} />
        </header>
        {figure && <div className={styles.figure}>{figure}</div>}
        <div className={styles.body}>{children}</div>
        {actions && <footer className={styles.actions}>{actions}</footer>}
      </div>
    </dialog>
  );
}
