import type { ReactNode } from 'react';
import { useFollowing } from '../../state/liveSession.ts';
import { BoltIcon, IconButton, InfoIcon, PauseProcessIcon, ScissorsIcon, Segmented, SlowIcon } from '../../ui/index.ts';
import { RedoIcon, UndoIcon } from '../panels/actionIcons.tsx';
import { setTool, useTool } from '../panels/toolStore.ts';
import type { Tool } from '../panels/tools.ts';
import { useSession, useSessionStore } from '../panels/useSession.ts';
import styles from './Tools.module.css';

const TOOLS: readonly { readonly value: Tool; readonly label: string; readonly icon: ReactNode }[] = [
  { value: 'kill', label: 'Kill', icon: <BoltIcon /> },
  { value: 'freeze', label: 'Freeze', icon: <PauseProcessIcon /> },
  { value: 'slow', label: 'Slow', icon: <SlowIcon /> },
  { value: 'cut', label: 'Cut', icon: <ScissorsIcon /> },
  { value: 'inspect', label: 'Inspect', icon: <InfoIcon /> },
];

/** Sets what a click on a process does. */
export function Tools() {
  const tool = useTool() ?? 'kill';
  const { canAct } = useFollowing();
  return (
    // After a click, the focus is released, so that Space and the arrow keys still control playback.
    <div className={styles.tools} onPointerUp={() => setTimeout(releaseRadioFocus)}>
      <Segmented
        label="What a click does"
        hideLabel
        value={tool}
        options={TOOLS}
        disabled={!canAct}
        onChange={setTool}
      />
    </div>
  );
}

function releaseRadioFocus(): void {
  const focused = document.activeElement;
  if (focused instanceof HTMLInputElement && focused.type === 'radio') focused.blur();
}

/** Only the presenter can undo actions on a shared run. */
export function UndoButton() {
  const session = useSessionStore();
  const canUndo = useSession((state) => state.canUndo);
  if (useFollowing().isFollowing) return null;
  return (
    <IconButton
      label="Undo"
      keys="Ctrl+Z"
      icon={<UndoIcon />}
      className={styles.undo}
      aria-disabled={!canUndo}
      onClick={session.getState().undo}
    />
  );
}

export function RedoButton() {
  const session = useSessionStore();
  const canRedo = useSession((state) => state.canRedo);
  if (useFollowing().isFollowing) return null;
  return (
    <IconButton
      label="Redo"
      keys="Ctrl+Shift+Z"
      icon={<RedoIcon />}
      className={styles.undo}
      aria-disabled={!canRedo}
      onClick={session.getState().redo}
    />
  );
}
