import type { Exercise } from '#worlds/common/exercises/exercise.ts';
import type { Program } from '#worlds/common/programs/program.ts';
import type { CodeApi } from './protocol.ts';

export const GLOBALS = [
  { signature: 'console.log(...values)', sentence: 'Prints a line below the code.' },
  {
    signature: 'performance.now()',
    sentence: 'Returns the simulated time in milliseconds, from a clock that never jumps.',
  },
  { signature: 'setTimeout(callback, ms)', sentence: 'Calls your function once, after a delay in simulated time.' },
  {
    signature: 'setInterval(callback, ms)',
    sentence: 'Calls your function repeatedly while your other code carries on. Returns a timer.',
  },
  { signature: 'clearTimeout(timer)', sentence: 'Cancels a timeout.' },
  { signature: 'clearInterval(timer)', sentence: 'Stops an interval.' },
];

const isGlobal = (name: string): boolean => GLOBALS.some(({ signature }) => signature.startsWith(`${name}(`));

export const getProgramApi = ({ id, api, starter }: Program): CodeApi => ({
  kind: 'program',
  entry: id,
  entries: [...api.filter(({ signature }) => !isGlobal(signature)), ...GLOBALS],
  starter,
});

export const getRuleApi = ({ rule, api, starter }: Exercise): CodeApi => ({
  kind: 'rule',
  entry: rule,
  entries: api.map(({ signature, description, type }) => ({ signature, sentence: description, type })),
  starter: starter.code,
});
