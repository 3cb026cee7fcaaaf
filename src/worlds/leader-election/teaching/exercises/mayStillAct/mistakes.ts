import { formatMs } from '#common/format/duration.ts';
import type { RuleCall } from '../../../../common/exercises/ruleCall.ts';
import type { MayStillActQuestion } from '../../../model/protocol/rules.ts';

export type LeaseCall = RuleCall<MayStillActQuestion, boolean>;

/** An ordinary round trip is well below this. */
const LATE_ANSWER_MS = 500;

const getLeaseAgeMs = ({ question: { now, lease } }: LeaseCall): number => now - lease.askedAt;

/** Says how long a leader's rule held on to the lease that it had when another leader began. */
export function describeLateStepDown(leaderCalls: readonly LeaseCall[], takeoverMicros: number): string | undefined {
  const atTakeover = leaderCalls.findLast(({ atMicros }) => atMicros <= takeoverMicros);
  if (atTakeover === undefined) return undefined;
  const { lease } = atTakeover.question;
  const last = leaderCalls.findLast(({ question }) => question.lease.askedAt === lease.askedAt)!;
  const realMs = (last.atMicros - leaderCalls[0]!.atMicros) / 1_000;
  const ownMs = last.question.now - leaderCalls[0]!.question.now;
  const isClockSlow = Math.round(realMs - ownMs) > 0;
  const isClockBehind = lease.endsAt - last.question.now > lease.length;
  const roundTripMs = lease.answeredAt - lease.askedAt;

  const said = last.answer ? 'still said yes' : 'first said no';
  const decision = `Your rule ${said} ${formatMs(getLeaseAgeMs(last))} after you asked.`;
  if (last.answer && isClockBehind)
    return `${decision} Your clock is far behind the lock service’s, so lease.endsAt can’t tell you when to stop.`;
  if (isClockSlow && getLeaseAgeMs(atTakeover) < lease.length)
    return `${decision} At the takeover, your slow clock showed only ${formatMs(getLeaseAgeMs(atTakeover))}.`;
  if (!last.answer && roundTripMs > LATE_ANSWER_MS)
    return `Your rule ${said} ${formatMs(last.question.now - lease.answeredAt)} after the answer. That answer took ${formatMs(roundTripMs)}, while the lease was already running.`;
  return `${decision} The lease lasts ${formatMs(lease.length)}.`;
}

export function describeEarlyStepDown(calls: readonly LeaseCall[]): string | undefined {
  const refusal = calls.find(({ answer }) => !answer);
  if (refusal === undefined) return undefined;
  const leftMs = refusal.question.lease.length - getLeaseAgeMs(refusal);
  return leftMs > 0 ? `Your rule first said no with ${formatMs(leftMs)} of the lease left.` : undefined;
}
