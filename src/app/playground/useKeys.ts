import { useEffect } from 'react';
import { shortcutHelp } from '../../features/panels/shortcuts.ts';
import type { Session } from '../../playback/session.ts';
import { readStored, writeStored } from '../../state/storage.ts';
import { useHelpSection } from '../../ui/index.ts';
import { hearKey, type RoomActions } from './keyboard.ts';

const KEY = 'lockstep.singleKeys';
const isFlag = (value: unknown): value is boolean => typeof value === 'boolean';

/** Whether single letters are shortcuts. People who dictate can switch them off (WCAG 2.1.4). */
export const hasSingleKeys = (): boolean => readStored(KEY, isFlag) ?? true;
export const keepSingleKeys = (are: boolean): boolean => writeStored(KEY, are ? undefined : false);

/** Binds the keyboard shortcuts to the window while the component is mounted. */
export function useKeys(session: Session, room: RoomActions): void {
  useHelpSection(shortcutHelp);
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => hearKey(event, session, room, hasSingleKeys());
    window.addEventListener('keydown', onKeyDown);
    return () => window.removeEventListener('keydown', onKeyDown);
  }, [session, room]);
}
