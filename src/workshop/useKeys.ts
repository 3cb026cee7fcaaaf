import { useEffect, useState } from 'react';
import type { Session } from '../playback/session.ts';
import { afterPaint } from '../ui/afterPaint.ts';
import { arrival, useHelpSection } from '../ui/index.ts';
import type { RoomActions } from './keyboard.ts';
import { readStored, writeStored } from './storage.ts';

const KEY = 'lockstep.singleKeys';
const isFlag = (value: unknown): value is boolean => typeof value === 'boolean';

/** Whether single letters are shortcuts. People who dictate can switch them off (WCAG 2.1.4). */
export const hasSingleKeys = (): boolean => readStored(KEY, isFlag) ?? true;
export const keepSingleKeys = (are: boolean): boolean => writeStored(KEY, are ? undefined : false);

/** What the keys mean: fetched as soon as the stage stands, or when somebody presses one. */
export const keyboard = arrival(
  'the keyboard',
  () => import('./keyboard.ts'),
  (module) => module,
);

/** Binds the action table to the window as long as the room is there. A press that comes before the table is done with it. */
export function useKeys(session: Session, room: RoomActions): void {
  const [help, setHelp] = useState(keyboard.here()?.shortcutHelp);
  useHelpSection(help);
  useEffect(() => {
    let isGone = false;
    const hear = (event?: KeyboardEvent) => {
      const here = keyboard.here();
      if (here === undefined)
        keyboard.load().then(
          () => !isGone && hear(event),
          // The next press fetches it again.
          () => {},
        );
      else {
        setHelp(here.shortcutHelp);
        if (event !== undefined) here.hearKey(event, session, room, hasSingleKeys());
      }
    };
    const cancel = afterPaint(hear);
    window.addEventListener('keydown', hear);
    return () => {
      isGone = true;
      cancel();
      window.removeEventListener('keydown', hear);
    };
  }, [session, room]);
}
