import type { UnsimulatedFailures } from '../failureTexts.ts';
import { databases } from './databases.ts';
import { elections } from './elections.ts';
import { jobFrameworks } from './jobFrameworks.ts';
import { loadBalancers } from './loadBalancers.ts';
import { messaging } from './messaging.ts';
import { services } from './services.ts';

/** The failures that have a page, but no detector and no example. Their fixes are those of the world in their id. */
export const unsimulatedFailures: UnsimulatedFailures = {
  ...messaging,
  ...jobFrameworks,
  ...databases,
  ...services,
  ...loadBalancers,
  ...elections,
};
