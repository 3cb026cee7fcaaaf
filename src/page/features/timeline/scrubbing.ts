/** Whether the user is dragging the timeline. Announcements are suppressed meanwhile. */
let isScrubbing = false;
let endedAtMs = Number.NEGATIVE_INFINITY;

export const scrubbing = {
  start(): void {
    isScrubbing = true;
  },
  end(): void {
    isScrubbing = false;
    endedAtMs = performance.now();
  },
  /** Stays true briefly after the drag, so that the result of the last seek is not announced. */
  isOn: (): boolean => isScrubbing || performance.now() - endedAtMs < 200,
};
