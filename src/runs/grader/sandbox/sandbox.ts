import type { QuickJS } from 'quickjs-wasi';
import type { Json } from '#engine/simulation/kernel/types.ts';
import type { Exercise } from '#worlds/common/exercises/exercise.ts';
import { formatCSharpPointer, isCSharp } from '../csharpDetection.ts';
import { RuleCodeError } from '../ruleCodeError.ts';
import { getGuestScript } from './guestScript.ts';
import { LoopTracker } from './loops.ts';
import { explainMissingBuiltIn } from './missingBuiltIns.ts';
import { loadModule, type Module, STEP_LIMIT, transpile } from './transpile.ts';

/** The file name of the learner's code in stack traces. Other code in the sandbox uses other names. */
const RULE_FILE = 'rule.ts';
const MEMORY_BYTES = 32 * 2 ** 20;
/** Smaller than the browser's stack, so that infinite recursion fails inside the sandbox. */
const STACK_BYTES = 64 * 2 ** 10;
const MAX_DECISION_LENGTH = 1_000;
const MAX_MESSAGE_LENGTH = 300;
const MANY_PRINTED_LINES = 100;
/** Control characters that a terminal would interpret. */
const CONTROL_CHARACTERS = /[^\P{Cc}\n\t]/gu;

/** A learner's rule, isolated from the host. `decide` throws a `RuleCodeError` if the code fails. */
export type Sandbox = { decide(question: Json): Json; close(): void };

/** What the sandbox needs of an exercise: its id, the function's name, the API it may call, and the decision validator. */
export type RuleSpec = Pick<Exercise, 'id' | 'rule' | 'api' | 'validateDecision'>;

/** QuickJS, compiled from the bytes of `quickjs-wasi/quickjs.wasm`, which the caller loads. */
export type Engine = { readonly create: typeof QuickJS.create; readonly wasm: WebAssembly.Module };

export async function loadEngine(bytes: BufferSource): Promise<Engine> {
  // Polyfill: Safari lacks `Symbol.dispose`, and quickjs-wasi needs it at import time.
  if (Symbol.dispose === undefined) Object.defineProperty(Symbol, 'dispose', { value: Symbol('dispose') });
  const [{ QuickJS }, wasm] = await Promise.all([import('quickjs-wasi'), WebAssembly.compile(bytes)]);
  return { create: (options) => QuickJS.create(options), wasm };
}

/** Receives each line that a learner's code prints with `console.log`. */
export type OnPrint = (line: string) => void;

/** Transpiles a learner's code once, and returns a function that opens a fresh sandbox for it. */
export function compileRule(engine: Engine, exercise: RuleSpec, code: string): (onPrint?: OnPrint) => Promise<Sandbox> {
  if (isCSharp(code)) throw new RuleCodeError(formatCSharpPointer(`exercise ${exercise.id} ${exercise.id}.cs`));
  const module = transpile(code);
  return (onPrint = () => {}) => openSandbox(engine, exercise, { code, module }, onPrint);
}

async function openSandbox(
  engine: Engine,
  exercise: RuleSpec,
  { code, module }: { readonly code: string; readonly module: Module },
  onPrint: OnPrint,
): Promise<Sandbox> {
  let polls = 0;
  let printedCount = 0;
  let loops: LoopTracker | undefined;
  const vm = await engine.create({
    ...VM_OPTIONS,
    wasm: engine.wasm,
    interruptHandler() {
      loops?.sample();
      return ++polls > module.maxInterruptPolls;
    },
  });
  loops = new LoopTracker(vm, module.loops);
  const { rule, api, validateDecision } = exercise;

  /** Runs sandboxed code with a fresh step budget, and converts any failure to a `RuleCodeError`. */
  function guarded<T>(run: () => T): T {
    polls = 0;
    printedCount = 0;
    loops!.reset();
    try {
      return run();
    } catch (error) {
      if (error instanceof RuleCodeError) throw error;
      const hasExceededStepLimit = polls > module.maxInterruptPolls;
      throw toRuleCodeError(error, { hasExceededStepLimit, printedCount, code, loopLine: loops!.findEndlessLine() });
    }
  }

  for (const { signature, code: helper } of api)
    if (helper !== undefined) vm.evalCode(`globalThis.${signature.replace(/\(.*/, '')} = ${helper}`, 'helpers.js');
  const print = vm.newFunction('print', (line) => {
    printedCount++;
    onPrint(line!.toString().replace(CONTROL_CHARACTERS, '?'));
    return vm.undefined;
  });
  const randomError = vm.newString(randomErrorMessage(exercise));
  const createGuest = vm.evalCode(getGuestScript('rulePrelude'), 'guest.js');
  const guest = vm.callFunction(createGuest, vm.undefined, randomError, print);

  const callRule = guarded(() => {
    const exported = vm.newObject();
    vm.callFunction(loadModule(vm, module, RULE_FILE, loops!), vm.undefined, exported);
    const found = exported.getProp(rule);
    if (!found.isFunction)
      throw new RuleCodeError(
        `Keep the line "export function ${rule}(…)", because that’s how Lockstep finds your rule.`,
      );
    return vm.callFunction(guest, vm.undefined, found);
  });

  return {
    decide: (question) =>
      guarded(() => {
        const text = vm.withScope(() => {
          const answer = vm.callFunction(callRule, vm.undefined, vm.newString(JSON.stringify(question)));
          return answer.isUndefined ? undefined : answer.toString();
        });
        const decision = parseDecision(text);
        const expected = validateDecision(decision);
        if (expected !== undefined)
          throw new RuleCodeError(`Your rule returned ${formatDecision(decision)}. Return ${expected}.`);
        return decision;
      }),
    close: () => vm.dispose(),
  };
}

