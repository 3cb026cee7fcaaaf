import { useState } from 'react';
import { saveFile } from '../../state/saveFile.ts';
import { Button, DownloadIcon, StatusLine } from '../../ui/index.ts';
import styles from './ShareDialog.module.css';

/** Built by `scripts/packaging/oneFile.ts` and served next to the page. */
const FILE_NAME = 'lockstep.html';

/** Downloads the single-file build, if the site has one, set to open the shared run. */
export function SaveForOffline({ link }: { readonly link: string }) {
  const [status, setStatus] = useState('');
  const bytes = document.querySelector<HTMLMetaElement>('meta[name="one-file"]')?.content;
  if (bytes === undefined) return null;
  const save = async () => {
    setStatus('Fetching the file …');
    try {
      const response = await fetch(FILE_NAME);
      if (!response.ok) throw new Error(String(response.status));
      saveFile(FILE_NAME, setInitialLink(link, await response.text()), 'text/html');
      setStatus('The download has started.');
    } catch {
      setStatus('The file could not be fetched. Try again when you’re online.');
    }
  };
  return (
    <section className={styles.offline}>
      <p>
        <strong>No internet in the room?</strong> Save all of Lockstep as one file that opens with a double click. Bring
        it on a USB stick or put it on your course’s own site, because email programs often block attached HTML.
      </p>
      <Button icon={<DownloadIcon />} onClick={save}>
        {`Save for offline · ${(Number(bytes) / 1e6).toFixed(1)} MB`}
      </Button>
      <StatusLine>{status}</StatusLine>
    </section>
  );
}

const setInitialLink = (link: string, html: string): string =>
  html.replace('data-opens=""', () => `data-opens="${link.replaceAll('&', '&amp;').replaceAll('"', '&quot;')}"`);
