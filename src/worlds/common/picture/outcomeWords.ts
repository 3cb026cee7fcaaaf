/** How a story's first screen tells an outcome to a newcomer. Its only name is still its meter's noun. */
export type OutcomeWords = {
  /** `{}` stands for "11 jobs", "only 1 job" or a duration, and `{were}` agrees with it. */
  readonly event: string;
  /** Its absence, if `event` doesn't work with "no jobs". */
  readonly none?: string;
  /** A single case, if `event` counts repeats. */
  readonly one?: string;
  /** What `{}` counts, if not jobs. */
  readonly noun?: string;
  /** A harm whose cases end up on this meter too. */
  readonly follows?: string;
  /** The catalogue's harms whose failures can explain it, if not the one with the meter's id. */
  readonly harmIds?: readonly string[];
};

/** The meters count every repeat, and one job may have several. */
export const repeats = (noun: string, verb: string): OutcomeWords => ({
  event: `${noun}s were ${verb} {}`,
  one: `a ${noun} was ${verb} twice`,
  none: `no ${noun} took effect twice`,
  noun: 'extra time',
});

/** The words that several worlds share. */
export const WORDS = {
  done: { event: '{} {were} done' },
  answered: { event: '{} {were} answered', noun: 'request' },
  lost: { event: '{} {were} lost' },
  doneTwice: repeats('job', 'done'),
  givenUp: { event: 'workers gave up on {}', none: 'no job was given up' },
  backlog: { event: '{} {were} unfinished', none: 'no work piled up' },
  wait: { event: 'the longest wait reached {}', none: 'waits stayed short' },
  downtime: { event: 'there was no leader for {}', none: 'there was always a leader' },
} satisfies Record<string, OutcomeWords>;