function parseDecision(text: string | undefined): Json {
  if (text === undefined) throw new RuleCodeError('Your rule returned nothing. Is a "return" missing?');
  if (text === 'function') throw new RuleCodeError('Your rule returned a function. Are the brackets () missing?');
  if (text === 'promise') throw new RuleCodeError('Your rule must answer immediately, so it can’t be async.');
  if (text.length > MAX_DECISION_LENGTH)
    throw new RuleCodeError(`Your rule returned more than ${MAX_DECISION_LENGTH} characters.`);
  return JSON.parse(text);
}

/** Formats a decision as the learner wrote it: `1000`, or `retryAfter(-1)` if a helper built it. */
function formatDecision(decision: Json): string {
  const { do: helper, ...values } = Object(decision) as { readonly [name: string]: Json };
  const text =
    typeof helper === 'string'
      ? `${helper}(${Object.values(values).map(formatValue).join(', ')})`
      : formatValue(decision);
  return text.slice(0, MAX_MESSAGE_LENGTH);
}

/** Numbers that JSON can't represent (NaN, Infinity, bigint) arrive as strings. */
const formatValue = (value: Json): string =>
  typeof value === 'string' && /^(NaN|-?Infinity|-?\d+n)$/.test(value) ? value : JSON.stringify(value);

/** WASI overrides that make the engine deterministic: a frozen clock and constant random bytes. */
const deterministicWasi = (memory: WebAssembly.Memory) => ({
  clock_time_get(_clock: number, _precision: bigint, at: number) {
    new DataView(memory.buffer).setBigUint64(at, 0n, true);
    return 0;
  },
  random_get(at: number, length: number) {
    new Uint8Array(memory.buffer, at, length).fill(1);
    return 0;
  },
});

export const VM_OPTIONS = {
  memoryLimit: MEMORY_BYTES,
  maxStackSize: STACK_BYTES,
  timezoneOffset: 0,
  wasi: deterministicWasi,
};

function randomErrorMessage({ api }: RuleSpec): string {
  const randomApi = api.find(({ signature }) => signature.endsWith('.random'));
  return randomApi === undefined
    ? 'This rule can’t use random numbers, because the same arguments must always give the same answer.'
    : `Use ${randomApi.signature} for random numbers, so that the run can be replayed.`;
}

const OUT_OF_MEMORY = 'your code needs too much memory.';

/** Clearer wording for QuickJS's terse error messages. */
const ENGINE_ERROR_MESSAGES: { readonly [message: string]: string } = {
  'not a function': 'you’re calling something that is not a function.',
  'Maximum call stack size exceeded':
    'a function calls itself endlessly, or goes deeper than our limit of about 250 calls.',
  'out of memory': OUT_OF_MEMORY,
  'string too long': OUT_OF_MEMORY,
};

type ErrorContext = {
  readonly hasExceededStepLimit: boolean;
  readonly printedCount: number;
  readonly code: string;
  readonly loopLine: number | undefined;
};

function toRuleCodeError(
  error: unknown,
  { hasExceededStepLimit, printedCount, code, loopLine }: ErrorContext,
): RuleCodeError {
  const { message, stack } = error as Error;
  const line = Number(new RegExp(`${RULE_FILE}:(\\d+)`).exec(String(stack))?.[1]) || undefined;
  if (hasExceededStepLimit) {
    const advice =
      printedCount < MANY_PRINTED_LINES
        ? 'Check for an infinite loop.'
        : 'Logging takes many steps, so log fewer lines, and check for an infinite loop.';
    return new RuleCodeError(`This code doesn’t end within ${STEP_LIMIT}. ${advice}`, loopLine ?? line);
  }
  const sentence = toSentence(message);
  if (isOutOfMemory(message)) return new RuleCodeError(sentence, loopLine ?? line);
  return new RuleCodeError(explainMissingBuiltIn({ sentence, line }, code) ?? sentence, line);
}

export const isOutOfMemory = (message: string): boolean => ENGINE_ERROR_MESSAGES[message] === OUT_OF_MEMORY;

export function toSentence(message: string): string {
  const sentence = ENGINE_ERROR_MESSAGES[message] ?? String(message).slice(0, MAX_MESSAGE_LENGTH);
  return /[.!?]$/.test(sentence) ? sentence : `${sentence}.`;
}
