import { round1 } from '#common/utils/math.ts';
import type { Box } from './parts/box.ts';
import { themedColour } from './parts/hue.ts';
import type { FaultKind, Tone } from './scene.ts';

/* The picture's vocabulary. A shape says what kind of body it has, and gets its fill and ink from here. */

/** A fault has one colour everywhere: on the body, in its word, on the timeline and on its tool. */
export const FAULT_TONES: { readonly [kind in FaultKind]: Tone } = {
  crashed: 'failed',
  refusing: 'failed',
  stopped: 'waiting',
  paused: 'delayed',
  broken: 'failed',
  draining: 'suspect',
  slow: 'suspect',
  fast: 'active',
  clock: 'duplicate',
};

/** A follower is `idle`. A `container` holds data, like a queue, a store or a log. One that is `overloaded` looks slow. */
export type BodyKind = 'busy' | 'idle' | 'container' | 'overloaded' | { readonly leaderHue: number };

export type BodyLook = {
  readonly fill: string;
  readonly stroke: string;
  readonly isFaulty?: boolean;
  readonly isDashed?: boolean;
  readonly isHatched?: boolean;
  /** Set for a solid body, on which the page's text colours can't be read. */
  readonly ink?: string;
  /** The colour of a gauge that runs along its border. */
  readonly progress: string;
};

/** With these faults, a process works as usual, and only wears a badge. */
export const keepsBody = (fault: FaultKind | undefined): fault is 'draining' | 'fast' | 'clock' | undefined =>
  fault === undefined || fault === 'draining' || fault === 'fast' || fault === 'clock';

/** Dark enough for white text in every theme. */
const getLeaderColour = (hue: number): string => themedColour('0.49 0.15', '0.5 0.14', hue);

export const getTintedLook = (tone: Tone): BodyLook => ({
  fill: `var(--state-${tone}-soft)`,
  stroke: `var(--state-${tone})`,
  progress: `var(--state-${tone}-text)`,
});

const SOLID = { ink: 'var(--on-body)', progress: 'var(--body-progress)' };

const SLOW_LOOK = {
  fill: 'var(--body-slow)',
  stroke: 'var(--state-suspect-fill)',
  ink: 'var(--on-body-slow)',
  progress: 'var(--body-slow-progress)',
};

const HEALTHY_LOOKS = {
  busy: { ...SOLID, fill: 'var(--body)', stroke: 'var(--body-edge)' },
  idle: { ...SOLID, fill: 'var(--body-idle)', stroke: 'var(--body-idle)' },
  container: { fill: 'var(--container)', stroke: 'var(--container-edge)', progress: 'var(--state-working)' },
  overloaded: SLOW_LOOK,
};

/** A fault's fill wins over a role's. */
export function getBodyLook(kind: BodyKind, fault: FaultKind | undefined): BodyLook {
  if (keepsBody(fault)) {
    if (typeof kind === 'string') return HEALTHY_LOOKS[kind];
    const colour = getLeaderColour(kind.leaderHue);
    return { ...SOLID, fill: colour, stroke: colour };
  }
  // A container's contents keep their own colours, so it is only tinted.
  if (fault === 'slow' && kind !== 'container') return SLOW_LOOK;
  return {
    ...getTintedLook(FAULT_TONES[fault]),
    isFaulty: true,
    isDashed: fault === 'crashed',
    isHatched: fault === 'paused',
  };
}

/** The colour of text on a body, if its own can't be read there. Slate has room for one more colour, which trouble gets. */
export function getInk(
  { ink, isHatched, isFaulty }: BodyLook,
  tone: Tone | undefined,
  hasHue: boolean,
): string | undefined {
  if (ink === SOLID.ink && (tone === 'suspect' || tone === 'failed')) return 'var(--on-body-warning)';
  if (ink !== undefined) return ink;
  const isTooPale = (isFaulty && hasHue) || (isHatched && tone !== FAULT_TONES.paused);
  return isTooPale ? 'var(--text)' : undefined;
}

/** Path data for diagonal lines that fill a box with rounded corners. A canvas mark has no clip path. */
export function getHatching({ x, y, width, height }: Box, cornerPx: number, stepPx: number): string {
  const radius = Math.min(cornerPx, width / 2, height / 2);
  const lines: string[] = [];
  // Each line is `across + down = sum`, in the box's own coordinates.
  for (let sum = stepPx; sum < width + height; sum += stepPx) {
    const left = findHatchStart(sum, width, height, radius);
    const right = width - findHatchStart(width + height - sum, width, height, radius);
    if (left < right)
      lines.push(`M${round1(x + left)} ${round1(y + sum - left)}l${round1(right - left)} ${round1(left - right)}`);
  }
  return lines.join('');
}

/** How far across a line of hatching enters the box, on its way up from the lower left. NaN if it misses the box. */
function findHatchStart(sum: number, width: number, height: number, radius: number): number {
  const across = Math.max(0, sum - height);
  const down = sum - across;
  const cornerX = across < radius ? radius : across > width - radius ? width - radius : undefined;
  const cornerY = down < radius ? radius : down > height - radius ? height - radius : undefined;
  if (cornerX === undefined || cornerY === undefined) return across;
  const offset = sum - cornerX - cornerY;
  return cornerX + (offset - Math.sqrt(2 * radius * radius - offset * offset)) / 2;
}
