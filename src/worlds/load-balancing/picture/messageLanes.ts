import type { LaneDescription } from '#engine/scene/spaceTime/laneWorld.ts';
import {
  ANSWER_LEGEND_ENTRY,
  getWorkingStatus,
  JOB_LEGEND_ENTRY,
  shortName,
} from '../../common/picture/laneHelpers.ts';
import { getCarriedJobs } from '../model/protocol/messages.ts';
import type { Distribution } from '../model/types.ts';

/** The lanes of the Messages view. */
export const lanes: LaneDescription<Distribution> = {
  shortName,
  getStatus: ({ kind, data }) =>
    kind === 'worker'
      ? data?.pods.length
        ? getWorkingStatus(data.pods.at(-1)!.id, 'pod')
        : getWorkingStatus(data?.working?.id)
      : undefined,
  getJobIds: (message) => ('itemId' in message ? [message.itemId] : getCarriedJobs(message).map(({ id }) => id)),
  legend: [JOB_LEGEND_ENTRY, ANSWER_LEGEND_ENTRY],
};
