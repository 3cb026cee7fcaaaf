import { mkdirSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { capitalize } from '#common/utils/text.ts';
import { MICROS_PER_SECOND } from '#engine/simulation/kernel/time.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import { ProgramError, type ProgramInput, type ProgramOutput } from '#engine/simulation/programs/protocol.ts';
import { getProgramWorld } from '#runs/grader/programs/levels.ts';
import type { CodeError } from '#runs/grader/ruleCodeError.ts';
import type { Harm, Level } from '#worlds/common/programs/program.ts';
import type { ProgramFile, ReplayRecorder } from './language.ts';
import { toPlainLine } from './report.ts';

/** A mistake that was found before any of the program ran, so there is nothing to replay. */
export class StartupError extends ProgramError {}

/** A step that ended in a mistake has no output. */
type Step = { readonly input: ProgramInput; output?: ProgramOutput };
type Fault = { readonly beforeStep: number; readonly entry: TraceEntry };
type Run = { readonly title: string; readonly steps: Step[]; readonly faults: Fault[] };

/** The faults that levels inject, and their repairs. */
const FAULT_KINDS = new Set([
  'crashed',
  'restarted',
  'paused',
  'resumed',
  'slowed',
  'skewed',
  'partitioned',
  'healed',
  'linkCut',
  'linkMended',
  'linkSlowed',
  'messageDelayed',
  'outageBegan',
  'outageEnded',
  'parameterChanged',
]);
/** Any other drop follows from a fault that is already listed. */
const INJECTED_DROPS: readonly unknown[] = ['byHand', 'lost'];

function isFault({ kind, address, data }: TraceEntry, steps: readonly Step[]): boolean {
  if (kind === 'messageDropped') return INJECTED_DROPS.includes(data.reason);
  if (!FAULT_KINDS.has(kind)) return false;
  // The replay itself prints the program's own exits and its restarts.
  const lastStep = steps.findLast(({ input }) => input.process === address);
  if (kind === 'crashed') return lastStep?.output?.exit === undefined;
  return kind !== 'restarted' || lastStep === undefined;
}

/** Saves the failure that the terminal reports, for `csharp/host/SavedRun.cs`. */
export function createReplayRecorder(file: ProgramFile, className: string, projectName: string): ReplayRecorder {
  // Git ignores `obj`.
  const path = join(dirname(file.path), '.lockstep', 'obj', 'replays', `${file.program.id}.json`);
  const fileName = basename(file.path);
  /** A level stops at its first failure, so its last run is the one that failed. */
  const lastRuns = new Map<Level, Run>();
  let currentRun: Run | undefined;
  let savedRun: Run | undefined;
  let status: 'nothing' | 'saved' | 'unwritable' = 'nothing';

  function save(summary: string, run?: Run): void {
    savedRun = run;
    const world = getProgramWorld(file.program);
    const faults = run?.faults.flatMap(({ beforeStep, entry }) => {
      const text = world.describeEntry(entry)?.text;
      return text === undefined
        ? []
        : { beforeStep, seconds: entry.atMicros / MICROS_PER_SECOND, text: toPlainLine(text) };
    });
    try {
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(
        path,
        JSON.stringify({ className, summary: toPlainLine(summary), steps: run?.steps ?? [], faults }),
      );
      status = run ? 'saved' : 'nothing';
    } catch {
      status = run ? 'unwritable' : 'nothing';
    }
  }

  function saveFailure(run: Run, failure: Harm | CodeError): void {
    const time = 'atMicros' in failure ? ` at ${(failure.atMicros / MICROS_PER_SECOND).toFixed(1)} s` : '';
    save(`${run.title}${time}: ${failure.sentence}`, run);
  }

  return {
    record: (level, seed, open) => async () => {
      const host = await open();
      const steps: Step[] = [];
      const faults: Fault[] = [];
      const name = level.plan ? 'a run with random faults' : `run ${seed} of ${level.title}`;
      currentRun = { title: `${fileName} failed ${name}`, steps, faults };
      if (level.plan === undefined) lastRuns.set(level, currentRun);
      return {
        ...host,
        onEntry(entry) {
          if (isFault(entry, steps)) faults.push({ beforeStep: steps.length, entry });
        },
        step(input) {
          const step: Step = { input };
          steps.push(step);
          try {
            step.output = host.step(input);
            return step.output;
          } catch (error) {
            if (error instanceof StartupError) currentRun = undefined;
            throw error;
          }
        },
      };
    },
    update(grade, mistake) {
      if (mistake && currentRun) return saveFailure(currentRun, mistake);
      const firstUnpassed = grade.find(({ status }) => status !== 'passed');
      if (firstUnpassed === undefined)
        return save(`${fileName} passed when it was last graded, so there's no failure to replay.`);
      const run = lastRuns.get(firstUnpassed.level);
      if (firstUnpassed.status !== 'failed' || run === savedRun) return;
      saveFailure(run!, firstUnpassed.shownRun!.harms.find(Boolean)!);
    },
    saveBug: (failure) => currentRun && saveFailure(currentRun, failure),
    reset() {
      currentRun = undefined;
      status = 'nothing';
    },
    findAdvice(runName = 'this run') {
      if (status === 'nothing') return undefined;
      if (status === 'unwritable')
        return `${capitalize(runName)} wasn’t saved for debugging, because ${path} can’t be written.`;
      return `To debug ${runName}, press F5 in your IDE, or replay it with: dotnet run --project "${projectName}"`;
    },
  };
}
