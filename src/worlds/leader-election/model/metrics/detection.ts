import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { addDuration, type Durations, emptyDurations, slideWindow } from '#engine/simulation/metrics/slidingWindow.ts';
import type { ActingLeader } from '../protocol/actingLeaders.ts';
import type { Entry, Kind } from '../types.ts';

/** Failure detection statistics: time to detect a failed leader, and false positives. */
export type Detection = {
  /** Acting leaders that crashed or were paused, and that nobody suspects yet. */
  readonly unnoticed: readonly { readonly who: Address; readonly sinceMicros: Micros }[];
  readonly timeToDetect: Durations;
  readonly lastMicros: Micros | undefined;
  /** Suspicions of a coordinator that was acting as leader at the time, counted once per observer. */
  readonly falseSuspicions: number;
};

export function createDetection(): Detection {
  return { unnoticed: [], timeToDetect: emptyDurations(), lastMicros: undefined, falseSuspicions: 0 };
}

export const DETECTION_KINDS: readonly Kind[] = [
  'crashed',
  'paused',
  'restarted',
  'resumed',
  'leaderSuspected',
  'leaseExpired',
];

/** Applies a trace entry. `acting` lists the leaders before that entry. */
export function updateDetection(before: Detection, entry: Entry, acting: readonly ActingLeader[]): Detection {
  const { kind, address, atMicros, data } = entry;
  switch (kind) {
    case 'crashed':
    case 'paused': {
      const isLeader = acting.some(({ who }) => who === address);
      if (!isLeader) return before;
      return { ...before, unnoticed: [...before.unnoticed, { who: address, sinceMicros: atMicros }] };
    }
    case 'restarted':
    case 'resumed':
      return removeUndetected(before, address);
    case 'leaderSuspected':
      return recordSuspicion(before, data.who, entry, acting);
    case 'leaseExpired':
      // A standby that expires a lease by its own clock has already reported `leaderSuspected`.
      return data.judgedBy === 'service' ? recordSuspicion(before, data.holder, entry, acting) : before;
    default:
      return before;
  }
}

function removeUndetected(detection: Detection, who: Address): Detection {
  const unnoticed = detection.unnoticed.filter((leader) => leader.who !== who);
  return unnoticed.length === detection.unnoticed.length ? detection : { ...detection, unnoticed };
}

function recordSuspicion(
  before: Detection,
  who: Address,
  { atMicros }: Entry,
  acting: readonly ActingLeader[],
): Detection {
  if (acting.some((leader) => leader.who === who)) return { ...before, falseSuspicions: before.falseSuspicions + 1 };
  const failed = before.unnoticed.find((leader) => leader.who === who);
  if (failed === undefined) return before;
  const lastMicros = atMicros - failed.sinceMicros;
  const timeToDetect = addDuration(slideWindow(before.timeToDetect, atMicros), atMicros, lastMicros);
  return { ...removeUndetected(before, who), lastMicros, timeToDetect };
}
