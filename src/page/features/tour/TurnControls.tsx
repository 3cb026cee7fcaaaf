import type { KeyboardEvent, PointerEvent } from 'react';
import { useStore } from 'zustand';
import type { Turn } from '#engine/tours/tour.ts';
import { readFigure } from '#engine/tours/trial.ts';
import type { Session } from '#runs/playback/session.ts';
import { formatOutcome } from '#worlds/common/picture/outcome.ts';
import { Slider } from '../../ui/index.ts';
import styles from './TourPlayer.module.css';
import type { TourStore, TurnState } from './tourStore.ts';

type Props = {
  readonly turn: Turn<unknown>;
  readonly state: TurnState;
  readonly session: Session;
  readonly store: TourStore;
};

/** After a drag, a clicker's arrow keys must turn the page again. */
const releaseFocus = ({ currentTarget }: PointerEvent): void => currentTarget.querySelector('input')!.blur();

/** A turn's slider, and its figure, which follows the run until the verdict is up. */
export function TurnControls({ turn: { label, values, format, figure }, state, session, store }: Props) {
  const { trial, isDecided } = state;
  const amount = useStore(session, ({ world, frame }) =>
    formatOutcome(figure, isDecided ? trial.amount : readFigure(figure, world, frame)),
  );

  /** A slider would take these keys of a clicker for itself. */
  function onKeyDown(event: KeyboardEvent): void {
    const action = { PageDown: store.next, PageUp: store.back }[event.key];
    if (action === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    if (!event.repeat) action();
  }

  return (
    <div className={styles.turn} onKeyDownCapture={onKeyDown} onPointerUp={releaseFocus}>
      <Slider
        label={label}
        min={0}
        max={values.length - 1}
        step={1}
        value={values.indexOf(trial.value)}
        format={(index) => format(values[index]!)}
        onChange={(index) => store.slide(values[index]!)}
      />
      <p className={styles.figure}>
        {figure.label} <b>{amount}</b>
      </p>
    </div>
  );
}
