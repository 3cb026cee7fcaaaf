import { type RefObject, useCallback, useMemo } from 'react';
import type { Session } from '#runs/playback/session.ts';
import { useSession } from '../session/useSession.ts';
import type { ShareDialogHandle } from './ShareDialogHost.tsx';
import { useFocusManagement } from './useFocusManagement.ts';
import { useKeyboardShortcuts } from './useKeyboardShortcuts.ts';

type CommandOptions = {
  readonly session: Session;
  readonly isGame: boolean;
  readonly canInjectFaults: boolean;
  readonly hasProgram: boolean;
  readonly root: RefObject<HTMLElement | null>;
  readonly shareDialog: RefObject<ShareDialogHandle | null>;
  readonly nextView: () => void;
};

export type Commands = ReturnType<typeof useCommands>;

/** Binds the player's keyboard shortcuts, and returns the commands that also have a button. */
export function useCommands({
  session,
  isGame,
  canInjectFaults,
  hasProgram,
  root,
  shareDialog,
  nextView,
}: CommandOptions) {
  const toggleDetailsFocus = useFocusManagement(root);
  const share = useCallback(() => shareDialog.current?.open('link'), [shareDialog]);
  const showQrCode = useCallback(() => shareDialog.current?.open('qr'), [shareDialog]);
  const toggleFullscreen = useCallback(() => {
    if (document.fullscreenElement) document.exitFullscreen?.();
    else root.current?.requestFullscreen?.().catch(() => {});
  }, [root]);

  const isTimed = useSession((state) => state.playing && isGame);
  const keys = useMemo(
    () => ({
      share,
      qr: showQrCode,
      details: toggleDetailsFocus,
      fullscreen: toggleFullscreen,
      nextView,
      isTimed,
      isGame,
      hasProgram,
    }),
    [share, showQrCode, toggleDetailsFocus, toggleFullscreen, nextView, isTimed, isGame, hasProgram],
  );
  useKeyboardShortcuts(session, keys, canInjectFaults);

  return useMemo(() => ({ share, showQrCode, toggleFullscreen }), [share, showQrCode, toggleFullscreen]);
}
