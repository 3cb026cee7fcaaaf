import { Dialog, Kbd, useHelpSections } from '../ui/index.ts';
import styles from './HelpDialog.module.css';
import { usePreloadStatus } from './preload.ts';

const GLOBAL_SHORTCUTS = {
  title: 'Everywhere',
  rows: [
    { keys: ['?'], description: 'Open or close this help' },
    { keys: ['/'], description: 'Search, on the pages that have a search field' },
    { keys: ['Tab'], description: 'Go to the next button or field' },
    { keys: ['Esc'], description: 'Close the open menu or dialog' },
  ],
};

/** Help dialog with the keyboard shortcuts. Mounted components register their own with `useHelpSection`. */
export default function HelpDialog({ onClose }: { readonly onClose: () => void }) {
  const sections = useHelpSections();
  const { message } = usePreloadStatus();
  return (
    <Dialog title="Help and keys" onClose={onClose}>
      <p className={styles.description}>
        Lockstep simulates a small distributed system. Press Play, break something, rewind, and find out why. The same
        link always replays the same run.
      </p>
      {[...sections, GLOBAL_SHORTCUTS].map((section) => (
        <section key={section.title} className={styles.section}>
          <h3 className={styles.title}>{section.title}</h3>
          <dl>
            {section.rows.map((row) => (
              <div key={row.description} className={styles.row}>
                <dt>
                  <Kbd keys={row.keys} />
                </dt>
                <dd>{row.description}</dd>
              </div>
            ))}
          </dl>
        </section>
      ))}
      {message && <p className={styles.description}>{message}</p>}
    </Dialog>
  );
}
