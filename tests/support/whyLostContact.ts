import type { Json } from '#engine/simulation/kernel/types.ts';
import {
  type AnswerContext,
  findMatchingEntries,
  matchesDuration,
  parseAddresses,
  type SentenceVerifier,
  templateVerifier,
} from './whyParsing.ts';

/* Verifiers for the sentences about lost and late messages, which the two election worlds share. */

const getChanges = (name: string, { entries }: AnswerContext) =>
  entries.filter(({ kind, data }) => kind === 'parameterChanged' && data.name === name);

/** Every value that a parameter has had so far. */
export const getParameterValues = (name: string, context: AnswerContext): readonly (Json | undefined)[] => [
  context.initialParameters[name],
  ...getChanges(name, context).map(({ data }) => data.value),
];

const getLossRateAt = (atMicros: number, context: AnswerContext) =>
  getChanges('messageLossProbability', context).findLast((change) => change.atMicros <= atMicros)?.data.value ??
  context.initialParameters.messageLossProbability;

export const lostContactVerifiers: readonly SentenceVerifier[] = [
  templateVerifier(
    'All messages have been lost (?:since the start|{at})',
    (context, { at = '0' }) =>
      getLossRateAt(Number(at), context) === 1 && context.view.parameters.messageLossProbability === 1,
  ),
  templateVerifier(
    'All messages were lost (?:from the start|{at}) until [{]{n}[}]',
    (context, { at = '0', n }) => getLossRateAt(Number(at), context) === 1 && getLossRateAt(Number(n), context) !== 1,
  ),
  templateVerifier(
    '{n} messages from {who} to {other} got lost, the last {at}',
    (context, { n, who, other }) => findMatchingEntries('messageDropped', context, { who, other }).length >= Number(n),
  ),
  templateVerifier('at a loss rate of {n}%', (context, { n }) =>
    getParameterValues('messageLossProbability', context).some((rate) => Math.round(Number(rate) * 100) === Number(n)),
  ),
  templateVerifier('The network’s delay has been {span} {at}', (context, { span, at }) => {
    const last = getChanges('linkMs', context).at(-1);
    return last?.atMicros === Number(at) && matchesDuration(span, 1_000 * Number(last.data.value));
  }),
  templateVerifier('The network has lost {n}% of the messages {at}', (context, { n, at }) => {
    const last = getChanges('messageLossProbability', context).at(-1);
    return last?.atMicros === Number(at) && Math.round(100 * Number(last.data.value)) === Number(n);
  }),
  templateVerifier('A message from {who} to {other} was dropped {at}', 'messageDropped'),
  templateVerifier('A message from {who} to {other} was still on its way after {span}', (context, { who, other }) =>
    findMatchingEntries('messageSent', context, { who, other }).some(
      ({ address }) => address === parseAddresses(who!, context)[0],
    ),
  ),
  templateVerifier('The clock of {who} ran at (?<percent>[\\d.]+)% speed, so [^.]+', (context, { who, percent }) =>
    findMatchingEntries('skewed', context, { who }).some(
      ({ data }) => Math.abs(Number(data.ratePpm) / 10_000 - Number(percent)) <= 0.051,
    ),
  ),
  templateVerifier('A heartbeat is sent only every (?:second|{span})', (context, { span = '1 s' }) =>
    getParameterValues('heartbeatIntervalMs', context).some((ms) => matchesDuration(span, Number(ms) * 1_000)),
  ),
];
