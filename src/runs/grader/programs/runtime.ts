import type { JSValueHandle, QuickJS } from 'quickjs-wasi';
import { capitalize } from '#common/utils/text.ts';
import {
  LimitError,
  ProgramError,
  type ProgramHost,
  type ProgramInput,
  type ProgramOutput,
  type ProgramWarning,
} from '#engine/simulation/programs/protocol.ts';
import { getCallNames, type Program } from '#worlds/common/programs/program.ts';
import { formatCSharpPointer, isCSharp } from '../csharpDetection.ts';
import { describeCallLimit, type GuestSpec, PROGRAM_FILE } from '../guest/contract.ts';
import { type CodeError, RuleCodeError } from '../ruleCodeError.ts';
import { getGuestScript } from '../sandbox/guestScript.ts';
import { LoopTracker } from '../sandbox/loops.ts';
import { explainMissingBuiltIn } from '../sandbox/missingBuiltIns.ts';
import { type Engine, isOutOfMemory, toSentence, VM_OPTIONS } from '../sandbox/sandbox.ts';
import { loadModule, type Module, STEP_LIMIT, transpile } from '../sandbox/transpile.ts';
import { explainHabit } from './habits.ts';
import { listDefinedFields, markReturns } from './handlerSyntax.ts';

const MAX_CODE_LENGTH = 50_000;
const STEP_LIMITS = { calls: 200, outputLength: 20_000 };
/** A library reports every change of state as a call, and a server may send its whole log to each peer. */
const LIBRARY_STEP_LIMITS = { calls: 1_000, outputLength: 100_000 };
/** A step may go on past its limit on calls, which tells a long loop from an endless one. */
const ENDLESS_CALLS_FACTOR = 3;
const LINE_SAMPLES = 10;
const ENDLESS_LOOP = `This code never lets time pass within ${STEP_LIMIT}. If it’s a loop, make sure every iteration awaits a call or a delay.`;

/** Opens a fresh host for one run. */
export type OpenHost = () => Promise<ProgramHost>;

type ProgramApi = Pick<Program, 'id' | 'api' | 'backgroundCalls' | 'library'>;

type Source = { readonly program: ProgramApi; readonly code: string; readonly module: Module; readonly spec: string };

const getStepLimits = ({ library }: ProgramApi) => (library ? LIBRARY_STEP_LIMITS : STEP_LIMITS);

/** Transpiles a learner's program once. Throws a `ProgramError` if its syntax is wrong. */
export function compileProgram(engine: Engine, program: ProgramApi, code: string): OpenHost {
  if (code.length > MAX_CODE_LENGTH)
    throw new ProgramError(`This program has ${code.length} characters. The limit is ${MAX_CODE_LENGTH}.`);
  if (isCSharp(code)) throw new ProgramError(formatCSharpPointer(`build ${program.id} ${capitalize(program.id)}.cs`));
  try {
    const module = transpile(code, program.library && markReturns);
    const spec = JSON.stringify(getGuestSpec(program, code, module));
    return () => openHost(engine, { program, code, module, spec });
  } catch (error) {
    throw error instanceof RuleCodeError ? toProgramError(error.mistake, code) : error;
  }
}

function toProgramError(mistake: CodeError, code: string): ProgramError {
  const sentence = explainMissingBuiltIn(mistake, code) ?? explainHabit(mistake, code) ?? mistake.sentence;
  return new ProgramError(sentence, mistake.line);
}

function getGuestSpec(program: ProgramApi, code: string, module: Module): GuestSpec {
  const shapes: { [name: string]: readonly string[] } = {};
  for (const { signature } of program.api) {
    const [, name, field] = /^(\w+)\.(\w+)$/.exec(signature) ?? [];
    if (name !== undefined) shapes[name] = [...(shapes[name] ?? []), field!];
  }
  const assignments = code.matchAll(/\.(\w+)\s*(?:\?\?|\|\|)?=(?!=)/g);
  const assignedFields = Array.from(assignments, ([, field]) => field!);
  return {
    entry: program.id,
    callNames: getCallNames(program),
    shapes,
    assignedFields,
    definedFields: program.library ? listDefinedFields(module.textBeforeRewrite) : [],
    maxCallsPerStep: getStepLimits(program).calls * ENDLESS_CALLS_FACTOR,
    callLimit: getStepLimits(program).calls,
  };
}

const bytecodeBySource = new Map<string, Uint8Array>();

/** Compiles our own guest code only once, because parsing it takes as long as a short run. */
function evalCached(vm: QuickJS, source: string): JSValueHandle {
  if (!bytecodeBySource.has(source)) bytecodeBySource.set(source, vm.compile(source, 'guest.js'));
  return vm.evalBytecode(bytecodeBySource.get(source)!);
}

