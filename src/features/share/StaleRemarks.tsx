import type { Session } from '../../playback/session.ts';
import { msToMicros } from '../../simulation/kernel/time.ts';
import { Button } from '../../ui/index.ts';
import styles from './ShareDialog.module.css';

/**
 * Warns that some remarks are hidden because the run has changed since they were written, and offers to seek to the
 * first.
 */
export function StaleRemarks({ session, onNavigate }: { readonly session: Session; readonly onNavigate: () => void }) {
  const { scenario, pause, seek } = session.getState();
  const stale = (scenario.stops ?? []).flatMap(({ when, stale }) => (stale && 'atMs' in when ? [when.atMs] : []));
  if (stale.length === 0) return null;
  const go = () => {
    onNavigate();
    pause();
    seek(msToMicros(Math.min(...stale)));
  };
  return (
    <div className={styles.row}>
      <p>
        {stale.length === 1 ? 'One remark' : `${stale.length} remarks`} may no longer be true, so readers won’t see{' '}
        {stale.length === 1 ? 'it' : 'them'}.
      </p>
      <Button size="small" onClick={go}>
        Look at {stale.length === 1 ? 'it' : 'the first'}
      </Button>
    </div>
  );
}
