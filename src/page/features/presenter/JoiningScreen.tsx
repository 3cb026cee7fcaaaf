import { useEffect, useEffectEvent } from 'react';
import type { Lesson } from '#engine/curriculum/lesson.ts';
import { Button } from '../../ui/index.ts';
import { useRoom } from '../lessons/roomStore.ts';
import { LessonQrDialog } from '../share/LessonQrDialog.tsx';

type JoiningScreenProps = { readonly lesson: Lesson; readonly onBegin: () => void };

/** What a projector without a live server shows while people join. */
export function JoiningScreen({ lesson, onBegin }: JoiningScreenProps) {
  const room = useRoom();
  // The clicker's own listener ignores keys while a dialog is open.
  const handleKey = useEffectEvent((event: KeyboardEvent) => {
    const isCovered = document.querySelectorAll('dialog[open]').length > 1;
    if (event.key !== 'PageDown' || event.repeat || isCovered) return;
    event.preventDefault();
    onBegin();
  });
  useEffect(() => {
    window.addEventListener('keydown', handleKey);
    return () => window.removeEventListener('keydown', handleKey);
  }, []);
  return (
    <LessonQrDialog lesson={lesson} onClose={onBegin}>
      <Button kind="primary" onClick={onBegin}>
        Begin
      </Button>
      <Button kind="plain" size="small" onClick={room?.byHand?.offerNewWorkshop}>
        Start a new workshop …
      </Button>
    </LessonQrDialog>
  );
}
