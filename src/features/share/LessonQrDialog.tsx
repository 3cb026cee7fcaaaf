import type { Lesson } from '../../curriculum/lesson.ts';
import type { PlacedStep } from '../../curriculum/lessonPath.ts';
import type { Plan } from '../../curriculum/plan.ts';
import { getLiveUrl } from '../../state/absoluteUrl.ts';
import { useLiveSession } from '../../state/liveSession.ts';
import { to } from '../../state/route.ts';
import { usePlan } from '../lessons/planContext.ts';
import { LaptopCheck } from '../package/LaptopCheck.tsx';
import { RoomQrDialog } from './RoomQrDialog.tsx';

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
  const { id, number, title, own } = lesson;
  const plan = usePlan();
  const url = getLiveUrl(getLessonLink(lesson, placed, plan), useLiveSession());
  return (
    <RoomQrDialog
      title={own === undefined ? `Workshop ${number}` : title}
      url={url}
      hidesAddress={own !== undefined}
      onClose={onClose}
    >
      {own === undefined && plan.language === 'csharp' && <LaptopCheck lessonId={id} />}
    </RoomQrDialog>
  );
}
