import { type RefObject, useCallback, useMemo } from 'react';
import type { Session } from '../../playback/session.ts';
import { useSession } from '../panels/useSession.ts';
import type { ShareDialogHandle } from './ShareDialogHost.tsx';
import { useKeyboardShortcuts } from './useKeyboardShortcuts.ts';
import type { Mode } from './useMode.ts';

type CommandOptions = {
  readonly session: Session;
  readonly mode: Mode;
  readonly root: RefObject<HTMLElement | null>;
  readonly shareDialog: RefObject<ShareDialogHandle | null>;
  readonly nextView: () => void;
  readonly toggleDrawerFocus: () => void;
};

/** Binds the playground's keyboard shortcuts, and returns the commands that also have a button. */
export function useCommands({ session, mode, root, shareDialog, nextView, toggleDrawerFocus }: CommandOptions) {
  const share = useCallback(() => shareDialog.current?.open('link'), [shareDialog]);
  const showQrCode = useCallback(() => shareDialog.current?.open('qr'), [shareDialog]);
  const toggleFullscreen = useCallback(() => {
    if (document.fullscreenElement) document.exitFullscreen?.();
    else root.current?.requestFullscreen?.().catch(() => {});
  }, [root]);

  const isGame = mode === 'game';
  const isTimed = useSession((state) => state.playing && (isGame || mode === 'onCall'));
  const keys = useMemo(
    () => ({
      share,
      qr: showQrCode,
      drawer: toggleDrawerFocus,
      fullscreen: toggleFullscreen,
      nextView,
      isTimed,
      isGame,
    }),
    [share, showQrCode, toggleDrawerFocus, toggleFullscreen, nextView, isTimed, isGame],
  );
  useKeyboardShortcuts(session, keys);

  return { share, showQrCode, toggleFullscreen };
}
