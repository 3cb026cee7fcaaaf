import type { Tone } from '#engine/scene/scene.ts';
import type { LaneDescription, LaneStatus } from '#engine/scene/spaceTime/laneWorld.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { ANSWER_LEGEND_ENTRY, JOB_LEGEND_ENTRY } from '../../common/picture/laneHelpers.ts';
import { LONG_BACKLOG } from '../model/parameters.ts';
import { findRequest, listRequestIds, QUEUE } from '../model/protocol/messages.ts';
import { countWaitingJobs } from '../model/protocol/queue.machine.ts';
import type { WebApp } from '../model/types.ts';

/** "server 2", "job queue". */
export const getShortName = (address: Address): string => (address === QUEUE ? 'job queue' : address.replace('-', ' '));

type Overload = { readonly labels: readonly [long: string, short: string]; readonly tone: Tone };

/** By the state of an app server or of the database. A band for each request would be too short to read. */
export const OVERLOADS: { readonly [state: string]: Overload | undefined } = {
  saturated: { labels: ['all threads busy', 'busy'], tone: 'suspect' },
  full: { labels: ['queue full', 'full'], tone: 'failed' },
  behind: { labels: ['queries pile up', 'behind'], tone: 'suspect' },
};

const BACKLOG: LaneStatus = { labels: ['long backlog', 'backlog'], tone: 'suspect' };

/** The lanes of the Messages view. It opens with one request's path in front of the others. */
export const lanes: LaneDescription<WebApp> = {
  shortName: getShortName,
  getStatus: ({ kind, data, state }) =>
    kind === 'queue' && data && countWaitingJobs(data) > LONG_BACKLOG ? BACKLOG : OVERLOADS[state],
  getJobIds: listRequestIds,
  getLaneAppearance(message) {
    const request = findRequest(message);
    if (request === undefined) return undefined;
    const isReply = message.kind === 'response' || message.kind === 'answer';
    return { ...(isReply ? ANSWER_LEGEND_ENTRY : JOB_LEGEND_ENTRY).appearance, job: { id: request.id } };
  },
  legend: [{ ...JOB_LEGEND_ENTRY, label: 'a request on its way' }, ANSWER_LEGEND_ENTRY],
};
