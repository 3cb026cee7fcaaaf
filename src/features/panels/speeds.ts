import { SPEED_MAX, SPEED_MIN } from '../../playback/speed.ts';
import { HOUR_MS } from '../../simulation/scenarios/commands.ts';
import { formatDuration } from '../../ui/index.ts';

/** The speeds that one chooses from: 1, 2, 5 in each decade. */
export const SPEEDS: readonly number[] = [
  0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000,
].filter((speed) => speed >= SPEED_MIN && speed <= SPEED_MAX);

/** Only a run of hours needs the highest ones. */
export const speedsOf = (untilMs: number): readonly number[] =>
  SPEEDS.filter((speed) => speed <= 100 || untilMs > HOUR_MS);

/** The next speed in a direction; a speed between two places goes to the next place, not past it. */
export function nextSpeed(speed: number, direction: 1 | -1): number {
  const beyond =
    direction > 0 ? SPEEDS.find((one) => one > speed * 1.001) : SPEEDS.findLast((one) => one < speed * 0.999);
  return beyond ?? speed;
}

/** "1×", "20× slower", "2.5× faster". */
export function speedWords(speed: number): string {
  if (speed === 1) return '1×';
  return speed < 1 ? `${Number((1 / speed).toPrecision(2))}× slower` : `${Number(speed.toPrecision(2))}× faster`;
}

/** What a second in front of the page means in the run: "1 s here = 50 ms". */
export function secondWords(speed: number): string {
  return `1 s here = ${formatDuration(Math.round(speed * 1_000_000))}`;
}
