import type { Mark, SessionState } from '../../src/playback/types.ts';
import { msToMicros } from '../../src/simulation/kernel/time.ts';
import type { Scenario } from '../../src/simulation/scenarios/types.ts';
import { isShown } from '../../src/state/isShown.ts';
import type { Look, WatchedRun } from './watchedRun.ts';

/** At how many moments the run is asked. */
const MOMENTS = 40;

/** When a run of `scenario` first shows the answer to the question of `asked`, for those who look at it as `looks` says. */
export class AnswerShown {
  /** In milliseconds; undefined as long as it has not shown it. */
  atMs: number | undefined;
  readonly looks: readonly Look[];

  constructor(run: WatchedRun, scenario: Scenario, asked = scenario) {
    const { script, opensAtMs = 0, untilMs } = scenario;
    const marks = script.map(
      ({ atMs, ...command }, index): Mark => ({
        ...{ index, command, atMicros: msToMicros(atMs) },
        ...{ own: false, missed: false },
      }),
    );
    const promise = asked.shownWhen?.promise;
    this.looks = Array.from({ length: MOMENTS + 1 }, (_, moment): Look => {
      const atMs = opensAtMs + (moment * (untilMs - opensAtMs)) / MOMENTS;
      const look = () => {
        if (this.atMs !== undefined) return;
        const atMicros = run.simulation.nowMicros;
        const promises = promise === undefined ? [] : [{ id: promise, verdict: run.verdict(promise) }];
        const frame = { atMicros, figures: run.figures(), promises } as unknown as SessionState['frame'];
        const state = { frame, marks, viewMicros: atMicros, untilMicros: msToMicros(untilMs) };
        if (isShown(asked, state)) this.atMs = atMs;
      };
      return [atMs, look];
    });
  }
}
