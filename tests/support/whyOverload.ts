import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import {
  type AnswerContext,
  findMatchingEntries,
  matchesDuration,
  type PatternGroups,
  templateVerifier,
  type Vocabulary,
} from './whyParsing.ts';

/* Verifiers for the sentences that count arrivals and completions. */

const RATE = String.raw`\d+(?:[.]\d+)?`;
const PERIOD = String.raw`From \{(?<from>\d+)\} to \{(?<to>\d+)\}`;
const DONE = String.raw`(?<done>\d+|none)`;

/** Whether a match of `PERIOD`, `{n}` and `DONE` has the trace's counts. */
function hasCounts(
  { entries }: AnswerContext,
  { from, to, n, done }: PatternGroups,
  isArrival: (entry: TraceEntry) => boolean,
  isDone: (entry: TraceEntry) => boolean,
): boolean {
  const within = entries.filter(({ atMicros }) => atMicros >= Number(from) && atMicros <= Number(to));
  return (
    within.filter(isArrival).length === Number(n) &&
    within.filter(isDone).length === (done === 'none' ? 0 : Number(done))
  );
}

const isFirstResult = ({ kind, data }: TraceEntry): boolean => kind === 'effectApplied' && data.times === 1;

const settingVerifier = (pattern: string, name: string, scale = 1) =>
  templateVerifier(`${pattern} {at}`, (context, { n, span, at }) =>
    findMatchingEntries('parameterChanged', context, { at }).some(({ data }) => {
      const value = Number(data.value) * scale;
      return (
        data.name === name && (span === undefined ? Math.abs(value - Number(n)) < 0.051 : matchesDuration(span, value))
      );
    }),
  );

export const overloadVerifiers: Vocabulary['readings'] = [
  templateVerifier(`${PERIOD}, {n} jobs arrived and ${DONE} got done`, (context, groups) =>
    hasCounts(context, groups, ({ kind }) => kind === 'itemCreated', isFirstResult),
  ),
  templateVerifier(
    String.raw`A backlog is left from before \{(?<at>\d+)\}`,
    (context, { at }) => Number(at) <= context.view.nowMicros,
  ),
  settingVerifier(`The load was set to (?<n>${RATE}) jobs?/s`, 'arrivalRatePerSecond'),
  settingVerifier('The job time was set to {span}', 'processingMs', 1_000),
  settingVerifier('The network delay was set to {span}', 'linkMs', 1_000),
  settingVerifier(`The failure rate was set to (?<n>${RATE})%`, 'failureProbability', 100),
  settingVerifier('The number of workers was set to {n}', 'workers'),
  settingVerifier('The number of apps was set to {n}', 'apps'),
];
