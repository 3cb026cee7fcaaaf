import { findPlayableLevel, type Level, type Program } from '#worlds/common/programs/program.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import type { CodeEvent, ProgramRequest } from '../messages.ts';
import type { Engine } from '../sandbox/sandbox.ts';
import { tryPlan } from '../search/tryPlan.ts';
import { getLevelScenario, gradeLevel, nameLevel, replayProgram, runProgram, toMistake } from './levels.ts';
import { compileProgram, type OpenHost } from './runtime.ts';

/** A link can set a load at which each event is slow, so the limit on events alone doesn't bound a replay. */
const MAX_REPLAY_MS = 5_000;

let lastCompiled: { readonly program: Program; readonly code: string; readonly open: OpenHost } | undefined;

/** A thread gets the same code with each batch. */
function compileCached(engine: Engine, program: Program, code: string): OpenHost {
  if (lastCompiled?.program !== program || lastCompiled.code !== code)
    lastCompiled = { program, code, open: compileProgram(engine, program, code) };
  return lastCompiled.open;
}

/** Grades or records a program. `onRun` is called before each run. */
export async function* handleProgramRequest(
  request: ProgramRequest,
  engine: Engine,
  onRun: () => void,
): AsyncGenerator<CodeEvent, void> {
  const program = findProgram(request.exercise)!;
  /** Unset until the code has compiled, because a syntax error belongs to no level. */
  let runningLevel: Level | undefined;
  const compile = (code: string, level?: Level): OpenHost => {
    const open = compileCached(engine, program, code);
    runningLevel = level;
    return () => {
      onRun();
      return open();
    };
  };
  const startedMs = performance.now();
  const isOverdue = () => performance.now() - startedMs > MAX_REPLAY_MS;
  try {
    if (request.do === 'tryPlan') {
      yield { kind: 'planTried', outcome: await tryPlan(program, request.plan, compile(request.code), request.code) };
    } else if (request.do === 'grade') {
      const { code, firstSeed, lastSeed } = request;
      const level = findPlayableLevel(program, request.level)!;
      const { failed, warnings } = await gradeLevel(program, level, compile(code, level), lastSeed, firstSeed);
      yield {
        kind: 'graded',
        level: level.id,
        failedSeed: failed?.scenario.seed,
        harm: failed?.harms.find(Boolean),
        ...(warnings.length > 0 && { warnings }),
      };
    } else {
      const { code, of } = request;
      const level = findPlayableLevel(program, request.level, request.plan)!;
      const scenario = typeof of === 'number' ? getLevelScenario(program, level, of) : of;
      const run =
        code === undefined
          ? replayProgram(program, level, scenario, isOverdue)
          : await runProgram(program, level, { ...scenario, code }, compile(code, level));
      yield { kind: 'taped', run };
    }
  } catch (error) {
    const isBadTape = request.code === undefined;
    const sentence = isOverdue()
      ? 'This recording takes too long to replay.'
      : 'This recording doesn’t match the run in the link.';
    const mistake = isBadTape ? { sentence } : toMistake(error);
    yield { kind: 'mistake', mistake: runningLevel ? nameLevel(mistake, runningLevel) : mistake };
  }
  yield { kind: 'over' };
}
