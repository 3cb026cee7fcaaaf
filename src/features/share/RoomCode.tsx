import type { Lesson } from '../../curriculum/lesson.ts';
import { linkClass } from '../../simulation/scenarios/linkFormat.ts';
import { useLiveSession } from '../../state/liveSession.ts';
import { addressForNow } from '../../state/wholeAddress.ts';
import { Dialog } from '../../ui/index.ts';
import { Code } from '../share/Code.tsx';
import styles from './RoomCode.module.css';

/** The lesson's address, large enough for the last row. */
export function RoomCode({
  lesson: { id, number, title, own },
  onClose,
}: {
  readonly lesson: Lesson;
  readonly onClose: () => void;
}) {
  const live = useLiveSession();
  const address = addressForNow(own?.link ?? `#/learn/${id}`, live);
  return (
    <Dialog title={own === undefined ? `Workshop ${number}` : title} size="small" onClose={onClose}>
      <Code address={address} kind={linkClass(address.length)} label={`QR code of ${address}`} />
      {own === undefined && <p className={styles.address}>{address}</p>}
    </Dialog>
  );
}
