/*
 * Bets and choices are stored as indexes, which only mean something beside the options that the user saw. A question whose meaning
 * changes therefore gets a new revision, and with it a new key. Answers under its earlier keys stay in storage, and are never read.
 * `tests/released/questions.json` pins the text behind each released key.
 */

/** By preset: the current revision of its question, if that isn't the first. */
export const QUESTION_REVISIONS: Record<'bet' | 'choice', ReadonlyMap<string, number>> = {
  bet: new Map([
    // The first key holds bets on two questions: when all jobs are done (up to 1.3.0), and how the retries arrive (1.4.0).
    ['herd', 2],
    // The first keys also hold bets from 1.0.0, whose options were other durations.
    ['defaults-consul', 2],
    ['defaults-etcd', 2],
    ['defaults-zookeeper', 2],
  ]),
  choice: new Map(),
};
