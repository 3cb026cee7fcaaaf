import { MessageChannel, receiveMessageOnPort, Worker } from 'node:worker_threads';
import { RuleCodeError } from '../grader/ruleCodeError.ts';
import type { Json } from '../simulation/kernel/types.ts';
import type { Exercise } from '../worlds/exercise.ts';

/** How long a program may take for an answer. Before the first one it is compiled. */
export type Patience = { readonly firstMs: number; readonly nextMs: number };

const PATIENCE: Patience = { firstMs: 60_000, nextMs: 5_000 };
/** An answer may follow a printed line at once. After so long without one, somebody should know. */
const SILENT_MS = 1_000;

/** A learner's program, which answers questions line by line. `decide` throws a `RuleCodeError` where it does not do so. */
export type Program = { decide(question: Json): Json; close(): Promise<void> };

/** What starts a program: a line for the shell, or its name and words. */
export type Start = string | readonly [name: string, ...words: string[]];

export type ProgramOptions = {
  /** `scripts/programThread.mjs` */
  readonly threadUrl: URL;
  /** Where the command runs. */
  readonly folder: string;
  readonly patience?: Patience;
  /** What somebody should know whose program ends before its first answer. */
  readonly needs?: string;
  /** Hears the lines that are no answers. */
  readonly onLog: (line: string) => void;
};

type News = { readonly line: string } | { readonly ended: string };

/**
 * Starts a program. The simulation can't wait for events, so this thread waits until an answer is there, and a second thread speaks
 * with the program.
 */
export function startProgram(
  { rule, refuse, words, starter }: Pick<Exercise, 'rule' | 'refuse' | 'words' | 'starter'>,
  command: Start,
  { threadUrl, folder, patience = PATIENCE, needs, onLog }: ProgramOptions,
): Program {
  const { port1: port, port2 } = new MessageChannel();
  const bell = new Int32Array(new SharedArrayBuffer(4));
  const thread = new Worker(threadUrl, { workerData: { command, folder, port: port2, bell }, transferList: [port2] });
  const gone = new Promise<void>((resolve) => thread.once('exit', () => resolve()));
  let limitMs = patience.firstMs;
  let hasAnswered = false;
  const helpers = words.flatMap(({ word, code }) => (code === undefined ? [] : [word.replace(/\(.*/, '')]));
  /** What somebody prints who forgot the JSON. */
  const bareAnswer = new RegExp(`^["']?(?:${[...helpers, 'true', 'false', 'yes', 'no'].join('|')})\\b`, 'i');

  function hear(until: number): News | undefined {
    for (;;) {
      const rung = Atomics.load(bell, 0);
      const news = receiveMessageOnPort(port);
      if (news !== undefined) return news.message;
      const leftMs = until - performance.now();
      if (leftMs <= 0) return undefined;
      Atomics.wait(bell, 0, rung, leftMs);
    }
  }

  return {
    decide(question) {
      const asked = JSON.stringify({ rule, ...(question as object) });
      port.postMessage(asked);
      const until = performance.now() + limitMs;
      let printed: string | undefined;
      for (;;) {
        const news = hear(printed === undefined ? until : Math.min(until, performance.now() + SILENT_MS));
        if (news === undefined && printed !== undefined && performance.now() < until) {
          const expected = `an answer is one line of JSON, such as ${exampleFor(starter, question)}`;
          if (bareAnswer.test(printed)) throw new RuleCodeError(`Your program has answered ${printed}: ${expected}`);
          onLog(`Your program has printed this, and no answer yet: ${expected}`);
          printed = undefined;
          continue;
        }
        if (news === undefined)
          throw new RuleCodeError(
            `Your program has not answered ${asked} within ${limitMs / 1_000} s. Does it write one line for each line it reads, and flush?`,
          );
        if ('ended' in news && needs !== undefined && !hasAnswered) throw new RuleCodeError(needs);
        if ('ended' in news)
          throw new RuleCodeError(`Your program has ended (${news.ended}) instead of answering ${asked}`);
        const line = news.line.replace(/^\uFEFF/, '');
        if (line.startsWith('{')) {
          limitMs = patience.nextMs;
          hasAnswered = true;
          return decisionIn(line, refuse);
        }
        onLog(line);
        printed = line;
      }
    },
    close() {
      port.close();
      return gone;
    },
  };
}

function exampleFor({ decide }: Exercise['starter'], question: Json): string {
  const decision = decide(question as never);
  return JSON.stringify(typeof decision === 'object' ? decision : { answer: decision });
}

type Fields = { readonly [name: string]: Json };

/** `{"do":"retryNow"}` is a decision itself. One that is no object, such as yes or no, stands in `answer`. */
function decisionIn(line: string, refuse: Exercise['refuse']): Json {
  const fields = fieldsOf(line);
  const decision = 'answer' in fields ? fields.answer! : needed(fields, refuse);
  const expected = refuse(decision);
  if (expected === undefined) return decision;
  const example = refuse(true) === undefined ? ', such as {"answer":true}' : '';
  throw new RuleCodeError(`Your program has answered ${line}: expected ${expected}${example}.`);
}

function fieldsOf(line: string): Fields {
  try {
    return JSON.parse(line);
  } catch {
    throw new RuleCodeError(`Your program has answered ${line}, which is not JSON.`);
  }
}

/** Without the fields that only the program itself knows. */
function needed(decision: Fields, refuse: Exercise['refuse']): Fields {
  return Object.keys(decision).reduce((kept, name) => {
    const { [name]: _, ...rest } = kept;
    return refuse(rest) === undefined ? rest : kept;
  }, decision);
}
