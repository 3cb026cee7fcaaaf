import { useEffect, useRef, useState } from 'react';
import type { PlaygroundSlider } from '#engine/simulation/scenarios/sliders.ts';
import { readSlider } from '#engine/simulation/scenarios/sliders.ts';
import { applyTerms, MAX_NAME_LENGTHS } from '#engine/simulation/scenarios/terms.ts';
import { useFollowing } from '../../state/liveSession.ts';
import { cx, Slider } from '../../ui/index.ts';
import { isShallowEqual, useSession, useSessionStore } from '../session/useSession.ts';
import { findNormalDay, getUsualParameters } from '../session/usualParameters.ts';
import { setCutPreview } from '../stage/cutPreviewStore.ts';
import styles from './Controls.module.css';
import { moveSlider } from './controls.ts';

/** A slider acts on release, and in a playground also when it has rested for this long. */
const DEBOUNCE_MS = 300;
/** How long a participant's slider shows the value that it has asked the presenter for. */
const REQUEST_SHOWN_MS = 1_000;

export function BreakSlider({ slider }: { readonly slider: PlaygroundSlider }) {
  const session = useSessionStore();
  // The text can change while the value stays, as "none" does when a link is cut.
  const { state } = useSession(
    (run) => {
      const { view } = run.frame;
      const current = readSlider(slider, run.world, view, findNormalDay(run));
      return { state: current, text: current && slider.format(current.value, view) };
    },
    (a, b) => a.text === b.text && isShallowEqual(a.state ?? {}, b.state ?? {}),
  );
  const initial = useSession((run) => slider.readSetting?.(getUsualParameters(run)));
  const world = useSession((state) => state.world);
  const { isFollowing } = useFollowing();
  const [requested, setRequested] = useState<number>();
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  /** Whether this drag has acted already. All its actions are one undo step. */
  const hasActed = useRef(false);
  useEffect(
    () => () => {
      clearTimeout(timer.current);
      setCutPreview();
    },
    [],
  );
  if (state === undefined) return null;

  const getView = () => session.getState().frame.view;
  function act(value: number): void {
    clearTimeout(timer.current);
    setCutPreview();
    setRequested(undefined);
    if (!moveSlider(session, slider, value, hasActed.current)) return;
    hasActed.current = true;
    if (!isFollowing) return;
    setRequested(value);
    timer.current = setTimeout(() => setRequested(undefined), REQUEST_SHOWN_MS);
  }
  const startGesture = () => {
    hasActed.current = false;
  };
  const isRaised = state.value > (typeof initial === 'number' ? initial : state.min);
  return (
    <div
      className={cx(styles.slider, isRaised && styles.raised)}
      onPointerDownCapture={startGesture}
      onKeyDownCapture={({ repeat }) => repeat || startGesture()}
    >
      <Slider
        {...state}
        value={requested ?? state.value}
        wide
        label={applyTerms(world, slider.label, MAX_NAME_LENGTHS.label)}
        format={(value) => applyTerms(world, slider.format(value, getView()), MAX_NAME_LENGTHS.value)}
        onChange={(value) => {
          setCutPreview(value === state.value ? undefined : slider.preview?.(value, getView()));
          clearTimeout(timer.current);
          setRequested(undefined);
          // A participant has one action per cooldown, and a scenario's slider may restart the run.
          if (!isFollowing && session.getState().isPlayground)
            timer.current = setTimeout(() => act(value), DEBOUNCE_MS);
        }}
        onCommit={(value) => {
          act(value);
          startGesture();
        }}
      />
    </div>
  );
}
