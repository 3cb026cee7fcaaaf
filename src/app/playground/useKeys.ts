import { useEffect } from 'react';
import { shortcutHelp } from '../../features/panels/shortcuts.ts';
import type { Session } from '../../playback/session.ts';
import { readStored, writeStored } from '../../state/storage.ts';
import { useHelpSection } from '../../ui/index.ts';
import { hearKey, type RoomActions } from './keyboard.ts';

const STORAGE_KEY = 'lockstep.singleKeys';
const isBoolean = (value: unknown): value is boolean => typeof value === 'boolean';

/** Whether single-letter shortcuts are enabled. Users of speech input can turn them off (WCAG 2.1.4). */
export const hasSingleKeys = (): boolean => readStored(STORAGE_KEY, isBoolean) ?? true;
export const keepSingleKeys = (isEnabled: boolean): boolean => writeStored(STORAGE_KEY, isEnabled ? undefined : false);

/** Binds the keyboard shortcuts to the window while the component is mounted. */
export function useKeys(session: Session, commands: RoomActions): void {
  useHelpSection(shortcutHelp);
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => hearKey(event, session, commands, hasSingleKeys());
    window.addEventListener('keydown', onKeyDown);
    return () => window.removeEventListener('keydown', onKeyDown);
  }, [session, commands]);
}
