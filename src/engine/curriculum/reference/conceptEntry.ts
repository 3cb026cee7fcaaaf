/** A concept that the lessons use, with its trade-offs. */
export type ConceptEntry = {
  readonly id: string;
  readonly name: string;
  /** Other names that people search for. Case, hyphens and plurals need none. */
  readonly aliases?: readonly string[];
  /** A challenge is a difficulty that you have; a pattern is something that you can do. */
  readonly kind: 'challenge' | 'pattern';
  readonly what: string;
  /** When to use it; for a challenge: where you meet it. */
  readonly when: string;
  /** When not to; for a challenge: where it does not arise. */
  readonly whenNot: string;
  readonly costs: string;
  /** Id of the preset that shows it, if there is one. */
  readonly scenario?: string;
  readonly related?: readonly string[];
};
