import { useEffect } from 'react';
import type { Session } from '#runs/playback/session.ts';
import { useHelpSection } from '../../ui/index.ts';
import { areSingleKeysEnabled } from '../session/singleKeys.ts';
import { shortcutHelp } from '../timeline/shortcuts.ts';
import { handleShortcut, type KeyboardCommands } from './keyboard.ts';

/** Binds the keyboard shortcuts to the window while the component is mounted. */
export function useKeyboardShortcuts(session: Session, commands: KeyboardCommands, canInjectFaults = true): void {
  useHelpSection(commands.hasProgram ? undefined : shortcutHelp);
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) =>
      handleShortcut(event, session, commands, areSingleKeysEnabled(), canInjectFaults);
    window.addEventListener('keydown', onKeyDown);
    return () => window.removeEventListener('keydown', onKeyDown);
  }, [session, commands, canInjectFaults]);
}
