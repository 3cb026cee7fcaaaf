import type { MouseEvent, ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { EMPTY_STORY } from '#engine/simulation/scenarios/authorsText.ts';
import { afterSeek } from '#runs/playback/session.ts';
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
  new: ['Write your story', 'once you’ve said what happened'],
} as const;

/** Returns false if a field is refused or unfinished, and then shows that field. */
function commitFields(): boolean {
  // Safari leaves the focus in a field when a link is pressed, and the field commits on blur.
  flushSync(() => document.querySelector<HTMLElement>('input:focus')?.blur());
  const field = document.querySelector<HTMLInputElement>('input[aria-invalid="true"], input:required:invalid');
  field?.closest('details')?.setAttribute('open', '');
  field?.focus();
  field?.reportValidity();
  return field === null;
}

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
    // An action that has just been typed may still be waiting for its moment.
    if (commitFields()) afterSeek(session, openEditor);
  }
  function openEditor(): void {
    const state = session.getState();
    const endMs = state.scenario.story?.endMs ?? EMPTY_STORY.endMs;
    const hasTypedEnd = isNewStory() && endMs !== EMPTY_STORY.endMs;
    editStory(state, { ...linkView, ...getMomentKeys(state), ...(hasTypedEnd && { viewMs: endMs }) });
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
