import type { MouseEvent, ReactNode } from 'react';
import { isNewStory } from '../../../state/navigation.ts';
import { getMomentKeys } from '../../../state/viewLink.ts';
import { ChevronRightIcon, useIsPhone } from '../../../ui/index.ts';
import { useSession, useSessionStore } from '../../session/useSession.ts';
import { useStoryHref } from '../../session/useStoryHref.ts';
import { editStory, readOwnStoryKey } from '../../story/editStory.ts';
import { useNavigationContext } from '../navigationContext.ts';
import styles from './Dares.module.css';
import { useReceivedRun } from './receivedRun.ts';

const LABELS = {
  received: ['What happened?', 'See this run’s story'],
  own: ['Back to your story', 'Edit it with this run'],
  new: ['Write your story', 'once you’ve broken the system'],
} as const;

/** The link to the run's story, or to its editor for its author: a strip above a phone's picture, and otherwise a card above the controls. */
export function WhatHappened({ children }: { readonly children?: ReactNode }) {
  const isPhone = useIsPhone();
  const session = useSessionStore();
  const { linkView } = useNavigationContext();
  const href = useStoryHref(linkView);
  const hasStory = useSession(({ scenario }) => scenario.story !== undefined);
  const isOwn = isNewStory() || (hasStory && readOwnStoryKey() !== undefined);
  const [title, advice] = LABELS[!isOwn ? 'received' : isNewStory() ? 'new' : 'own'];
  function edit(event: MouseEvent): void {
    event.preventDefault();
    editStory(session.getState(), { ...linkView, ...getMomentKeys(session.getState()) });
  }
  return (
    <div className={isPhone ? styles.strip : styles.card}>
      <a className={isPhone ? styles.line : styles.story} href={href} onClick={isOwn ? edit : undefined}>
        <span>
          <b>{title}</b> {advice}
        </span>
        <ChevronRightIcon size={isPhone ? 14 : 20} />
      </a>
      {children}
    </div>
  );
}

/** For a playground without dares. It stays after the receiver has acted, so that the controls don't move. */
export function ReceivedRunBanner({ className }: { readonly className?: string | undefined }) {
  const { isReceived } = useReceivedRun();
  const hasStory = useSession(({ scenario }) => scenario.story !== undefined);
  return (
    (isReceived || hasStory || isNewStory()) && (
      <div className={className}>
        <WhatHappened />
      </div>
    )
  );
}
