import { memo } from 'react';
import {
  Button,
  cx,
  formatTime,
  IconButton,
  MenuButton,
  PauseIcon,
  PlayIcon,
  RestartIcon,
  StepBackIcon,
  StepForwardIcon,
} from '../../../ui/index.ts';
import { clockWords } from '../clockWords.ts';
import { playOrPause } from '../playing.ts';
import { deferPanelUpdates } from '../sessionThrottle.ts';
import { speedWords } from '../speeds.ts';
import { useIsPlaying, useSession, useTheSession } from '../useSession.ts';
import { Timeline } from './Timeline.tsx';
import { TimeMenu } from './TimeMenu.tsx';
import styles from './Transport.module.css';

/** Below this share of the wanted speed, the transport says that the machine can't keep up. */
const KEEPS_UP = 0.85;

/** Play, the timeline, time and speed: one row at the bottom of every room. */
export const Transport = memo(function Transport() {
  const session = useTheSession();
  return (
    <section className={styles.transport} aria-label="Transport">
      <PlayButton />
      <div className={styles.steps}>
        <IconButton
          label="Previous event"
          keys="←"
          size="small"
          icon={<StepBackIcon />}
          onClick={() => session.getState().stepEvent(-1)}
        />
        <IconButton
          label="Next event"
          keys="→"
          size="small"
          icon={<StepForwardIcon />}
          onClick={() => session.getState().stepEvent(1)}
        />
      </div>
      <Timeline />
      <TimeAndSpeed />
    </section>
  );
});

function PlayButton() {
  const session = useTheSession();
  const playing = useIsPlaying();
  const atEnd = useSession((state) => state.viewMicros >= state.untilMicros);
  const label = playing ? 'Pause' : atEnd ? 'Play again' : 'Play';
  return (
    <Button
      kind="primary"
      className={styles.play}
      aria-keyshortcuts="Space"
      data-next
      title={`${label} (Space)`}
      icon={playing ? <PauseIcon size={20} /> : atEnd ? <RestartIcon size={20} /> : <PlayIcon size={20} />}
      onClick={() => deferPanelUpdates(() => playOrPause(session))}
    >
      {label}
    </Button>
  );
}

/** Where one looks and how fast time passes; behind it the speeds, and the ways to other moments. */
function TimeAndSpeed() {
  const speed = useSession((state) => state.speed);
  const slowed = useSession((state) =>
    state.playing && state.effectiveSpeed < state.speed * KEEPS_UP
      ? Number(state.effectiveSpeed.toPrecision(1))
      : undefined,
  );
  const goingTo = useSession(({ goingMicros, viewMicros }) => (goingMicros === viewMicros ? undefined : goingMicros));
  return (
    <MenuButton kind="plain" className={styles.time} label="Time and speed" menu={(menu) => <TimeMenu menu={menu} />}>
      <Clock />
      <span
        className={cx(styles.speed, goingTo !== undefined && styles.going)}
        title={slowed === undefined ? undefined : `This device only manages ${speedWords(slowed)}.`}
      >
        {goingTo === undefined
          ? `${slowed === undefined ? speedWords(speed) : `only ${speedWords(slowed)}`} ▾`
          : `Going to ${formatTime(goingTo).split('.')[0]}`}
      </span>
    </MenuButton>
  );
}

function Clock() {
  const words = useSession((state) => clockWords(state.viewMicros, state.speed));
  return <span className={styles.clock}>{words}</span>;
}
