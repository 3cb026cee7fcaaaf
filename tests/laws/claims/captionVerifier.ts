import type { Address } from '#engine/simulation/kernel/types.ts';
import { DURATION_PATTERN, isRoundingOf } from '../../support/durations.ts';
import type { GroundTruth } from './groundTruth.ts';

/** A wording, and a check of what it tells a reader. The check gets the pattern's groups. */
export type CaptionVerifier = readonly [pattern: RegExp, check: (truth: GroundTruth, ...groups: string[]) => boolean];

const NUMBERED = String.raw`(?:server|coordinator|worker|consumer|client|producer|app)s? \d+(?:(?:, | and )\d+)*`;
const NAMED =
  'the (?:queue|broker|coordinator|producer|album|storage|load balancer|clients|lock service|job board|result store|photo store|dead-letter queue|database|web app|relay|users|balancer|cache|payments|job queue|worker pool|worker(?!s))';
const PROCESSES = `(?:${NUMBERED}|${NAMED})`;

/** In `wording`, `@` captures a list of processes, and `#` a number. */
export const verifier = (wording: string, check: CaptionVerifier[1]): CaptionVerifier => [
  new RegExp(
    wording.replaceAll('@', `(${PROCESSES}(?:(?:, | and | or )${PROCESSES})*)`).replaceAll('#', String.raw`(\d+)`),
    'gi',
  ),
  check,
];

/** "Servers 2 and 3 and the queue" → server-2, server-3, broker. */
export const parseProcesses = (text: string): Address[] =>
  [...text.toLowerCase().matchAll(new RegExp(PROCESSES, 'g'))].flatMap(([name]) => {
    if (name === 'the queue' || name === 'the job board') return 'broker';
    if (name === 'the load balancer') return 'dispatcher';
    if (name === 'the job queue') return 'queue';
    if (name === 'the worker pool') return 'workers';
    if (name === 'the album') return 'results';
    if (name.startsWith('the ')) return name.slice(4).replaceAll(' ', '-');
    return name.match(/\d+/g)!.map((number) => `${name.split(' ')[0]!.replace(/s$/, '')}-${number}`);
  });

export const parseProcess = (text: string): Address => parseProcesses(text)[0]!;
export const parseNumbers = (text: string): number[] => text.match(/\d+/g)!.map(Number);

const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh', 'eighth', 'ninth', 'tenth'];
export const parseOrdinal = (text: string): number => ORDINALS.indexOf(text) + 1 || Number.parseInt(text, 10);

/** A check that each listed process has a trace entry of this kind. */
export const haveEntry = (kind: string) => (truth: GroundTruth, who: string) =>
  parseProcesses(who).every((address) => truth.has(kind, { address }));

/** A check that a job has a trace entry of this kind. */
export const hasJobEntry = (kind: string) => (truth: GroundTruth, job: string) => truth.jobs(kind).has(Number(job));

/** Whether a job has an entry of this kind, and none of the kinds that would outdate it since. */
export function isLatest(truth: GroundTruth, job: string, kind: string, outdating: readonly string[]): boolean {
  const getLastId = (one: string) => truth.findEntries(one, { itemId: Number(job) }).at(-1)?.id ?? -1;
  return outdating.every((other) => getLastId(other) < getLastId(kind));
}

export const haveSameMembers = (some: readonly Address[], others: readonly Address[]): boolean =>
  some.toSorted().join() === others.toSorted().join();

export { isRoundingOf as isAbout } from '../../support/durations.ts';

export const DURATION = `(${DURATION_PATTERN})`;

/** Whether the timeline has a finished period of this length without a leader. */
export const hadGap = (truth: GroundTruth, duration: string): boolean =>
  truth
    .getBands()
    .some(
      ({ kind, fromMicros, toMicros }) =>
        kind === 'nobody' && toMicros !== undefined && isRoundingOf(duration, (toMicros - fromMicros) / 1_000),
    );
