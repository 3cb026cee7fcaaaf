import { clamp } from '#common/utils/math.ts';
import { MAX_SPEED, MIN_SPEED } from '#runs/playback/speed.ts';
import { formatDuration } from '../../ui/index.ts';

/** The speeds that the keys reach in every run: 1, 2 and 5 in each decade. */
const SPEEDS: readonly number[] = [0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000].filter(
  (speed) => speed >= MIN_SPEED && speed <= MAX_SPEED,
);

const MENU_FACTORS = [0.1, 0.5, 1, 2, 10];

/** The time menu's speeds, around a scenario's own. Near a limit there are fewer. */
export function getSpeedOptions(ownSpeed: number): readonly number[] {
  // Rounding makes 0.1 × 0.2 equal to 0.02.
  const speeds = MENU_FACTORS.map((factor) => (factor === 1 ? ownSpeed : Number((factor * ownSpeed).toPrecision(6))));
  return [...new Set(speeds.map((speed) => clamp(speed, MIN_SPEED, MAX_SPEED)))];
}

/** The next speed in a direction, among the standard ones and the menu's. */
export function nextSpeed(speed: number, direction: 1 | -1, ownSpeed: number): number {
  const speeds = [...SPEEDS, ...getSpeedOptions(ownSpeed)].sort((a, b) => a - b);
  const beyond =
    direction > 0
      ? speeds.find((option) => option > speed * 1.001)
      : speeds.findLast((option) => option < speed * 0.999);
  return beyond ?? speed;
}

/** "1×", "20× slower", "2.5× faster". */
export function formatSpeed(speed: number): string {
  if (speed === 1) return '1×';
  return speed < 1 ? `${Number((1 / speed).toPrecision(2))}× slower` : `${Number(speed.toPrecision(2))}× faster`;
}

/** The simulated time per wall-clock second: "1 s here = 50 ms". */
export function formatTimeScale(speed: number): string {
  return `1 s here = ${formatDuration(Math.round(speed * 1_000_000))}`;
}
