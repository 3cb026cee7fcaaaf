import type { Lesson } from '../../curriculum/lesson.ts';
import { linkClass } from '../../simulation/scenarios/linkFormat.ts';
import { getLiveUrl } from '../../state/absoluteUrl.ts';
import { useLiveSession } from '../../state/liveSession.ts';
import { Dialog } from '../../ui/index.ts';
import styles from './LessonQrDialog.module.css';
import { LinkQrCode } from './LinkQrCode.tsx';

/** Dialog with a large QR code of the lesson's URL. */
export function LessonQrDialog({
  lesson: { id, number, title, own },
  onClose,
}: {
  readonly lesson: Lesson;
  readonly onClose: () => void;
}) {
  const live = useLiveSession();
  const url = getLiveUrl(own?.link ?? `#/learn/${id}`, live);
  return (
    <Dialog title={own === undefined ? `Workshop ${number}` : title} size="small" onClose={onClose}>
      <LinkQrCode url={url} kind={linkClass(url.length)} label={`QR code of ${url}`} />
      {own === undefined && <p className={styles.address}>{url}</p>}
    </Dialog>
  );
}
