import { Fragment, type ReactNode, useState } from 'react';
import { linkClass } from '#engine/simulation/scenarios/linkFormat.ts';
import { copyText } from '../../ui/clipboard.ts';
import { Button, cx, Dialog, LinkIcon, StatusLine } from '../../ui/index.ts';
import { QrCode } from '../../ui/QrCode.tsx';
import styles from './RoomQrDialog.module.css';

type RoomQrDialogProps = {
  readonly title: string;
  /** What people are joining. */
  readonly heading?: string;
  /** Undefined if phones can't reach this computer. */
  readonly url: string | undefined;
  /** Set if the link is unreadable, because it holds a whole lesson. */
  readonly hidesAddress?: boolean;
  readonly onClose: () => void;
  readonly children?: ReactNode;
};

/** Nobody types a longer address from the screen, so it gets smaller type. */
const MAX_TYPED_LENGTH = 80;

/** A QR code as tall as the window, for a room to scan. Its address, *Copy link* and `children` stand beside it. */
export function RoomQrDialog({ title, heading, url, hidesAddress = false, onClose, children }: RoomQrDialogProps) {
  const fitsInCode = url !== undefined && ['qr', 'chat'].includes(linkClass(url.length));
  return (
    <Dialog title={title} figure={fitsInCode && <QrCode text={url} label={`QR code of ${url}`} />} onClose={onClose}>
      <div className={styles.side}>
        {heading && <h3 className={styles.heading}>{heading}</h3>}
        {url !== undefined && !fitsInCode && <p>The link is too long for a QR code. Send the file instead.</p>}
        {url !== undefined && <Link url={url} hidesAddress={hidesAddress} />}
        {children}
      </div>
    </Dialog>
  );
}

/** The copy is for a video call's chat. */
function Link({ url, hidesAddress }: { readonly url: string; readonly hidesAddress: boolean }) {
  const [isCopied, setCopied] = useState<boolean>();
  return (
    <>
      {(!hidesAddress || isCopied === false) && <RoomAddress url={url} />}
      <div className={styles.copy}>
        <Button icon={<LinkIcon />} onClick={() => void copyText(url).then(setCopied)}>
          Copy link
        </Button>
        <StatusLine>
          {isCopied === true && 'Link copied.'}
          {isCopied === false && 'Your browser blocked copying. Select the address instead.'}
        </StatusLine>
      </div>
    </>
  );
}

/** An address for a room to type. */
export function RoomAddress({ url }: { readonly url: string }) {
  return (
    <p className={cx(styles.address, url.length > MAX_TYPED_LENGTH && styles.long)} translate="no">
      {/* Wrap after the site's slashes, so that the workshop's name stays on one line. */}
      {url.match(/#.+|.+?\w\/|.+$/g)?.map((part, index) => (
        <Fragment key={index}>
          {part}
          <wbr />
        </Fragment>
      ))}
    </p>
  );
}
