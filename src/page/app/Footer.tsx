import { getRepositoryLinks } from '../state/repository.ts';
import { Button, StatusLine, UpdateButton } from '../ui/index.ts';
import styles from './Footer.module.css';
import { preloadPage, usePreloadStatus } from './preload.ts';

/** Links for reporting, fixing and discussing problems. The page sends those sites nothing until someone follows a link. */
export function Footer({ onHelp }: { readonly onHelp: () => void }) {
  const repository = getRepositoryLinks();
  const { message, action } = usePreloadStatus();
  return (
    <footer className={styles.footer}>
      {repository && (
        <ul className={styles.links}>
          <li>
            <a href={repository.newIssue(location.href)}>Report an issue</a>
          </li>
          <li>
            <a href={repository.pullRequests}>Pull requests</a>
          </li>
          <li>
            <a href={repository.discussions}>Discussions</a>
          </li>
        </ul>
      )}
      <p>Public domain (CC0). No accounts, no cookies, no tracking.</p>
      <div className={styles.status}>
        <StatusLine>{message}</StatusLine>
        {action === 'update' && <UpdateButton size="small" />}
        {action === 'retry' && (
          <Button size="small" onClick={preloadPage}>
            Retry
          </Button>
        )}
      </div>
      <button type="button" className={styles.help} aria-keyshortcuts="?" onClick={onHelp}>
        Help and keys
      </button>
    </footer>
  );
}
