let isAsked = false;

/** Someone pressed *Start* on the way to a room: its run plays as soon as it is open, unless it asks something first. */
export const starting = {
  ask(): void {
    isAsked = true;
  },
  /** Whether it was asked for; a second room is another matter. */
  take(): boolean {
    const was = isAsked;
    isAsked = false;
    return was;
  },
};
