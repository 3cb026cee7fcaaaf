import type { ReactNode } from 'react';
import { browserStorage } from './browserStorage.ts';
import styles from './Live.module.css';
import { PresenterProvider } from './PresenterProvider.tsx';
import { createPresenterClient } from './presenterClient.ts';
import { resetPosition, restorePosition } from './presenterPosition.ts';
import { isPresentedElsewhere } from './presenterTabs.ts';
import { EarlierWorkshops } from './recordComponents.tsx';
import { readRecord } from './workshopRecord.ts';

/** How the tab got the secret: from the URL that the server gave out, by a reload, or from another tab's storage. */
export type SecretSource = 'url' | 'tab' | 'browser';

/** After a break this long, the join dialog opens again: the people, or the workshop, may be new. */
const LONG_BREAK_MS = 2 * 60 * 60_000;

/** Connects to the session as its presenter, and returns the tree to render. */
export async function joinAsPresenter(
  name: string,
  secret: string,
  source: SecretSource,
  page: ReactNode,
): Promise<ReactNode> {
  const isReplaced = source === 'browser' && (await isPresentedElsewhere(name));
  if (source === 'url') resetPosition();
  const hasPosition = source !== 'tab' && restorePosition(name);
  const updatedAtMs = readRecord(name, browserStorage)?.updatedAtMs ?? Date.now();
  const isNewSession = source !== 'tab' && (!hasPosition || Date.now() - updatedAtMs > LONG_BREAK_MS);
  const client = createPresenterClient(name, secret, { isNewSession, isReplaced });
  return <PresenterProvider client={client}>{page}</PresenterProvider>;
}

/** Shown in the presenter's window of an earlier session, after a new one has started in another window. */
export const StalePresenterScreen = ({ name }: { readonly name: string }) => (
  <main className={styles.welcome}>
    <h1>A new workshop has begun.</h1>
    <p>It is open in another window. You can close this one.</p>
    <EarlierWorkshops current={name} isOpen />
  </main>
);
