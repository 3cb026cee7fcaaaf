import { useEffect } from 'react';
import { StageRoom } from './embed/StageRoom.tsx';
import Playground from './playground/Playground.tsx';
import styles from './StageAlone.module.css';
import { useRoute } from './useRoute.ts';
import { useTheme } from './useTheme.ts';

/**
 * What a frame in somebody else's page shows (`ui=stage`): the stage, and nothing of the page around it. So nothing is fetched ahead or
 * kept on the device, and nobody hears the keys of that page.
 */
export default function StageAlone() {
  const { query } = useRoute();
  useTheme(query.get('theme'));
  useEffect(() => {
    // Each way to the rest of Lockstep leads out of the frame.
    document.head.append(Object.assign(document.createElement('base'), { target: '_blank' }));
  }, []);
  return (
    <main className={styles.main}>
      <Playground query={query} Inside={StageRoom} />
    </main>
  );
}
