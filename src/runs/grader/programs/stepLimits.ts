import { LimitError, type ProgramInput, type ProgramOutput } from '#engine/simulation/programs/protocol.ts';
import type { Program } from '#worlds/common/programs/program.ts';

/* Stops a runaway program. A step is one input to the program, with the calls that it makes until it waits again. */

/** Enough for ten tasks to poll with `sleep(50)` for four minutes. */
const MAX_STEPS = 50_000;
/** A loop around `sleep(0)` exceeds this immediately, so it needn't run until the other limit. */
const MAX_STEPS_PER_SECOND = 900;
/** While a leader repairs long logs, each of its 50 ms heartbeats may start a series of retries. */
const MAX_MESSAGES_PER_SECOND = 2_500;

const POLLING_ADVICE = 'If it’s polling, wait at least 50 ms between calls.';
const TIMER_ADVICE = 'Times are in milliseconds, so give each timer at least 50.';
const MESSAGE_ADVICE = 'Leave at least 50 ms between heartbeats, and check that your retries come to an end.';

const LIMITS = {
  callsPerSecond: {
    count: MAX_STEPS_PER_SECOND,
    sentence: `Your code makes more than ${MAX_STEPS_PER_SECOND} calls a second. ${POLLING_ADVICE}`,
  },
  timersPerSecond: {
    count: MAX_STEPS_PER_SECOND,
    sentence: `One server’s timers fire more than ${MAX_STEPS_PER_SECOND} times a second. ${TIMER_ADVICE}`,
  },
  messagesPerSecond: {
    count: MAX_MESSAGES_PER_SECOND,
    sentence: `One server handles more than ${MAX_MESSAGES_PER_SECOND} requests and replies a second. ${MESSAGE_ADVICE}`,
  },
  callsPerRun: {
    count: MAX_STEPS,
    sentence: `Your code makes more than ${MAX_STEPS} calls in one run. ${POLLING_ADVICE}`,
  },
  eventsPerRun: {
    count: MAX_STEPS,
    sentence: `Your servers handle more than ${MAX_STEPS} messages and timers in one run. Give each timer at least 50 ms, and check that your retries come to an end.`,
  },
};

/** A timer passes nothing to the program. */
function isTimer(input: ProgramInput): boolean {
  if (input.kind === 'request') return input.args.length === 0;
  return input.kind === 'resume' && input.value === undefined;
}

/** Returns a function that counts one run's steps, and throws a `LimitError` at a limit. */
export function createStepCounter({ library }: Program): (input: ProgramInput, output: ProgramOutput) => void {
  // Only Raft's servers have a library. Their steps are messages and timers, and other programs' steps are calls.
  const isServer = library !== undefined;
  const counts = new Map<string, number>();
  function count(limit: keyof typeof LIMITS, scope: string, { calls }: ProgramOutput): void {
    const key = limit + scope;
    const total = (counts.get(key) ?? 0) + 1;
    counts.set(key, total);
    if (total > LIMITS[limit].count) throw new LimitError(LIMITS[limit].sentence, calls[0]?.line);
  }
  return (input, output) => {
    const processAndSecond = `${input.process} ${Math.floor(input.elapsedMs / 1_000)}`;
    if (isServer) count(isTimer(input) ? 'timersPerSecond' : 'messagesPerSecond', processAndSecond, output);
    else count('callsPerSecond', processAndSecond, output);
    count(isServer ? 'eventsPerRun' : 'callsPerRun', '', output);
  };
}
