import type { ReactNode } from 'react';
import type { Lesson } from '#engine/curriculum/lesson.ts';
import type { PlacedStep } from '#engine/curriculum/lessonPath.ts';
import type { Plan } from '#engine/curriculum/plan.ts';
import { getLiveUrl } from '../../state/absoluteUrl.ts';
import { useLiveSession } from '../../state/liveSession.ts';
import { getPlanLink } from '../../state/workshopAddress.ts';
import { usePlan } from '../lessons/planContext.ts';
import { LaptopCheck } from '../package/LaptopCheck.tsx';
import { RoomQrDialog } from './RoomQrDialog.tsx';

type LessonQrDialogProps = {
  readonly lesson: Lesson;
  /** The step that the code opens. By default, it opens the lesson's start. */
  readonly placed?: PlacedStep;
  readonly onClose: () => void;
  readonly children?: ReactNode;
};

function getLessonLink({ id, own }: Lesson, placed: PlacedStep | undefined, plan: Plan): string {
  const isStart = placed === undefined || (placed.index === 0 && placed.detour === undefined);
  if (own?.link === undefined)
    return isStart ? getPlanLink({ id, plan }) : getPlanLink({ id, plan }, placed.stage, placed.step.id);
  return placed === undefined ? own.link : `${own.link}&step=${encodeURIComponent(placed.step.id)}`;
}

/** Dialog with a large QR code of the lesson's URL. */
export function LessonQrDialog({ lesson, placed, onClose, children }: LessonQrDialogProps) {
  const { id, number, title, own } = lesson;
  const plan = usePlan();
  const url = getLiveUrl(getLessonLink(lesson, placed, plan), useLiveSession());
  return (
    <RoomQrDialog
      title="Join with your phone"
      heading={own === undefined ? `Workshop ${number}. ${title}` : title}
      url={url}
      hidesAddress={own !== undefined}
      onClose={onClose}
    >
      {own === undefined && plan.language === 'csharp' && <LaptopCheck lessonId={id} />}
      {children}
    </RoomQrDialog>
  );
}
