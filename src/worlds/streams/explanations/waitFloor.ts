import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { getRoundTripMs } from '../model/parameters.ts';
import { REQUEST_TIMEOUT_MS } from '../model/protocol/constants.ts';

/** In a healthy group, a record may wait behind a few others, each with its fetch and its write. */
const NORMAL_RECORDS_AHEAD = 4;

/** The shortest wait that is a harm. It allows for two of the protocol's fixed timeouts, however fast the records are. */
export const getWaitFloorMs = ({ processingMs, linkMs }: Parameters): number =>
  NORMAL_RECORDS_AHEAD * (Number(processingMs) + 2 * getRoundTripMs(Number(linkMs))) + 2 * REQUEST_TIMEOUT_MS;
