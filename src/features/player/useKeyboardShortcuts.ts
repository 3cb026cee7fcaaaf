import { useEffect } from 'react';
import type { Session } from '../../playback/session.ts';
import { readStored, writeStored } from '../../state/storage.ts';
import { useHelpSection } from '../../ui/index.ts';
import { shortcutHelp } from '../panels/shortcuts.ts';
import { handleShortcut, type KeyboardCommands } from './keyboard.ts';

const STORAGE_KEY = 'lockstep.singleKeys';
const isBoolean = (value: unknown): value is boolean => typeof value === 'boolean';

/** Whether single-letter shortcuts are enabled. Users of speech input can turn them off (WCAG 2.1.4). */
export const areSingleKeysEnabled = (): boolean => readStored(STORAGE_KEY, isBoolean) ?? true;
export const setSingleKeysEnabled = (isEnabled: boolean): boolean =>
  writeStored(STORAGE_KEY, isEnabled ? undefined : false);

/** Binds the keyboard shortcuts to the window while the component is mounted. */
export function useKeyboardShortcuts(session: Session, commands: KeyboardCommands, canInjectFaults = true): void {
  useHelpSection(shortcutHelp);
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) =>
      handleShortcut(event, session, commands, areSingleKeysEnabled(), canInjectFaults);
    window.addEventListener('keydown', onKeyDown);
    return () => window.removeEventListener('keydown', onKeyDown);
  }, [session, commands, canInjectFaults]);
}
