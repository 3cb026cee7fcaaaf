import type { RecordedRun } from '#engine/narration/runHistory.ts';

/** The one trace that is held, and the run that it belongs to. */
let held: { readonly owner: RecordedRun; readonly recorded: RecordedRun } | undefined;

/** Frees the held trace. Call it before recording another. */
export function releaseHeldTrace(): void {
  held = undefined;
}

/**
 * The same run, but its trace and final state are only held until another run's are needed. After that, `record` plays
 * it again on demand. An answer keeps dozens of replays, and rarely reads their traces a second time.
 */
export function withReleasableTrace(recorded: RecordedRun, record: () => RecordedRun): RecordedRun {
  const { scenario, world, broken, bands } = recorded;
  const owner = createOwner({ scenario, world, broken, bands }, record);
  held = { owner, recorded };
  return owner;
}

/** A function of its own, so that its closures can't capture the trace. */
function createOwner(kept: Omit<RecordedRun, 'entries' | 'end' | 'fold'>, record: () => RecordedRun): RecordedRun {
  function load(): RecordedRun {
    if (held?.owner !== owner) {
      releaseHeldTrace();
      held = { owner, recorded: record() };
    }
    return held.recorded;
  }
  const owner: RecordedRun = {
    ...kept,
    get entries() {
      return load().entries;
    },
    get end() {
      return load().end;
    },
    fold: (id) => load().fold(id),
  };
  return owner;
}
