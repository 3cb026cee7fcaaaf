/** With any `TEST_RUNS`, a sweep takes all its seeds and combinations instead of a sample. */
export const IS_FULL_SWEEP = process.env.TEST_RUNS !== undefined;
