import { ANSWER, JOB, shortName, workOn } from '../../jobs/lanes.ts';
import type { LaneDescription } from '../../stage/spaceTime/laneWorld.ts';
import type { Distribution } from './types.ts';

/** The lanes of the Messages view. */
export const lanes: LaneDescription<Distribution> = {
  shortName,
  standing: ({ kind, data }) => (kind === 'worker' ? workOn(data?.working?.id) : undefined),
  legend: [JOB, ANSWER],
};
