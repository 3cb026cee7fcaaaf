import { closeSync, openSync, readFileSync } from 'node:fs';
import { capitalize } from '#common/utils/text.ts';
import {
  LimitError,
  ProgramError,
  type ProgramHost,
  type ProgramInput,
  type ProgramOutput,
  type ProgramWarning,
} from '#engine/simulation/programs/protocol.ts';
import type { CodeError } from '#runs/grader/ruleCodeError.ts';
import { getCallNames, type Program } from '#worlds/common/programs/program.ts';
import { COMMON_CALLS } from '#worlds/common/programs/tapeSchema.ts';
import type { RuleHost } from '../context.ts';
import { DEFAULT_TIMEOUTS, openLines } from '../program.ts';
import { openFifoLines } from './fifoLines.ts';
import type { CompiledProgram } from './language.ts';
import { StartupError } from './replayRecorder.ts';

const HOST_ENV = {
  // `Parallel.ForEachAsync` takes its default limit from this, and a grade must not depend on the machine.
  DOTNET_PROCESSOR_COUNT: '4',
  // A killed process would leave its diagnostic sockets in the temporary folder.
  DOTNET_EnableDiagnostics: '0',
  DOTNET_gcConcurrent: '0',
};

type Question = ProgramInput | { readonly kind: 'warnings' };

type Refusal = { readonly mistake: CodeError; readonly isAtStartup?: boolean; readonly isLimit?: boolean };

export const getClassName = (program: Program): string => capitalize(program.id);

/** Explains the crashes that the host can't report itself, from what .NET wrote to stderr. */
function toCrashError(stderr: string): ProgramError {
  if (/Stack ?overflow/i.test(stderr))
    return new ProgramError('Your program overflowed the stack. Does a method call itself endlessly?');
  if (/Out ?of ?memory/i.test(stderr))
    return new LimitError(
      'Your program ran out of memory. All its processes share 256 MB. Does a collection keep growing?',
    );
  const [firstLine] = stderr.trim().split('\n');
  // Something else may have killed it, so this is no evidence of a bug.
  return new LimitError(`.NET exited while running your program. ${firstLine}`.trim());
}

function toRefusalError({ mistake: { sentence, line }, isAtStartup, isLimit }: Refusal): ProgramError {
  if (isAtStartup) return new StartupError(sentence, line);
  return isLimit ? new LimitError(sentence, line) : new ProgramError(sentence, line);
}

/** Runs an assembly that was compiled with `csharp/host`. One .NET process serves all runs, until a mistake ends it. */
export function startCSharpHost(assemblyPath: string, program: Program, host: RuleHost): CompiledProgram {
  const callNames = new Set([...getCallNames(program), ...COMMON_CALLS, ...(program.library?.callNames ?? [])]);
  // The host has a watchdog for loops and blocked threads, so this limit is only the last resort.
  const timeoutMs = (host.timeouts ?? DEFAULT_TIMEOUTS).firstAnswerMs;
  const command = ['dotnet', assemblyPath, '--grade', getClassName(program)] as const;
  const stderrPath = `${assemblyPath}.stderr`;
  let child = start();
  let hasFailed = false;
  let isClosed = false;

  function start(): ReturnType<typeof openLines> {
    const stderr = openSync(stderrPath, 'w');
    const lines = openFifoLines(command, host.folder, HOST_ENV, stderr) ?? openLines(command, host, HOST_ENV, stderr);
    let closed: Promise<void> | undefined;
    return { ...lines, close: () => (closed ??= lines.close().then(() => closeSync(stderr))) };
  }

  function fail(error: ProgramError): never {
    hasFailed = true;
    void child.close();
    throw error;
  }

  function throwIfClosed(): void {
    if (isClosed) throw new LimitError('Your program was stopped.');
  }

  function ask<Answer>(question: Question): Answer {
    throwIfClosed();
    child.send(JSON.stringify(question));
    const received = child.receive(performance.now() + timeoutMs);
    if (received === undefined) fail(new LimitError(`Your program didn’t respond within ${timeoutMs / 1_000} s.`));
    if ('ended' in received) fail(toCrashError(readFileSync(stderrPath, 'utf8')));
    if (!/^\{"(?:calls|warnings|mistake)":/.test(received.line))
      fail(new ProgramError(`Your program printed “${received.line.slice(0, 80)}” outside the simulation.`));
    const answer = JSON.parse(received.line);
    if (answer.mistake !== undefined) fail(toRefusalError(answer));
    return answer;
  }

  function step(input: ProgramInput): ProgramOutput {
    const output = ask<ProgramOutput>(input);
    const foreign = output.calls.find(({ name }) => !callNames.has(name));
    if (foreign === undefined) return output;
    throw new ProgramError(
      `A ${program.id} can’t use this client. Keep the starter’s constructor parameters.`,
      foreign.line,
    );
  }

  const listWarnings = () => ask<{ warnings: readonly ProgramWarning[] }>({ kind: 'warnings' }).warnings;

  return {
    async open(): Promise<ProgramHost> {
      if (hasFailed) await child.close();
      throwIfClosed();
      if (hasFailed) child = start();
      hasFailed = false;
      // A reset has no answer, so the host collects its garbage while the next run is prepared.
      return { step, listWarnings, close: () => child.send(JSON.stringify({ kind: 'reset' })) };
    },
    close() {
      isClosed = true;
      return child.close();
    },
  };
}
