import { useContext, useState } from 'react';
import type { Lesson } from '#engine/curriculum/lesson.ts';
import type { PlacedStep } from '#engine/curriculum/lessonPath.ts';
import { useLiveSession } from '../../state/liveSession.ts';
import type { MenuItem } from '../../ui/index.ts';
import { useRoom } from '../lessons/roomStore.ts';
import { LessonQrDialog } from '../share/LessonQrDialog.tsx';
import { FacilitatorMenu } from './FacilitatorMenu.tsx';
import { INTERLUDE_TITLES } from './interludes.ts';
import { LiveNotesContext } from './notesContext.ts';

export type ProjectorMenuProps = { readonly lesson: Lesson; readonly placed: PlacedStep; readonly className?: string };

/** The facilitator's menu beside the step menu. It shows the clock. */
export function ProjectorMenu({ lesson, placed, className }: ProjectorMenuProps) {
  const liveNotes = useContext(LiveNotesContext);
  // In a live session, a phone follows the projector to its step by itself.
  const linkedStep = useLiveSession() === undefined ? placed : undefined;
  const room = useRoom();
  const [isCodeShown, setCodeShown] = useState(false);

  const qr: MenuItem = {
    id: 'qr',
    label: 'QR code for the room',
    sentence: 'People can scan it to open this step.',
    disabledReason: lesson.own && lesson.own.link === undefined ? 'This lesson is too long for a link.' : undefined,
    onSelect: () => setCodeShown(true),
  };
  const vote: MenuItem | false = liveNotes !== undefined &&
    lesson.world === 'replicated-queue' && {
      id: 'vote',
      label: INTERLUDE_TITLES.vote,
      sentence: 'People vote in a leader election from their phones.',
      onSelect: () => liveNotes.execute({ do: 'vote' }),
    };
  const keep: MenuItem | undefined = room && {
    id: 'keep',
    label: 'Keep this workshop',
    sentence: 'Saves a page with the runs and the room’s answers.',
    onSelect: room.keep,
  };
  const startNew: MenuItem | undefined = room?.byHand && {
    id: 'new',
    label: 'Start a new workshop …',
    sentence: 'Clears the runs, answers and editor for the next group.',
    onSelect: room.byHand.offerNewWorkshop,
  };
  const laterItems = [vote, keep, startNew].flatMap((item) => item || []);
  return (
    <>
      <FacilitatorMenu className={className} firstItems={[qr]} laterItems={laterItems} />
      {isCodeShown && <LessonQrDialog lesson={lesson} placed={linkedStep} onClose={() => setCodeShown(false)} />}
    </>
  );
}
