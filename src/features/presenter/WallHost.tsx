import { useContext, useEffect } from 'react';
import { usePositionStore } from '../../state/positionStore.ts';
import { pressPanelButton } from '../lessons/panelStore.ts';
import { useSessionStore } from '../panels/useSession.ts';
import { moveClock, startClock } from './lessonClock.ts';
import { hostNotes } from './notesChannel.ts';
import { LiveNotesContext } from './notesContext.ts';
import { getLessonClock, setLessonClock } from './projectorStore.ts';

/** Makes the playground a wall: it answers its notes, obeys a clicker and times the lesson. */
export function WallHost() {
  const session = useSessionStore();
  const liveNotes = useContext(LiveNotesContext);
  useEffect(() => hostNotes(session, liveNotes), [session, liveNotes]);

  useEffect(() => {
    window.addEventListener('keydown', handleClicker);
    window.addEventListener('keydown', handleClickerOnSlider, { capture: true });
    return () => {
      window.removeEventListener('keydown', handleClicker);
      window.removeEventListener('keydown', handleClickerOnSlider, { capture: true });
    };
  }, []);

  const shown = usePositionStore((state) => state.shown);
  useEffect(() => {
    if (!shown?.lesson) return;
    const clock = moveClock(getLessonClock(), shown.lesson, shown.step, Date.now());
    setLessonClock(shown.phase === 'read' ? clock : startClock(clock, Date.now()));
  }, [shown]);
  return null;
}

/** A slider keeps the focus after a drag, and the clicker's keys would move it by ten steps. */
function handleClickerOnSlider(event: KeyboardEvent): void {
  if (!(event.target instanceof HTMLInputElement && event.target.type === 'range')) return;
  handleClicker(event);
  if (event.defaultPrevented) event.stopPropagation();
}

/** Presentation clickers send Page Down and Page Up. */
function handleClicker(event: KeyboardEvent): void {
  const button = event.key === 'PageDown' ? 'primary' : event.key === 'PageUp' ? 'back' : undefined;
  if (button === undefined || event.defaultPrevented || document.querySelector('dialog[open]') !== null) return;
  event.preventDefault();
  // A held key would run through the bets.
  if (!event.repeat) pressPanelButton(button);
}
