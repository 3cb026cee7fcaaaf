export { facts } from './explanations/result/index.ts';

/** Only a scenario with a bet has a verdict. */
export const verdicts = {};
