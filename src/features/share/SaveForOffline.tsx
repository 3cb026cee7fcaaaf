import { useState } from 'react';
import { saveFile } from '../../state/saveFile.ts';
import { Button, DownloadIcon, StatusLine } from '../../ui/index.ts';
import styles from './ShareDialog.module.css';

/** Beside the page on its host, as `scripts/oneFile.ts` writes it. */
const FILE = 'lockstep.html';

/** All of Lockstep as one file, where the site has it. There it begins with the run that is shared. */
export function SaveForOffline({ link }: { readonly link: string }) {
  const [said, say] = useState('');
  const bytes = document.querySelector<HTMLMetaElement>('meta[name="one-file"]')?.content;
  if (bytes === undefined) return null;
  const save = async () => {
    say('Fetching the file …');
    try {
      const response = await fetch(FILE);
      if (!response.ok) throw new Error(String(response.status));
      saveFile(FILE, opensWith(link, await response.text()), 'text/html');
      say('The download has started.');
    } catch {
      say('The file could not be fetched. Try again when you have a network.');
    }
  };
  return (
    <section className={styles.offline}>
      <p>
        <strong>No internet in the room?</strong> One file has all of Lockstep in it, and opens with a double click.
        Bring it on a USB stick, or put it on your course’s own site: mail programs often block attached HTML.
      </p>
      <Button icon={<DownloadIcon />} onClick={save}>
        {`Save for offline · ${(Number(bytes) / 1e6).toFixed(1)} MB`}
      </Button>
      <StatusLine>{said}</StatusLine>
    </section>
  );
}

const opensWith = (link: string, html: string): string =>
  html.replace('data-opens=""', () => `data-opens="${link.replaceAll('&', '&amp;').replaceAll('"', '&quot;')}"`);
