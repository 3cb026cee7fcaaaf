import { useState } from 'react';
import { formatPackageCommand } from '#common/package/packageCommand.ts';
import { getLiveUrl } from '../../state/absoluteUrl.ts';
import { useLiveSession } from '../../state/liveSession.ts';
import { isLocalUrl } from '../../state/publishedUrl.ts';
import { copyText } from '../../ui/clipboard.ts';
import { Button, Dialog, LinkIcon, StatusLine } from '../../ui/index.ts';
import { QrCode } from '../../ui/QrCode.tsx';
import styles from './FrontPageQrDialog.module.css';

/** Shows the front page's URL as a QR code for an audience to scan. */
export function FrontPageQrDialog({ onClose }: { readonly onClose: () => void }) {
  const live = useLiveSession();
  const url = getLiveUrl('#/', live);
  const [status, setStatus] = useState('');
  const copy = async () =>
    setStatus(
      (await copyText(url))
        ? 'Link copied.'
        : 'Your browser blocked copying. Select the address above and copy it yourself.',
    );
  return (
    <Dialog title="Open Lockstep on your phone" size="small" onClose={onClose}>
      <div className={styles.content}>
        <QrCode text={url} label={`QR code of ${url}`} />
        <p className={styles.url} translate="no">
          {url}
        </p>
        <p className={styles.hint}>
          {isLocalUrl(url)
            ? `This address works on this computer only. Phones can open the page in live mode: “${formatPackageCommand('live')}”.`
            : 'Are you running a workshop? Show this code on the projector and let people scan it. To get a code for a single scenario, open that scenario and press Share.'}
        </p>
        <Button icon={<LinkIcon />} onClick={() => void copy()}>
          Copy link
        </Button>
        <StatusLine>{status}</StatusLine>
      </div>
    </Dialog>
  );
}
