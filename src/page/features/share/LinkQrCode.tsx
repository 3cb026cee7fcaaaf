import type { LinkClass } from '#engine/simulation/scenarios/linkFormat.ts';
import { QrCode } from '../../ui/QrCode.tsx';
import styles from './ShareDialog.module.css';

const METER_LEVELS: { readonly [is in LinkClass]: { readonly description: string; readonly level: number } } = {
  qr: { description: 'The link is short, so the QR code is easy to scan, even from the back of the room.', level: 1 },
  chat: {
    description: 'The link works in chat and email, but the QR code is dense, so people have to come close to scan it.',
    level: 2,
  },
  long: { description: 'The link is long, so some chat programs will cut it off. A file is safer.', level: 3 },
  file: { description: 'The link is too long for most programs. Download the file instead.', level: 4 },
};

export function LinkQrCode({
  url,
  kind,
  label,
}: {
  readonly url: string;
  readonly kind: LinkClass;
  readonly label: string;
}) {
  if (kind === 'long' || kind === 'file') return <p>The link is too long for a QR code. Send the file instead.</p>;
  return (
    <div className={styles.code}>
      <QrCode text={url} label={label} />
    </div>
  );
}

/** Shows how well a link of this length can be shared. */
export function LinkLengthMeter({ kind, characters }: { readonly kind: LinkClass; readonly characters: number }) {
  const { description, level } = METER_LEVELS[kind];
  return (
    <p className={styles.meter} data-kind={kind}>
      <span className={styles.steps} aria-hidden="true">
        {[1, 2, 3, 4].map((step) => (
          <span key={step} data-on={step <= level || undefined} />
        ))}
      </span>
      {`${characters} characters. ${description}`}
    </p>
  );
}
