import type { MayBreak } from '../../scenarios/mayBreak.ts';
import { distributionParameters, getParameter } from './parameters.ts';
import type { Distribution } from './types.ts';

/** How long jobs wait depends on every setting but the looks of the cards. No setting loses a job. */
export const MAY_BREAK: MayBreak<Distribution> = Object.fromEntries(
  distributionParameters
    .filter((parameter) => parameter !== getParameter('showSizes'))
    .map(({ name }) => [name, ['noIdleBesideQueue', 'answeredInTime']]),
);
