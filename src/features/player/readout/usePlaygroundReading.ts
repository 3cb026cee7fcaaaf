import { useSyncExternalStore } from 'react';
import type { Session } from '../../../playback/session.ts';
import type { Frame } from '../../../playback/types.ts';
import { getPlayground } from '../../../state/worldModules.ts';
import type { MetricId } from '../../../worlds/registry/metricIds.ts';
import type { Playground } from '../../../worlds/shared/picture/playground.ts';
import { useSessionStore } from '../../panels/useSession.ts';
import { createPlaygroundReader, type PlaygroundReading } from './meters.ts';

/** The meters and the alarms. They aren't throttled, so that they change in the same frame as the picture. */
export function usePlaygroundReading(): PlaygroundReading {
  const session = useSessionStore();
  return useSyncExternalStore(session.subscribe, () => getPlaygroundReading(session));
}

const readers = new WeakMap<Session, { readonly playground: Playground; readonly read: () => PlaygroundReading }>();

/** The meters and the status line share one reading, so that the run's past is replayed only once. */
export function getPlaygroundReading(session: Session): PlaygroundReading {
  const playground = getPlayground(session.getState().scenario);
  if (readers.get(session)?.playground !== playground)
    readers.set(session, { playground, read: createSnapshotGetter(session, playground) });
  return readers.get(session)!.read();
}

/** The snapshot keeps its identity until something that is shown changes. */
function createSnapshotGetter(session: Session, playground: Playground): () => PlaygroundReading {
  const read = createPlaygroundReader(session, playground);
  const toKey = ({ meters, sampleCount, raised, status }: PlaygroundReading) =>
    JSON.stringify([meters, sampleCount, raised, status?.text]);
  let frame: Frame | undefined;
  // A slow device opens a run over several frames, and what it passes on the way, such as the first election, is no harm.
  let reading: PlaygroundReading = {
    meters: read().meters.map((meter) => ({ ...meter, isAlarming: false })),
    sampleCount: 0,
    raised: [],
    status: undefined,
  };
  let key = toKey(reading);
  return () => {
    const state = session.getState();
    if (state.frame === frame) return reading;
    frame = state.frame;
    const next = state.pendingSeekMicros === undefined ? read() : withValues(reading, frame);
    const nextKey = toKey(next);
    if (nextKey !== key) [reading, key] = [next, nextKey];
    return reading;
  };
}

/** During a long seek only the numbers follow the picture, because the rest needs samples of the run's past. */
const withValues = ({ meters, ...alarms }: PlaygroundReading, { metrics }: Frame): PlaygroundReading => ({
  meters: meters.map((reading) => ({ ...reading, value: metrics.get(reading.meter.metricId as MetricId)?.value ?? 0 })),
  ...alarms,
});
