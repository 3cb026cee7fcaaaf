import type { Address, Micros } from '../../../kernel/types.ts';
import { addDuration, type Durations, noDurations, slide } from '../../../measures/window.ts';
import type { ActingLeader } from '../protocol/actingLeaders.ts';
import type { Entry, Kind } from '../types.ts';

/** How soon the others notice that a leader is gone, and how many times they are wrong. */
export type Detection = {
  /** Leaders that crashed or were paused while they acted, and that nobody suspects yet. */
  readonly unnoticed: readonly { readonly who: Address; readonly sinceMicros: Micros }[];
  readonly timeToDetect: Durations;
  readonly lastMicros: Micros | undefined;
  /** Suspicions of a coordinator that was acting as leader at that instant. Each observer counts. */
  readonly falseSuspicions: number;
};

export function noDetection(): Detection {
  return { unnoticed: [], timeToDetect: noDurations(), lastMicros: undefined, falseSuspicions: 0 };
}

export const DETECTION_KINDS: readonly Kind[] = [
  'crashed',
  'paused',
  'restarted',
  'resumed',
  'leaderSuspected',
  'leaseExpired',
];

/** After an entry; `acting` has the leaders before it. */
export function followDetection(before: Detection, entry: Entry, acting: readonly ActingLeader[]): Detection {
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
      return without(before, address);
    case 'leaderSuspected':
      return noticed(before, data.who, entry, acting);
    case 'leaseExpired':
      // A standby that ends a lease by its own clock has already reported its suspicion.
      return data.judgedBy === 'service' ? noticed(before, data.holder, entry, acting) : before;
    default:
      return before;
  }
}

function without(detection: Detection, who: Address): Detection {
  const unnoticed = detection.unnoticed.filter((one) => one.who !== who);
  return unnoticed.length === detection.unnoticed.length ? detection : { ...detection, unnoticed };
}

function noticed(before: Detection, who: Address, { atMicros }: Entry, acting: readonly ActingLeader[]): Detection {
  if (acting.some((one) => one.who === who)) return { ...before, falseSuspicions: before.falseSuspicions + 1 };
  const gone = before.unnoticed.find((one) => one.who === who);
  if (gone === undefined) return before;
  const lastMicros = atMicros - gone.sinceMicros;
  const timeToDetect = addDuration(slide(before.timeToDetect, atMicros), atMicros, lastMicros);
  return { ...without(before, who), lastMicros, timeToDetect };
}
