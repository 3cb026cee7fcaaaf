import { sample, sampleUniform } from './distributions.ts';
import { exhausted } from './invariant.ts';
import { drawOf, type SubjectHash } from './random.ts';
import type { DropReason } from './trace.ts';
import type { Address, AwaitedMessage, Distribution, LinkConditions, Micros, Rule } from './types.ts';

/** Room for the draws that one message may need, so that neighbouring counters never share one. */
const DRAWS_PER_MESSAGE = 16;

/** What the network does to one message: it is dropped for a reason, or arrives once or twice, each copy with its delay. */
export type Fate =
  | { readonly dropped: DropReason; readonly rule?: string }
  | { readonly delaysMicros: readonly Micros[] };

/** The rule that keeps `from` and `to` apart, if any; the first one named wins. */
export function blockedBy(rules: readonly Rule[], from: Address, to: Address): Rule | undefined {
  for (const rule of rules) {
    switch (rule.kind) {
      case 'partition': {
        const a = rule.sides.findIndex((side) => side.includes(from));
        const b = rule.sides.findIndex((side) => side.includes(to));
        if (a >= 0 && b >= 0 && a !== b) return rule;
        break;
      }
      case 'cut':
        if (concernsWay(rule, from, to)) return rule;
        break;
      case 'slowLink':
      case 'awaitedMessage':
        break;
      default:
        exhausted(rule);
    }
  }
  return undefined;
}

/** Whether messages pass between two, in both directions. */
export const areConnected = (rules: readonly Rule[], one: Address, other: Address): boolean =>
  rules.length === 0 ||
  one === other ||
  (blockedBy(rules, one, other) === undefined && blockedBy(rules, other, one) === undefined);

function delayedBy(rules: readonly Rule[], from: Address, to: Address): Micros {
  let micros = 0;
  for (const rule of rules) if (rule.kind === 'slowLink' && concernsWay(rule, from, to)) micros += rule.byMicros;
  return micros;
}

function concernsWay(rule: Rule & { kind: 'cut' | 'slowLink' }, from: Address, to: Address): boolean {
  return (rule.from === from && rule.to === to) || (rule.bothWays && rule.from === to && rule.to === from);
}

/** The rule that waits for such a message and was there first, if any. */
export function awaitedBy(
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

/** How long a message takes where no rule holds and nothing can be lost or doubled: the usual case, cheaply. */
export function calmDelay({ latency }: LinkConditions, seed: number, subject: SubjectHash, counter: number): Micros {
  const first = counter * DRAWS_PER_MESSAGE + 2;
  if (latency.kind === 'uniform') return sampleUniform(latency, drawOf(seed, subject, first));
  return sampleFrom(latency, seed, subject, first);
}

function sampleFrom(latency: Distribution, seed: number, subject: SubjectHash, first: number): Micros {
  let next = first;
  return sample(latency, () => drawOf(seed, subject, next++));
}

/**
 * Decides one message's fate in a fixed order: cut and partition, loss, duplication, delay.
 * `subject` and `counter` name the message, so the same message meets the same conditions whatever happens elsewhere.
 */
export function decideFate(
  rules: readonly Rule[],
  conditions: LinkConditions,
  from: Address,
  to: Address,
  seed: number,
  subject: SubjectHash,
  counter: number,
): Fate {
  const block = rules.length === 0 ? undefined : blockedBy(rules, from, to);
  if (block !== undefined) return { dropped: block.kind === 'partition' ? 'partitioned' : 'cut', rule: block.id };
  let next = counter * DRAWS_PER_MESSAGE;
  const u = () => drawOf(seed, subject, next++);
  if (conditions.lossProbability > 0 && u() < conditions.lossProbability) return { dropped: 'lost' };
  next = counter * DRAWS_PER_MESSAGE + 1;
  const twice = conditions.duplicationProbability > 0 && u() < conditions.duplicationProbability;
  next = counter * DRAWS_PER_MESSAGE + 2;
  const extra = rules.length === 0 ? 0 : delayedBy(rules, from, to);
  const first = sample(conditions.latency, u) + extra;
  if (!twice) return { delaysMicros: [first] };
  next = counter * DRAWS_PER_MESSAGE + 9;
  return { delaysMicros: [first, sample(conditions.latency, u) + extra] };
}
