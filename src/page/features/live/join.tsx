import type { ReactNode } from 'react';
import { to } from '../../state/route.ts';
import { applyTheme, readThemeChoice, resolveTheme, storeThemeChoice } from '../../ui/index.ts';
import { RemoteNotesContext } from '../presenter/notesContext.ts';
import { browserStorage, readTabText, writeTabText } from './browserStorage.ts';
import { isSecretRefused } from './connection.ts';
import { ParticipantProvider } from './ParticipantProvider.tsx';
import { createParticipantClient } from './participantClient.ts';
import { createRemoteNotes } from './remoteNotes.ts';
import {
  getParticipantKey,
  getSecretKey,
  hasOwnUrl,
  NOTES_TAB_KEY,
  readBrowserKey,
  readTabKey,
  SECRET_TAB_KEY,
  saveTabKey,
} from './savedKeys.ts';
import { isStandaloneTab } from './standaloneTab.ts';

/**
 * A session name of this form means that the server watches a log folder instead (`cli/live/watchServer.ts`). The
 * suffix keeps the names in the logs.
 */
const WATCHED_FOLDER_PATTERN = /^folder(-with-names)?$/;

/** With this name, the server runs a learner's file, and the program's page talks to it. */
const SERVED_PROGRAM_PATTERN = /^build-(\w+)$/;

/**
 * Joins the live session of the server that served this page, and returns the tree to render. The initial URL fragment
 * `hash` decides the role: presenter if it or this browser has the secret, the presenter's phone if it has the notes key, otherwise
 * participant.
 */
export async function joinLiveSession(name: string, hash: string, page: ReactNode): Promise<ReactNode> {
  const programId = SERVED_PROGRAM_PATTERN.exec(name)?.[1];
  if (programId !== undefined) {
    if (hash === '') location.replace(to.build(programId));
    return page;
  }
  const folder = WATCHED_FOLDER_PATTERN.exec(name);
  if (folder !== null) {
    const { WatchedFolder } = await import('../log-import/WatchedFolder.tsx');
    return (
      <>
        {page}
        <WatchedFolder keepNames={folder[1] !== undefined} />
      </>
    );
  }
  if (isStandaloneTab(name, hash)) return page;
  const newSecret = /^#lead=([\w-]+)$/.exec(hash)?.[1];
  if (newSecret !== undefined) saveTabKey(SECRET_TAB_KEY, name, newSecret);
  const tabSecret = newSecret ?? readTabKey(SECRET_TAB_KEY, name);
  const isStale =
    !hasOwnUrl(name) &&
    (newSecret === undefined
      ? tabSecret === undefined && readTabText(SECRET_TAB_KEY) !== undefined
      : await isSecretRefused(name, newSecret));
  if (isStale) {
    // The tab's or the URL's secret is from an earlier session. After another reload, this tab joins the new one.
    writeTabText(SECRET_TAB_KEY, undefined);
    const prefersDark = matchMedia('(prefers-color-scheme: dark)').matches;
    applyTheme(resolveTheme({ stored: readThemeChoice(), prefersDark }));
    const { StalePresenterScreen } = await loadPresenter();
    return <StalePresenterScreen name={name} />;
  }
  const newNotesKey = /^#notes=([\w-]+)$/.exec(hash)?.[1];
  if (newNotesKey !== undefined) {
    saveTabKey(NOTES_TAB_KEY, name, newNotesKey);
    location.replace('#/notes');
  }
  const notesKey = newNotesKey ?? readTabKey(NOTES_TAB_KEY, name);
  const secret = tabSecret ?? (notesKey === undefined ? readBrowserKey(getSecretKey(name)) : undefined);
  if (secret !== undefined) {
    browserStorage.write(getSecretKey(name), secret);
    if (newSecret !== undefined && readThemeChoice() === 'system') storeThemeChoice('projector');
    const { joinAsPresenter } = await loadPresenter();
    return joinAsPresenter(name, secret, newSecret ? 'url' : tabSecret ? 'tab' : 'browser', page);
  }
  if (notesKey !== undefined)
    return <RemoteNotesContext value={createRemoteNotes(name, notesKey)}>{page}</RemoteNotesContext>;
  return <ParticipantProvider client={createParticipantClient(name, getParticipantKey())}>{page}</ParticipantProvider>;
}

/** Imported lazily: it depends on every world, which participants don't need in order to join. */
const loadPresenter = () => import('./joinAsPresenter.tsx');
