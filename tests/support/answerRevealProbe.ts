import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { isAnswerRevealed } from '#page/state/runProgress.ts';
import type { SessionState, TimelineMark } from '#runs/playback/types.ts';
import type { CheckedRun, RunProbe } from './checkedRun.ts';

/** How many times the run is sampled. */
const SAMPLE_COUNT = 40;

/**
 * Finds when a run of `scenario` first reveals the answer to the question of `asked`. Pass `probes` to the run to sample
 * it.
 */
export class AnswerRevealProbe {
  /** Undefined until the answer is revealed. */
  atMs: number | undefined;
  readonly probes: readonly RunProbe[];

  constructor(run: CheckedRun, scenario: Scenario, asked = scenario) {
    const { script, opensAtMs = 0, untilMs } = scenario;
    const marks = script.map(
      ({ atMs, ...command }, index): TimelineMark => ({
        ...{ index, command, atMicros: msToMicros(atMs) },
        ...{ own: false, missed: false },
      }),
    );
    const promise = asked.shownWhen?.promise;
    this.probes = Array.from({ length: SAMPLE_COUNT + 1 }, (_, sample): RunProbe => {
      const atMs = opensAtMs + (sample * (untilMs - opensAtMs)) / SAMPLE_COUNT;
      const probe = () => {
        if (this.atMs !== undefined) return;
        const atMicros = run.simulation.nowMicros;
        const invariants = promise === undefined ? [] : [{ id: promise, verdict: run.verdict(promise) }];
        const frame = { atMicros, metrics: run.metrics(), invariants } as unknown as SessionState['frame'];
        const state = { frame, marks, viewMicros: atMicros, untilMicros: msToMicros(untilMs) };
        if (isAnswerRevealed(asked, state)) this.atMs = atMs;
      };
      return [atMs, probe];
    });
  }
}
