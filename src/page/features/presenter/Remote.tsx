import type { ReactNode } from 'react';
import { Button, ChevronLeftIcon } from '../../ui/index.ts';
import styles from './NotesPage.module.css';
import type { PanelButtons } from './notesProtocol.ts';

type RemoteProps = {
  readonly buttons: PanelButtons | undefined;
  readonly onPress: (button: keyof PanelButtons) => void;
  /** Further buttons, before the primary one. */
  readonly children?: ReactNode;
};

/** The buttons of the projector's panel, at the foot of the notes. */
export function Remote({ buttons: { primary, run, back } = {}, onPress, children }: RemoteProps) {
  return (
    <nav className={styles.remote} aria-label="Remote">
      <Button size="large" className={styles.runControl} disabled={run === undefined} onClick={() => onPress('run')}>
        {run ?? 'Skip to the result'}
      </Button>
      <Button
        size="large"
        icon={<ChevronLeftIcon />}
        aria-label={back ?? 'Previous step'}
        disabled={back === undefined}
        onClick={() => onPress('back')}
      />
      {children}
      <Button size="large" kind="primary" disabled={primary === undefined} onClick={() => onPress('primary')}>
        {primary ?? 'Next'}
      </Button>
    </nav>
  );
}
