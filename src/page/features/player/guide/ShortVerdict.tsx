import type { ReactNode } from 'react';
import { useIsPhone } from '../../../ui/index.ts';
import { PanelDetails } from './PanelDetails.tsx';
import styles from './ShortVerdict.module.css';

type ShortVerdictProps = {
  readonly children: ReactNode;
  /** The whole verdict, which a phone shows under *More*. */
  readonly full: ReactNode;
};

/** The essentials of a verdict, for a phone or a projector. */
export function ShortVerdict({ children, full }: ShortVerdictProps) {
  const isPhone = useIsPhone();
  return (
    <div className={styles.verdict} data-short-verdict="">
      {children}
      {isPhone && <PanelDetails>{full}</PanelDetails>}
    </div>
  );
}
