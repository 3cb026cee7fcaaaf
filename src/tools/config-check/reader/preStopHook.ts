import { sum } from '#common/utils/math.ts';
import { expandVariable, getProgram, listCommands, type ShellCommand, type Variables, type Word } from './shell.ts';
import type { Assumption, HookFacts } from './types.ts';

/** What the command of a preStop hook tells about its time. */
export type HookTime = {
  /** Whole seconds. Infinite for `sleep infinity`. */
  readonly seconds: number;
  /** Undefined if the hook does nothing but sleep. */
  readonly assumption: Assumption | undefined;
  readonly facts: HookFacts;
};

/** GNU coreutils' manual, “sleep invocation”. Several operands add up. */
const UNIT_SECONDS: { readonly [suffix: string]: number } = { '': 1, s: 1, m: 60, h: 3_600, d: 86_400 };

function readOperand(text: string): number {
  if (/^inf(inity)?$/.test(text)) return Infinity;
  const [, number, suffix = ''] = /^(\d{1,9}(?:\.\d*)?|\.\d+)([smhd]?)$/.exec(text) ?? [];
  return Number(number) * UNIT_SECONDS[suffix]!;
}

type Sleep = { readonly seconds: number; readonly isCertain: boolean };

/** Undefined if the command is no sleep, doesn't hold up the hook, or has a duration that we can't read. */
function readSleep({ words, isConditional, isConcurrent }: ShellCommand, variables: Variables): Sleep | undefined {
  const [first, ...operands] = getProgram(words[0]) === 'busybox' ? words.slice(1) : words;
  const program = getProgram(first);
  if (isConcurrent || operands.length === 0) return undefined;
  if (/^(python[\d.]*|ruby|perl)$/.test(program)) {
    const seconds = /\bsleep[( ](\d{1,9}(?:\.\d+)?)\s*(?:[);]|$)/.exec(operands.at(-1)!.text)?.[1];
    return seconds === undefined ? undefined : { seconds: Number(seconds), isCertain: false };
  }
  if (program !== 'sleep') return undefined;
  const seconds = sum(operands.map(({ text }) => readOperand(expandVariable(text, variables))));
  return Number.isNaN(seconds) ? undefined : { seconds, isCertain: !isConditional };
}

/** Sleeps that may not run can exclude each other, so only the longest of them counts, and only once. */
function addSleeps(sleeps: readonly Sleep[]): number {
  const getSeconds = (isCertain: boolean) =>
    sleeps.filter((sleep) => sleep.isCertain === isCertain).map(({ seconds }) => seconds);
  return sum(getSeconds(true)) + Math.max(0, ...getSeconds(false));
}

/** The name or number of the signal that a command sends. */
function getSignal({ words: [first, ...rest] }: ShellCommand): string | undefined {
  const options = rest.map(({ text }) => text).join(' ');
  if (/(^|\s)sidekiqctl quiet\b|&:quiet!/.test(`${getProgram(first)} ${options}`)) return 'TSTP';
  if (!/^(kill|pkill|killall)$/.test(getProgram(first))) return undefined;
  const [, named, flag] = /(?:^|\s)(?:(?:-s|--signal)[ =](\w+)|-([A-Z][A-Z\d]+|\d+))(?:\s|$)/.exec(options) ?? [];
  return (named ?? flag ?? 'TERM').toUpperCase().replace(/^SIG/, '');
}

export function readHookTime(words: readonly Word[], line: number, variables: Variables = new Map()): HookTime {
  const commands = listCommands(words);
  const sleepByCommand = commands.map((command) => readSleep(command, variables));
  const sleeps = sleepByCommand.filter((sleep) => sleep !== undefined);
  const seconds = addSleeps(sleeps);

  function findSignalMs(...signals: readonly string[]): number | undefined {
    const index = commands.findIndex((command) => signals.includes(getSignal(command) ?? ''));
    if (index < 0) return undefined;
    return 1_000 * Math.floor(addSleeps(sleepByCommand.slice(0, index).filter((sleep) => sleep !== undefined)));
  }
  const [quietAfterMs, sigtermAfterMs] = [findSignalMs('TSTP'), findSignalMs('TERM', '15')];
  const hasLoop = commands.some(({ isInLoop }) => isInLoop);

  function getAssumption(): Assumption | undefined {
    const hook = `the hook on line ${line}`;
    if (sleeps.length === 0) return { why: `${hook} has no wait of a known length, so its duration is unknown` };
    if (sleeps.some(({ isCertain }) => !isCertain))
      return { why: `${hook} has a wait in a loop or behind a condition, which counts once` };
    const onlySleeps = sleeps.length === commands.length && Number.isInteger(seconds);
    return onlySleeps ? undefined : { why: `${hook} waits that long, and may take longer`, isLowerBound: true };
  }
  return {
    seconds: Math.floor(seconds),
    assumption: getAssumption(),
    facts: {
      ...(quietAfterMs !== undefined && { quietAfterMs, waitsForJobs: hasLoop }),
      ...(sigtermAfterMs !== undefined && { sigtermAfterMs }),
    },
  };
}
