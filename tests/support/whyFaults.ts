import type { Json, Parameters } from '#engine/simulation/kernel/types.ts';
import { overloadVerifiers } from './whyOverload.ts';
import {
  type AnswerContext,
  findMatchingEntries,
  matchesDuration,
  parseAddresses,
  templateVerifier,
  type Vocabulary,
} from './whyParsing.ts';

/* Verifiers for the sentences about faults that the job worlds share. */

/** Every combination of settings that has been in force, oldest first. */
export function getSettingsOverTime({ entries, initialParameters }: AnswerContext): readonly Parameters[] {
  const history = [initialParameters];
  for (const { kind, data } of entries)
    if (kind === 'parameterChanged') history.push({ ...history.at(-1), [data.name as string]: data.value as Json });
  return history;
}

export const hadSetting = (
  name: string,
  matches: (value: Json | undefined) => boolean,
  context: AnswerContext,
): boolean => getSettingsOverTime(context).some((settings) => matches(settings[name]));

const wasDropped = (reason: string, { entries }: AnswerContext): boolean =>
  entries.some(({ kind, data }) => kind === 'messageDropped' && data.reason === reason);

const SIGNAL_REASONS: { readonly [sender: string]: string } = {
  You: 'terminate',
  'The deploy': 'deploy',
  'The scale-in': 'scaleIn',
};

export const faultVerifiers: Vocabulary['readings'] = [
  ...overloadVerifiers,
  templateVerifier('(?:You started a deploy|A deploy began) {at}', 'deployStarted'),
  templateVerifier('{who}(?:, [a-z][^,.]*,)? (?:was sent SIGTERM|began to stop) {at}', 'terminated'),
  templateVerifier(
    '(?<sender>You|The deploy|The scale-in) (?:sent SIGTERM to|began to stop) {who}(?:, [a-z][^,.]*,)? {at}',
    (context, { sender, who, at }) =>
      findMatchingEntries('terminated', context, { who, at }).some(
        ({ data }) => data.reason === SIGNAL_REASONS[sender!],
      ),
  ),
  templateVerifier('(?:with a|when its) grace period of {span}', (context, { span }) =>
    findMatchingEntries('terminated', context).some(({ data }) => matchesDuration(span, Number(data.graceMicros))),
  ),
  templateVerifier(
    '{who}(?:, [a-z][^,.]*,)? (?<verb>stopped|was killed) {at}, (?:when|for the|after)',
    (context, { who, verb, at }) =>
      findMatchingEntries('crashed', context, { who, at }).some(
        ({ data }) => data.stop === (verb === 'stopped' ? 'exited' : 'killed'),
      ),
  ),
  templateVerifier(
    String.raw`(?:{who}|and) (?:has )?needed (?:twice|(?<factor>[\d.]+) times) as long for everything {at}(?: until \{(?<end>\d+)\})?`,
    (context, { who, factor, at, end }) => {
      const [start] = findMatchingEntries('slowed', context, { who, at }).filter(
        ({ data }) => data.factor === Number(factor ?? 2),
      );
      const next = context.entries.find(
        ({ kind, address, id }) => kind === 'slowed' && address === start?.address && id > start.id,
      );
      return start !== undefined && next?.atMicros === (end === undefined ? undefined : Number(end));
    },
  ),
  templateVerifier(
    String.raw`The network was losing (?<percent>[\d.]+)% of the messages`,
    (context, { percent }) =>
      wasDropped('lost', context) &&
      hadSetting('messageLossProbability', (value) => Math.abs(Number(value) * 100 - Number(percent)) < 0.06, context),
  ),
  templateVerifier(
    'The link from {who} to {other} (?:broke|became [^{]+ slower) {at}',
    (context, { who, other, at }) => {
      const [from, to] = [who, other].map((name) => parseAddresses(name!, context)[0]);
      return findMatchingEntries(['linkCut', 'linkSlowed'], context, { at }).some(
        ({ data }) => data.from === from && data.to === to && !data.bothWays,
      );
    },
  ),
  templateVerifier('The link (?:from|between) {who} (?:to|and) {other} became {span} slower {at}', (context, groups) =>
    findMatchingEntries('linkSlowed', context, groups).some(({ data }) =>
      matchesDuration(groups.span, Number(data.byMicros)),
    ),
  ),
  templateVerifier('A message from {who} to {other} was held back for {span} {at}', (context, { span, at }) =>
    findMatchingEntries('messageDelayed', context, { at }).some(({ data }) =>
      matchesDuration(span, Number(data.byMicros)),
    ),
  ),
  templateVerifier('(?<={at}[^{]*)That lasted {span}', (context, { at, span }) =>
    findMatchingEntries(['restarted', 'started', 'healed', 'linkMended'], context).some(({ atMicros }) =>
      matchesDuration(span, atMicros - Number(at)),
    ),
  ),
  templateVerifier('The number of workers was lowered {at}', (context, { at }) =>
    findMatchingEntries('parameterChanged', context, { at }).some(({ data }) => data.name === 'workers'),
  ),
  templateVerifier('That message was dropped', (context) => wasDropped('byHand', context)),
  templateVerifier('{who} had left {at}', 'left'),
  templateVerifier('The run doesn’t show the cause', () => true),
];
