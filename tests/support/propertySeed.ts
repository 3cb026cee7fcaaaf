import * as fc from 'fast-check';

// A fixed seed makes every failure of a property test reproducible. Set TEST_SEED to try other cases.
fc.configureGlobal({ seed: Number(process.env.TEST_SEED ?? 20_260) });
