import { type CSSProperties, useLayoutEffect, useRef } from 'react';
import type { ProcessStatus } from '#engine/simulation/kernel/types.ts';
import { cx, ScissorsIcon, useMediaQuery } from '../../../ui/index.ts';
import styles from './Chart.module.css';
import type { Point } from './layout.ts';

export type TokenProps = {
  readonly initials: string;
  /** The accessible name: "Server 2: follower". */
  readonly name: string;
  readonly at: Point;
  readonly status: ProcessStatus | 'stopped';
  readonly isCutOff: boolean;
  /** The points of the arrows that it took last, and the id of that event in the trace. */
  readonly path: readonly Point[];
  readonly stepId: number;
  /** How much is left of the timer that would move it, from 0 to 1. */
  readonly timeLeft: number | undefined;
  readonly isFocused: boolean;
  readonly isSelected: boolean;
  readonly onClick: () => void;
};

const HOP_MS = 450;

export const toTranslate = ([x, y]: Point): string => `${x}px ${y}px`;

/** A process in its state. It hops along the arrows that it takes. */
export function Token({
  initials,
  name,
  at,
  status,
  isCutOff,
  path,
  stepId,
  timeLeft,
  isFocused,
  isSelected,
  onClick,
}: TokenProps) {
  const element = useRef<HTMLButtonElement>(null);
  const previous = useRef({ at, stepId });
  const hop = useRef<Animation>(undefined);
  const isMotionReduced = useMediaQuery('(prefers-reduced-motion: reduce)');
  useLayoutEffect(() => {
    const before = previous.current;
    previous.current = { at, stepId };
    const hasStepped = stepId > before.stepId;
    if (isMotionReduced || (!hasStepped && toTranslate(before.at) === toTranslate(at))) return;
    const keyframes = [before.at, ...(hasStepped ? path : []), at].map((point) => ({ translate: toTranslate(point) }));
    hop.current?.cancel();
    // jsdom has no Web Animations.
    hop.current = element.current?.animate?.(keyframes, { duration: HOP_MS, easing: 'ease-in-out' });
  });
  const style: CSSProperties & { '--time-left'?: number } = { translate: toTranslate(at), '--time-left': timeLeft };
  return (
    <button
      ref={element}
      type="button"
      aria-label={`${name}. ${initials}`}
      aria-pressed={isSelected}
      title={name}
      className={cx(
        styles.token,
        status !== 'up' && styles[status],
        isFocused && styles.focused,
        timeLeft !== undefined && styles.timed,
        initials.length > 2 && styles.long,
      )}
      style={style}
      onClick={onClick}
    >
      <span>{initials}</span>
      {isCutOff && (
        <i className={styles.cutOff}>
          <ScissorsIcon size={14} />
        </i>
      )}
    </button>
  );
}
