import type { Lesson } from '../../curriculum/lesson.ts';
import type { PlacedStep } from '../../curriculum/lessonPath.ts';
import type { Plan } from '../../curriculum/plan.ts';
import { linkClass } from '../../simulation/scenarios/linkFormat.ts';
import { getLiveUrl } from '../../state/absoluteUrl.ts';
import { useLiveSession } from '../../state/liveSession.ts';
import { to } from '../../state/route.ts';
import { Dialog } from '../../ui/index.ts';
import { usePlan } from '../lessons/planContext.ts';
import styles from './LessonQrDialog.module.css';
import { LinkQrCode } from './LinkQrCode.tsx';

type LessonQrDialogProps = {
  readonly lesson: Lesson;
  /** The step that the code opens. By default, it opens the lesson's start. */
  readonly placed?: PlacedStep;
  readonly onClose: () => void;
};

function getLessonLink({ id, own }: Lesson, placed: PlacedStep | undefined, plan: Plan): string {
  if (own?.link === undefined) return to.lesson(id, placed?.stage, placed?.step.id, plan);
  return placed === undefined ? own.link : `${own.link}&step=${encodeURIComponent(placed.step.id)}`;
}

/** Dialog with a large QR code of the lesson's URL. */
export function LessonQrDialog({ lesson, placed, onClose }: LessonQrDialogProps) {
  const { number, title, own } = lesson;
  const url = getLiveUrl(getLessonLink(lesson, placed, usePlan()), useLiveSession());
  return (
    <Dialog title={own === undefined ? `Workshop ${number}` : title} size="small" onClose={onClose}>
      <LinkQrCode url={url} kind={linkClass(url.length)} label={`QR code of ${url}`} />
      {own === undefined && <p className={styles.address}>{url}</p>}
    </Dialog>
  );
}
