import { useEffect } from 'react';
import PlayerPage from '../features/player/PlayerPage.tsx';
import styles from './EmbedApp.module.css';
import { EmbedLayout } from './embed/EmbedLayout.tsx';
import { useRoute } from './useRoute.ts';
import { useTheme } from './useTheme.ts';

/**
 * Root component of an iframe embed (`ui=stage`): the stage without the site frame. It preloads nothing, stores nothing
 * on the device, and registers none of the site's shortcuts.
 */
export default function EmbedApp() {
  const { query } = useRoute();
  useTheme(query.get('theme'));
  useEffect(() => {
    // Open all links outside the iframe.
    document.head.append(Object.assign(document.createElement('base'), { target: '_blank' }));
  }, []);
  return (
    <main className={styles.main}>
      <PlayerPage query={query} Layout={EmbedLayout} />
    </main>
  );
}
