import type { ReactNode } from 'react';
import { applyTheme, readThemeChoice, resolveTheme, storeThemeChoice } from '../../ui/index.ts';
import { RemoteNotesContext } from '../presenter/notesContext.ts';
import { followNotes } from './followNotes.ts';
import styles from './Live.module.css';
import { ParticipantProvider } from './ParticipantProvider.tsx';
import { createParticipantClient } from './participantClient.ts';

/** In a gathering's place: the server watches a folder of logs (`cli/live/watchServer.ts`), and may show the names in them. */
const FOLDER = /^folder(-with-names)?$/;

const SECRET = 'lockstep.lead';
const NOTES_KEY = 'lockstep.notes';
const KEY = 'lockstep.phone';

/**
 * Joins this page to the workshop of the live server that served it, and answers with all that is to be drawn: as the wall where its
 * address brought the trainer's secret, as the trainer's own phone where it brought the key to the notes, as a phone everywhere else.
 * `hash` is what stood in the address.
 */
export async function join(name: string, hash: string, page: ReactNode): Promise<ReactNode> {
  const folder = FOLDER.exec(name);
  if (folder !== null) {
    const { WatchedFolder } = await import('../log-import/WatchedFolder.tsx');
    return (
      <>
        {page}
        <WatchedFolder keepNames={folder[1] !== undefined} />
      </>
    );
  }
  const isNew = bring(SECRET, /^#lead=([\w-]+)$/, name, hash);
  const secret = broughtTo(SECRET, name);
  // The notes in a second window follow the wall's window, which tells them all.
  if (secret !== undefined && hash.startsWith('#/notes')) return page;
  if (secret !== undefined) {
    if (isNew && readThemeChoice() === 'system') storeThemeChoice('projector');
    // These need all worlds. A phone is in without them.
    const [{ createPresenterClient }, { PresenterProvider }] = await Promise.all([
      import('./presenterClient.ts'),
      import('./PresenterProvider.tsx'),
    ]);
    return <PresenterProvider client={createPresenterClient(name, secret, isNew)}>{page}</PresenterProvider>;
  }
  if (sessionStorage.getItem(SECRET) !== null) {
    // A second reload makes it a phone.
    sessionStorage.removeItem(SECRET);
    const prefersDark = matchMedia('(prefers-color-scheme: dark)').matches;
    applyTheme(resolveTheme({ stored: readThemeChoice(), prefersDark }));
    return <LeftWall />;
  }
  if (bring(NOTES_KEY, /^#notes=([\w-]+)$/, name, hash)) location.replace('#/notes');
  const notesKey = broughtTo(NOTES_KEY, name);
  if (notesKey !== undefined)
    return <RemoteNotesContext value={followNotes(name, notesKey)}>{page}</RemoteNotesContext>;
  return <ParticipantProvider client={createParticipantClient(name, ownKey())}>{page}</ParticipantProvider>;
}

/** The wall of an earlier workshop: the command was started again, and has opened another one. */
const LeftWall = () => (
  <main className={styles.welcome}>
    <h1>The wall is in another window.</h1>
    <p>You can close this one.</p>
  </main>
);

/** Keeps what the address has brought, so that the page is the same after a reload. */
function bring(where: string, form: RegExp, name: string, hash: string): boolean {
  const brought = form.exec(hash)?.[1];
  if (brought !== undefined) sessionStorage.setItem(where, `${name} ${brought}`);
  return brought !== undefined;
}

/** What was brought to this workshop. That of an earlier one opens nothing. */
function broughtTo(where: string, name: string): string | undefined {
  const [of, key] = sessionStorage.getItem(where)?.split(' ') ?? [];
  return of === name ? key : undefined;
}

/** What this page alone knows, so that nobody else speaks for it. There is no `randomUUID` without encryption. */
function ownKey(): string {
  const known = sessionStorage.getItem(KEY);
  if (known !== null) return known;
  const key = [...crypto.getRandomValues(new Uint8Array(16))]
    .map((byte) => byte.toString(16).padStart(2, '0'))
    .join('');
  sessionStorage.setItem(KEY, key);
  return key;
}
