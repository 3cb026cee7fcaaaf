import type { Micros } from '../../kernel/types.ts';
import { toKernelScript } from '../../scenarios/scenario.ts';
import { type Change, doneAt } from './change.ts';
import { recordUntil } from './snapshots.ts';
import { begin, type LostRun, type Question, type Worth, worthOf } from './trial.ts';

/** Evaluates a change that is applied at the given time. */
export type Branch = (change: Change, atMicros: Micros) => Worth;

/** Runs the failing scenario once with snapshots. Each branch resumes from the last snapshot before its change. */
export function branchesOf(question: Question, failing: LostRun): Branch {
  const simulation = begin(question, failing.scenario);
  const rewind = recordUntil(simulation, failing.breaksMicros);
  return (change, atMicros) => {
    rewind(atMicros, toKernelScript(doneAt(failing.scenario, change, atMicros), question.world));
    return worthOf(question, failing, simulation);
  };
}
