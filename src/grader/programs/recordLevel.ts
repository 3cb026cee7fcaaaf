import { toRecordedRun } from '../../analysis/record.ts';
import { type RunOptions, startRun } from '../../analysis/run.ts';
import type { RecordedRun } from '../../narration/runHistory.ts';
import { msToMicros } from '../../simulation/kernel/time.ts';
import type { TraceEntry } from '../../simulation/kernel/types.ts';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { getWorld } from '../../worlds/registry/worlds.ts';
import { type Level, type Program, withProgram } from '../../worlds/shared/programs/program.ts';

const IDLE_CHECK_INTERVAL_MS = 1_000;
/** A run ends once it has been idle for this long, so that its last messages arrive. */
const MAX_IDLE_MS = 3_000;

/** Records a run until the level's time is up, or the program is idle. The result's scenario ends there. */
export function recordLevel(program: Program, level: Level, scenario: Scenario, options: RunOptions): RecordedRun {
  const shown = withProgram(getWorld(program.world)!, program);
  // Checks read only the trace, whose `jobLost` entries come from this checker.
  const world = { ...shown, metrics: [], checkers: shown.checkers.filter(({ id }) => id === 'noJobLost') };
  // The scenario may have the early end of another recording.
  const limitMs = program.isIdle ? level.untilMs : scenario.untilMs;
  const trace: TraceEntry[] = [];
  const onEntry: RunOptions['onEntry'] = (entry, view) => {
    trace.push(entry);
    options.onEntry?.(entry, view);
  };
  const simulation = startRun(scenario, world, { ...options, onEntry });
  let busyUntilMs = Math.max(0, ...scenario.script.map(({ atMs }) => atMs));
  let untilMs = 0;
  while (untilMs < Math.min(limitMs, busyUntilMs + MAX_IDLE_MS)) {
    untilMs = Math.min(limitMs, untilMs + IDLE_CHECK_INTERVAL_MS);
    simulation.runUntil(msToMicros(untilMs));
    if (untilMs > busyUntilMs && !program.isIdle?.(simulation.view)) busyUntilMs = untilMs;
  }
  return toRecordedRun(simulation, { ...scenario, untilMs }, world, trace);
}
