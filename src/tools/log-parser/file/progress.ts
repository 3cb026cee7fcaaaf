/** Receives the share of the work that is done, from 0 to 1. */
export type OnProgress = (share: number) => void;

export const LINES_PER_REPORT = 5_000;

/** Maps the progress of one step to the range that it has in the whole. */
export const scaleProgress =
  (onProgress: OnProgress, from: number, to: number): OnProgress =>
  (share) =>
    onProgress(from + Math.min(1, share) * (to - from));

/** Passes the items on, and now and then reports how many of about `total` have been taken. */
export function* trackProgress<Item>(items: Iterable<Item>, total: number, onProgress: OnProgress): Generator<Item> {
  let count = 0;
  for (const item of items) {
    if (++count % LINES_PER_REPORT === 0) onProgress(count / total);
    yield item;
  }
}

export function countLines(text: string): number {
  let count = 1;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) count++;
  return count;
}
