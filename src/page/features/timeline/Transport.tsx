import { memo } from 'react';
import { formatPlaybackClock } from '#common/format/clock.ts';
import { useRememberedLog } from '../../state/importedLogStore.ts';
import { useFollowing } from '../../state/liveSession.ts';
import type { ButtonStyleProps } from '../../ui/Button.tsx';
import {
  ChevronDownIcon,
  cx,
  formatTime,
  IconButton,
  MenuButton,
  PauseIcon,
  PlayIcon,
  RestartIcon,
  useIsPhone,
} from '../../ui/index.ts';
import { UndoIcon } from '../session/actionIcons.tsx';
import { useIsInSlowMotion, useIsPlaying, useSession, useSessionStore } from '../session/useSession.ts';
import { StepButtons } from './StepButtons.tsx';
import { formatSpeed } from './speeds.ts';
import { startAgain } from './startAgain.ts';
import { Timeline } from './Timeline.tsx';
import { TimeMenu } from './TimeMenu.tsx';
import styles from './Transport.module.css';
import { togglePlayback } from './togglePlayback.ts';
import { undoWithNotice } from './undoWithNotice.ts';

/** Below this fraction of the requested speed, the transport reports that the device can't keep up. */
const SLOW_PLAYBACK_THRESHOLD = 0.85;

type TransportProps = {
  /** `track` has no buttons, for a page that has its own Play and Undo. */
  readonly variant?: 'full' | 'track';
  /** Play is the page's primary button. */
  readonly isPrimary?: boolean;
};

/** The playback controls: Play, the timeline, the time menu, Undo and *Start again*. */
export const Transport = memo(function Transport({ variant = 'full', isPrimary = false }: TransportProps) {
  const session = useSessionStore();
  const isPhone = useIsPhone();
  const isFull = variant === 'full';
  return (
    <section className={cx(styles.transport, !isFull && styles.slim)} aria-label="Transport">
      {isFull && <PlayButton kind={isPrimary ? 'primary' : isPhone ? 'plain' : 'quiet'} />}
      {isFull && <StepButtons />}
      <Timeline />
      <TimeAndSpeed />
      {isFull && <UndoButton />}
      {isFull && !isPhone && (
        <IconButton label="Start again" icon={<RestartIcon />} onClick={() => startAgain(session)} />
      )}
    </section>
  );
});

type LabelProps = { readonly showsLabel?: boolean };

export function UndoButton({ showsLabel }: LabelProps) {
  const session = useSessionStore();
  const isPhone = useIsPhone();
  const canUndo = useSession((state) => state.canUndo);
  // Only the presenter can undo actions on a shared run.
  if (useFollowing().isFollowing) return null;
  // With `disabled`, the last undo would drop the focus.
  return (
    <IconButton
      label="Undo"
      showsLabel={showsLabel}
      keys="Ctrl+Z"
      className={styles.undo}
      icon={<UndoIcon />}
      aria-disabled={!canUndo}
      onClick={() => (isPhone ? undoWithNotice(session) : session.getState().undo())}
    />
  );
}

export function PlayButton({ kind, showsLabel }: Required<Pick<ButtonStyleProps, 'kind'>> & LabelProps) {
  const session = useSessionStore();
  const playing = useIsPlaying();
  const atEnd = useSession((state) => state.viewMicros >= state.untilMicros && !state.isPlayground);
  const label = playing ? 'Pause' : atEnd ? 'Replay' : 'Play';
  return (
    <IconButton
      kind={kind}
      label={label}
      showsLabel={showsLabel}
      keys="Space"
      data-next
      icon={playing ? <PauseIcon /> : <PlayIcon />}
      onClick={() => togglePlayback(session)}
    />
  );
}

/** Shows the playhead's time and the speed, and opens the `TimeMenu`. */
function TimeAndSpeed() {
  const speed = useSession((state) => state.speed);
  const isAuto = useSession((state) => state.isAutoSpeed);
  const isSlowed = useIsInSlowMotion();
  const reducedSpeed = useSession((state) =>
    state.playing && state.effectiveSpeed < state.speed * SLOW_PLAYBACK_THRESHOLD
      ? Number(state.effectiveSpeed.toPrecision(1))
      : undefined,
  );
  const seekTarget = useSession(({ pendingSeekMicros, viewMicros }) =>
    pendingSeekMicros === viewMicros ? undefined : pendingSeekMicros,
  );
  function getNote(): string | undefined {
    if (seekTarget !== undefined) return `Going to ${formatTime(seekTarget).split('.')[0]}`;
    if (reducedSpeed !== undefined) return reducedSpeed < 1 ? 'Device is slow' : `only ${formatSpeed(reducedSpeed)}`;
    return isSlowed ? 'Slow motion' : undefined;
  }
  const note = getNote();
  const autoLabel = speed === 1 ? 'Auto' : `Auto · ${formatSpeed(speed)}`;
  return (
    <MenuButton kind="plain" className={styles.time} label="Time and speed" menu={(menu) => <TimeMenu menu={menu} />}>
      <Clock />
      <LogClock />
      <span className={styles.speed}>{isAuto ? autoLabel : formatSpeed(speed)}</span>
      {note && (
        <span
          className={styles.note}
          title={reducedSpeed === undefined ? undefined : `This device can only play at ${formatSpeed(reducedSpeed)}.`}
        >
          {note}
        </span>
      )}
      <ChevronDownIcon size={14} />
    </MenuButton>
  );
}

/** The time of day in an imported log. */
function LogClock() {
  const format = useRememberedLog(useSession((state) => state.scenario.start))?.formatTime;
  const text = useSession((state) => format?.(Math.floor(state.viewMicros / 1_000)));
  return (
    text && (
      <span className={styles.logClock} title={`In your log: ${text}`}>
        {/\d\d:\d\d:\d\d/.exec(text)?.[0]}
      </span>
    )
  );
}

function Clock() {
  const text = useSession((state) => formatPlaybackClock(state.viewMicros, state.speed));
  return <span className={styles.clock}>{text}</span>;
}
