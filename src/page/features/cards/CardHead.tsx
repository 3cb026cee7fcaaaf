import type { ReactNode } from 'react';
import { closeCard } from '../../state/sidePanel/sidePanel.ts';
import { CloseIcon, IconButton } from '../../ui/index.ts';
import styles from './Cards.module.css';

type CardHeadProps = { readonly title: ReactNode; readonly note: string; readonly children?: ReactNode };

/** The card's title, with any buttons of its own. */
export function CardHead({ title, note, children }: CardHeadProps) {
  return (
    <header className={styles.head}>
      <h2>
        <span>{title}</span> <small>{note}</small>
      </h2>
      {children}
      <IconButton label="Close" icon={<CloseIcon />} onClick={closeCard} />
    </header>
  );
}
