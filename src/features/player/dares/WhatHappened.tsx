import type { ReactNode } from 'react';
import { ChevronRightIcon, useIsPhone } from '../../../ui/index.ts';
import { useStoryHref } from '../../session/useStoryHref.ts';
import { useNavigationContext } from '../navigationContext.ts';
import styles from './Dares.module.css';
import { useReceivedRun } from './receivedRun.ts';

/** The link to the run's story: a strip above a phone's picture, and otherwise a card above the controls. */
export function WhatHappened({ children }: { readonly children?: ReactNode }) {
  const isPhone = useIsPhone();
  const href = useStoryHref(useNavigationContext().linkView);
  return (
    <div className={isPhone ? styles.strip : styles.card}>
      <a className={isPhone ? styles.line : styles.story} href={href}>
        <span>
          <b>What happened?</b> See this run’s story
        </span>
        <ChevronRightIcon size={isPhone ? 14 : 20} />
      </a>
      {children}
    </div>
  );
}

/** For a playground without dares. It stays after the receiver has acted, so that the controls don't move. */
export function ReceivedRunBanner({ className }: { readonly className?: string | undefined }) {
  return (
    useReceivedRun().isReceived && (
      <div className={className}>
        <WhatHappened />
      </div>
    )
  );
}
