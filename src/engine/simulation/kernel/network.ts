import { sample, sampleUniform } from './distributions.ts';
import { assertNever } from './invariant.ts';
import { drawFromHash, type SubjectHash } from './random.ts';
import type { DropReason } from './trace.ts';
import type { Address, AwaitedMessage, DurationDistribution, LinkConditions, Micros, Rule } from './types.ts';

/** Draws reserved for each message, so that consecutive counters never share a draw. */
const DRAWS_PER_MESSAGE = 16;

/** What the network does to a message: drop it, or deliver one or two copies, each with its own delay. */
export type DeliveryOutcome =
  { readonly dropped: DropReason; readonly rule?: string } | { readonly delaysMicros: readonly Micros[] };

/** The first rule that blocks messages from `from` to `to`, if any. */
export function findBlockingRule(rules: readonly Rule[], from: Address, to: Address): Rule | undefined {
  for (const rule of rules) {
    switch (rule.kind) {
      case 'partition': {
        const a = rule.sides.findIndex((side) => side.includes(from));
        const b = rule.sides.findIndex((side) => side.includes(to));
        if (a >= 0 && b >= 0 && a !== b) return rule;
        break;
      }
      case 'cut':
        if (appliesToLink(rule, from, to)) return rule;
        break;
      case 'slowLink':
      case 'awaitedMessage':
        break;
      default:
        assertNever(rule);
    }
  }
  return undefined;
}

/** Whether messages can pass in both directions. */
export const areConnected = (rules: readonly Rule[], a: Address, b: Address): boolean =>
  rules.length === 0 ||
  a === b ||
  (findBlockingRule(rules, a, b) === undefined && findBlockingRule(rules, b, a) === undefined);

export function getExtraDelay(rules: readonly Rule[], from: Address, to: Address): Micros {
  let micros = 0;
  for (const rule of rules) if (rule.kind === 'slowLink' && appliesToLink(rule, from, to)) micros += rule.byMicros;
  return micros;
}

function appliesToLink(rule: Rule & { kind: 'cut' | 'slowLink' }, from: Address, to: Address): boolean {
  return (rule.from === from && rule.to === to) || (rule.bothWays && rule.from === to && rule.to === from);
}

/** The oldest one-shot rule that matches the message, if any. */
export function findAwaitedRule(
  rules: readonly Rule[],
  from: Address,
  to: Address,
  messageKind: string,
): AwaitedMessage | undefined {
  for (const rule of rules) {
    if (rule.kind !== 'awaitedMessage') continue;
    const isFrom = rule.from === undefined || rule.from === from;
    const isTo = rule.to === undefined || rule.to === to;
    if (isFrom && isTo && (rule.messageKind === undefined || rule.messageKind === messageKind)) return rule;
  }
  return undefined;
}

/** Fast path for the usual case: the latency of a link with no rules, loss or duplication. */
export function sampleReliableDelay(
  { latency }: LinkConditions,
  seed: number,
  subject: SubjectHash,
  counter: number,
): Micros {
  const first = counter * DRAWS_PER_MESSAGE + 2;
  if (latency.kind === 'uniform') return sampleUniform(latency, drawFromHash(seed, subject, first));
  return sampleFrom(latency, seed, subject, first);
}

function sampleFrom(latency: DurationDistribution, seed: number, subject: SubjectHash, first: number): Micros {
  let next = first;
  return sample(latency, () => drawFromHash(seed, subject, next++));
}

/**
 * Decides a message's outcome in a fixed order: cut and partition, loss, duplication, delay. `subject` and `counter`
 * identify the message, so its draws don't depend on other traffic.
 */
export function decideDelivery(
  rules: readonly Rule[],
  conditions: LinkConditions,
  from: Address,
  to: Address,
  seed: number,
  subject: SubjectHash,
  counter: number,
): DeliveryOutcome {
  const block = rules.length === 0 ? undefined : findBlockingRule(rules, from, to);
  if (block !== undefined) return { dropped: block.kind === 'partition' ? 'partitioned' : 'cut', rule: block.id };
  let next = counter * DRAWS_PER_MESSAGE;
  const u = () => drawFromHash(seed, subject, next++);
  if (conditions.lossProbability > 0 && u() < conditions.lossProbability) return { dropped: 'lost' };
  next = counter * DRAWS_PER_MESSAGE + 1;
  const isDuplicated = conditions.duplicationProbability > 0 && u() < conditions.duplicationProbability;
  next = counter * DRAWS_PER_MESSAGE + 2;
  const extra = rules.length === 0 ? 0 : getExtraDelay(rules, from, to);
  const first = sample(conditions.latency, u) + extra;
  if (!isDuplicated) return { delaysMicros: [first] };
  next = counter * DRAWS_PER_MESSAGE + 9;
  return { delaysMicros: [first, sample(conditions.latency, u) + extra] };
}
