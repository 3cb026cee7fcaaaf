import type { RecordedRun } from '#engine/narration/runHistory.ts';
import type { Simulation } from '#engine/simulation/kernel/simulation.ts';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { Scenario, ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { type Direction, type Level, type Program, withProgram } from '#worlds/common/programs/program.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { toRecordedRun } from '../../analysis/record.ts';
import { type RunOptions, startRun } from '../../analysis/run.ts';

const IDLE_CHECK_INTERVAL_MS = 1_000;
/** A run ends once it has been idle for this long, so that its last messages arrive. */
const MAX_IDLE_MS = 3_000;

/** Returns the commands as a script, with which the run repeats without its director. */
function followDirections(simulation: Simulation, directions: Iterable<Direction>): readonly ScenarioEntry[] {
  const script: ScenarioEntry[] = [];
  for (const direction of directions) {
    if (direction.do === undefined) {
      const { forMs, until = () => false } = direction;
      const endMicros = simulation.nowMicros + msToMicros(forMs);
      while (!until()) if (!simulation.stepUntil(endMicros)) break;
      if (!until()) simulation.runUntil(endMicros);
    } else {
      const atMicros = simulation.nowMicros + 1;
      script.push({ atMs: microsToMs(atMicros), ...direction });
      simulation.schedule({ atMicros, command: direction });
      simulation.runUntil(atMicros);
    }
  }
  return script;
}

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
  if (level.direct && scenario.script.length === 0) {
    const script = followDirections(simulation, level.direct(simulation.view, scenario.seed, trace));
    const endMs = Math.ceil(microsToMs(simulation.nowMicros));
    simulation.runUntil(msToMicros(endMs));
    return toRecordedRun(simulation, { ...scenario, script, untilMs: endMs }, world, trace);
  }
  let busyUntilMs = Math.max(0, ...scenario.script.map(({ atMs }) => atMs));
  let untilMs = 0;
  while (untilMs < Math.min(limitMs, busyUntilMs + MAX_IDLE_MS)) {
    untilMs = Math.min(limitMs, untilMs + IDLE_CHECK_INTERVAL_MS);
    simulation.runUntil(msToMicros(untilMs));
    if (untilMs > busyUntilMs && !program.isIdle?.(simulation.view)) busyUntilMs = untilMs;
  }
  return toRecordedRun(simulation, { ...scenario, untilMs }, world, trace);
}
