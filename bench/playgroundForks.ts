import { createPlaygroundReader } from '../src/features/player/readout/meters.ts';
import { describeHelp } from '../src/forks/help/describeHelp.ts';
import { findWhatHelps } from '../src/forks/help/whatHelps.ts';
import { toPlaygroundRun } from '../src/forks/playgroundRun.ts';
import { Twin } from '../src/forks/twin/twin.ts';
import { getSampleMicros } from '../src/playback/alarms.ts';
import type { Session } from '../src/playback/session.ts';
import { runInSlices } from '../src/ui/runInSlices.ts';
import type { Playground } from '../src/worlds/shared/picture/playground.ts';

const SLICE_MS = 8;

/** The elapsed time from the status line's *Why?* to the worded offers. Undefined if no alarm is raised. */
export async function measureOffersMs(session: Session, playground: Playground): Promise<number | undefined> {
  const alarm = createPlaygroundReader(session, playground)().status?.alarm;
  if (alarm === undefined) return undefined;
  const { viewMicros, opened, world } = session.getState();
  const startMs = performance.now();
  const task = findWhatHelps(toPlaygroundRun(session, playground), {
    alarm,
    nowMicros: viewMicros,
    usual: opened.parameters,
  });
  await new Promise((resolve) => runInSlices(task, SLICE_MS, (sections) => resolve(describeHelp(sections, world))));
  return performance.now() - startMs;
}

/** Returns a frame's work for the twin, which catches up whenever the playhead has passed a sample. */
export function createTwinUpdater(session: Session, playground: Playground): () => void {
  let twin: Twin | undefined;
  let lastSample: number | undefined;
  return () => {
    const { viewMicros, scenario } = session.getState();
    const sample = Math.ceil(viewMicros / getSampleMicros(scenario));
    if (sample === lastSample) return;
    lastSample = sample;
    twin = Twin.of(toPlaygroundRun(session, playground), viewMicros, twin);
    if (twin === undefined) throw new Error('The run has no twin to measure.');
    for (const _ of twin.catchUp(viewMicros));
    twin.read(viewMicros);
  };
}
