import type { MouseEvent } from 'react';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import { useSession, useSessionStore } from '../../features/session/useSession.ts';
import { getCurrentTitle } from '../../state/catalogues.ts';
import { createLink } from '../../state/links.ts';
import { getCardKeys } from '../../state/sidePanel/cardKeys.ts';
import { getViewKeys } from '../../state/viewLink.ts';
import styles from './EmbedLayout.module.css';

/** Link from an embed to the full playground, with the current run, playback time and user actions. */
export function OpenInPlaygroundLink() {
  const session = useSessionStore();
  const title = useSession(({ scenario }) => getCurrentTitle(scenario));
  const updateHref = (event: MouseEvent<HTMLAnchorElement>) => {
    const state = session.getState();
    const { scenario, viewMicros } = state;
    const viewMs = microsToMs(viewMicros);
    const href = createLink(scenario, {
      ...getViewKeys(state),
      ...getCardKeys(state),
      ...(viewMs !== (scenario.opensAtMs ?? 0) && { viewMs }),
    });
    if (href !== undefined) event.currentTarget.href = href;
  };
  return (
    <a
      className={styles.open}
      href={location.hash.replace(/\bui=stage&?/, '')}
      target="_blank"
      rel="noopener"
      title={`Open “${title}” in Lockstep`}
      onClick={updateHref}
      onAuxClick={updateHref}
    >
      <svg viewBox="0 0 20 20" width="20" height="20" aria-hidden="true">
        <path d="M8 4H4v12h12v-4M11 3.5h5.5V9M16 4l-7 7" fill="none" stroke="currentColor" strokeWidth="1.6" />
      </svg>
      Open
    </a>
  );
}
