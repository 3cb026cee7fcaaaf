import type { ScenarioEntry } from './types.ts';

/** The parameters that limit a world's jobs or requests. 0 is no limit. */
export const JOB_LIMITS = ['itemCount', 'operationCount'];

/** Such an entry only keeps jobs coming. It belongs to the scenario, and is neither a user's action nor a cause of harm. */
export const liftsJobLimit = ({ parameter, value }: ScenarioEntry): boolean =>
  JOB_LIMITS.some((name) => name === parameter) && value === 0;