async function openHost({ create, wasm }: Engine, source: Source): Promise<ProgramHost> {
  const maxPolls = source.module.maxInterruptPolls;
  const { calls: maxCalls, outputLength: maxOutputLength } = getStepLimits(source.program);
  let polls = 0;
  /** The first mistake that the guest reports. It goes before any endless loop that it causes. */
  let mistake: ProgramError | undefined;
  let loopLine: number | undefined;
  let loops: LoopTracker | undefined;
  let readCurrentLine: (() => number) | undefined;
  const isStopped = () => polls > maxPolls || mistake !== undefined;
  const vm = await create({
    ...VM_OPTIONS,
    wasm,
    interruptHandler(): boolean {
      // QuickJS swallows an interrupt while it builds a stack trace. Disposing of the engine unwinds it.
      if (mistake !== undefined || polls > maxPolls + 1) {
        vm.dispose();
        return true;
      }
      polls++;
      loops?.sample();
      // Code can spin without a loop, as in a chain of promises. The last interrupt can fall between two of its jobs,
      // where there is no stack.
      if (polls > maxPolls - LINE_SAMPLES && polls <= maxPolls) loopLine ||= readCurrentLine?.();
      if (polls === maxPolls) loopLine = loops?.findEndlessLine() ?? loopLine;
      return polls > maxPolls;
    },
    onUnhandledRejection(promise, reason, isHandled): void {
      if (!isStopped()) vm.callFunction(track, vm.undefined, promise, reason, isHandled ? vm.true : vm.false);
    },
  });
  loops = new LoopTracker(vm, source.module.loops);

  function describeFailure(message: string, line: number | undefined): ProgramError {
    if (polls > maxPolls) return new ProgramError(ENDLESS_LOOP, loopLine || line);
    if (isOutOfMemory(message)) return new LimitError(toSentence(message), loops!.findEndlessLine() ?? line);
    return toProgramError({ sentence: toSentence(message), line }, source.code);
  }

  /** Runs sandboxed code with a fresh step budget. */
  function guarded<T>(run: () => T): T {
    polls = 0;
    loopLine = undefined;
    loops!.reset();
    try {
      const result = run();
      if (isStopped()) throw new Error('interrupted');
      return result;
    } catch (error) {
      const { message, stack } = error as Error;
      const line = Number(new RegExp(`${PROGRAM_FILE}:(\\d+)`).exec(String(stack))?.[1]) || undefined;
      throw mistake ?? describeFailure(message, line);
    }
  }

  const load = guarded(() => loadModule(vm, source.module, PROGRAM_FILE, loops!));
  const report = vm.newFunction('report', (message, line) => {
    mistake ??= describeFailure(message!.toString(), line!.toNumber() || undefined);
    return vm.undefined;
  });
  const guest = vm.callFunction(
    evalCached(vm, getGuestScript('programPrelude')),
    vm.undefined,
    load,
    report,
    vm.newString(source.spec),
    source.program.library ? evalCached(vm, getGuestScript(source.program.library.guestFile)) : vm.undefined,
  );
  const begin = guest.getProp('begin');
  const wake = guest.getProp('wake');
  const track = guest.getProp('track');
  const end = guest.getProp('end');
  const readText = (guestFunction: JSValueHandle) => vm.callFunction(guestFunction, vm.undefined).toString();
  const readList = (name: string) => JSON.parse(readText(guest.getProp(name)));

  readCurrentLine = () => Number(readText(guest.getProp('getCurrentLine')));

  /** A program that polls gives the same few outputs thousands of times. */
  const outputs = new Map<string, ProgramOutput>();
  const processNames = new Map<string, JSValueHandle>();

  function step(input: ProgramInput): ProgramOutput {
    if (input.kind === 'resume' && input.value === undefined && input.error === undefined) {
      const numbers = [input.id, input.nowMs, input.elapsedMs].map((number) => vm.newNumber(number));
      vm.callFunction(wake, vm.undefined, processNames.get(input.process)!, ...numbers);
    } else vm.callFunction(begin, vm.undefined, vm.newString(JSON.stringify(input)));
    vm.executePendingJobs();
    const text = readText(end);
    const output: ProgramOutput = outputs.get(text) ?? JSON.parse(text);
    outputs.set(text, output);
    if (output.calls.length > maxCalls) {
      const logs = output.calls.filter(({ name }) => name === 'log');
      mistake ??= new LimitError(
        describeCallLimit(maxCalls, output.calls.length, logs.length),
        output.calls[maxCalls]!.line,
      );
    }
    if (text.length > maxOutputLength)
      mistake ??= new LimitError(
        `These calls have ${text.length} characters of arguments. The limit is ${maxOutputLength}.`,
        output.calls[0]?.line,
      );
    return output;
  }

  return {
    step(input) {
      if (!processNames.has(input.process)) processNames.set(input.process, vm.newString(input.process));
      return vm.withScope(() => guarded(() => step(input)));
    },
    listWarnings: () =>
      guarded(() => [...readList('listWarnings'), ...describeUnawaited(readList('listUnawaited'), source)]),
    close: () => vm.dispose(),
  };
}

/** As in typescript-eslint's `no-floating-promises`, `void` says that a call is meant to run in the background. */
function describeUnawaited(
  sites: readonly { readonly name: string; readonly line: number }[],
  { program: { backgroundCalls = [] }, code }: Source,
): readonly ProgramWarning[] {
  const lines = code.split('\n');
  return sites
    .filter(({ name, line }) => !backgroundCalls.includes(name) && !lines[line - 1]?.includes(`void ${name}`))
    .map(({ name, line }) => ({
      sentence: `Nothing awaits this \`${name}\`, so your code continues without waiting for it.`,
      line,
    }));
}
