import { formatDuration } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { decidedBy } from '#engine/narration/decidingSettings.ts';
import { joinSentences } from '#engine/narration/lostContact.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import type { Reason } from '#engine/narration/why.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { explainDowntime, explainDrop, NOW } from '../../../common/explanations/faultExplanations.ts';
import { type DropReason, REQUEST_ENDS } from '../../model/protocol/facts.ts';
import { BALANCER, PAYMENTS, USERS } from '../../model/protocol/messages.ts';
import type { Entry, WebApp } from '../../model/types.ts';
import { type Run, readAttempt, type Setback, type Stay } from './attempts.ts';
import { explainObstacles, explainThreads } from './obstacles.ts';

/** The fault, if there is one, and what it did to an attempt. */
type Steps = readonly [cause: ExplanationSentence | undefined, effect: ExplanationSentence | undefined];

export type AttemptEnd = Entry<'attemptFailed' | (typeof REQUEST_ENDS)[number]>;

const DROPS = {
  expired: { because: 'its user’s time was nearly up', setting: 'dropsExpired' },
  full: { because: 'its queue was full', setting: false },
  shed: { because: 'its queue had reached the limit for load shedding', setting: 'queueLimit' },
  bulkhead: { because: 'its bulkhead for payments was full', setting: 'bulkhead' },
  breaker: { because: 'its circuit breaker was blocking purchases', setting: 'breakerFailures' },
} as const satisfies { readonly [reason in DropReason]: object };

function explainStay({ stage, micros, untilId }: Stay, subject: string, run: Run): Steps {
  const { id, kind, address, data } = stage;
  const [length, when] = [formatDuration(micros), timeLink(stage)];
  const verb = untilId === NOW ? 'has waited' : 'waited';
  const downtime = explainDowntime(address, run, id, untilId);
  if (kind === 'requestQueued') {
    const { cause, threads } = explainThreads(address, run, id);
    const behind = data.ahead > 0 ? ` behind ${formatCounted(data.ahead, 'other')}` : '';
    const wait = cite(`${subject} joined the queue there ${when}${behind}, and ${verb} ${length} for a thread.`, stage);
    return [joinSentences(cause, downtime), joinSentences(threads, wait)];
  }
  if (kind === 'callStarted') {
    const call = `${subject} called ${run.name(data.target)} from ${run.name(address)} ${when}`;
    const cause = joinSentences(explainObstacles(address, data.target, run, id, untilId), downtime);
    return [cause, cite(`${call}, and ${verb} ${length} for the answer.`, stage)];
  }
  const sent = data.message.kind === 'request' ? subject : `${subject}’s response`;
  const text = `${sent} was sent to ${run.name(data.to)} ${when}, and ${verb} ${length} to be handled.`;
  return [explainObstacles(address, data.to, run, id, untilId), cite(text, stage)];
}

function explainSetback(setback: Setback, longest: Stay, subject: string, run: Run): Steps {
  const { id, kind, address, data } = setback;
  const when = timeLink(setback);
  switch (kind) {
    case 'noServerAvailable': {
      const server = run.last('serverTakenOut', (entry) => entry.id < id)!.data.server;
      const text = `${subject} got an error ${when}, because no app server was in rotation.`;
      return [explainObstacles(BALANCER, server, run, id), cite(text, setback)];
    }
    case 'requestDropped': {
      const { because, setting } = DROPS[data.reason];
      const text = `${data.reason === 'expired' ? 'It' : subject} was turned away by ${run.name(address)} ${when}, because ${because}.`;
      const drop = decidedBy(cite(text, setback), [setting]);
      if (data.reason === 'bulkhead' || data.reason === 'breaker')
        return [explainObstacles(address, PAYMENTS, run, id), drop];
      const { cause, threads } = explainThreads(address, run, id);
      const [fault, wait] = data.reason === 'expired' ? explainStay(longest, subject, run) : [cause, threads];
      return [fault, joinSentences(wait, drop)];
    }
    case 'messageDropped': {
      const link = `from ${run.name(data.from)} to ${run.name(address)}`;
      return [explainDrop(setback, run), cite(`${subject} lost a message on the way ${link} ${when}.`, setback)];
    }
    case 'queryDropped': {
      const [cause, wait] = explainStay(longest, subject, run);
      const isFull = data.reason === 'full';
      const because = isFull ? 'it had too many' : 'the user’s time was nearly up';
      const drop = cite(`Then the database dropped its query ${when}, because ${because}.`, setback);
      return [cause, joinSentences(wait, decidedBy(drop, [!isFull && 'dropsExpired']))];
    }
    case 'callTimedOut': {
      const call = run.last('callStarted', (entry) => entry.id < id && isSameAttempt(entry, setback))!;
      const stay = { stage: call, micros: setback.atMicros - call.atMicros, untilId: id };
      const [cause, wait] = explainStay(stay, subject, run);
      return [cause, joinSentences(wait, decidedBy(cite(`That call timed out ${when}.`, setback), ['callTimeoutMs']))];
    }
  }
}

const isSameAttempt = (a: Entry<'callStarted'>, b: Entry<'callTimedOut'>): boolean =>
  a.data.itemId === b.data.itemId && a.data.attempt === b.data.attempt;

const nameAttempt = ({ itemId, attempt }: AttemptEnd['data']): string =>
  attempt === 1 ? `Request ${itemId}` : `Attempt ${attempt} of request ${itemId}`;

function explainEnding(end: AttemptEnd): ExplanationSentence {
  const { kind, data } = end;
  const [user, when] = [`The user of request ${data.itemId}`, timeLink(end)];
  if (kind === 'requestAnswered')
    return cite(`Request ${data.itemId} was served ${when}, after ${formatDuration(data.tookMicros)}.`, end);
  if (kind === 'requestRejected') return cite(`${user} got the rejection ${when}, and didn’t try again.`, end);
  const isTimeout = kind === 'requestAbandoned' || (kind === 'attemptFailed' && data.reason === 'timeout');
  const ending = `${user} ${isTimeout ? 'stopped waiting' : 'got the error'} ${when}`;
  if (kind === 'attemptFailed') return cite(`${ending}, and decided to try again.`, end);
  if (data.isOverBudget) return decidedBy(cite(`${ending}, and the retry budget was used up.`, end), ['retryBudget']);
  return cite(`${ending}, and gave up after ${formatCounted(data.attempt, 'attempt')}.`, end);
}

const QUESTIONS = {
  attemptFailed: 'Why did an attempt at {} fail?',
  requestAnswered: 'What happened to {}?',
  requestRejected: 'Why was {} rejected?',
  requestFailed: 'Why did {} fail?',
  requestAbandoned: 'Why did {} time out?',
};

/** An attempt is explained by what stopped it, or else by where it spent most of its time. */
export function explainAttemptEnd(end: AttemptEnd, run: Run): Reason<WebApp> {
  const { itemId, attempt } = end.data;
  const { longest, setback } = readAttempt(itemId, attempt, end, run);
  const subject = nameAttempt(end.data);
  const question = QUESTIONS[end.kind].replace('{}', `request ${itemId}`);
  if (end.kind === 'requestAnswered') return { kind: 'neutral', question, sentences: [explainEnding(end)] };
  const steps = setback ? explainSetback(setback, longest, subject, run) : explainStay(longest, subject, run);
  return { kind: 'trouble', question, sentences: [...steps, explainEnding(end)], entry: end };
}

export function explainRequest(itemId: number, run: Run): Reason<WebApp> | undefined {
  const isOwn = ({ data }: { readonly data: { readonly itemId: number } }) => data.itemId === itemId;
  const last = run.last(['itemCreated', 'requestRetried', 'attemptFailed', ...REQUEST_ENDS], isOwn);
  if (last === undefined) return undefined;
  const crash = run.first('crashed', ({ id, address }) => address === USERS && id > last.id);
  const isOpen = last.kind === 'itemCreated' || last.kind === 'requestRetried';
  if (crash && (isOpen || last.kind === 'attemptFailed'))
    return {
      kind: 'neutral',
      question: `Why does nobody wait for request ${itemId}?`,
      sentences: [run.explainFault(crash)],
    };
  if (!isOpen) return explainAttemptEnd(last, run);

  const now = { id: NOW, atMicros: run.untilMicros };
  const { longest, latest, setback } = readAttempt(itemId, last.data.attempt, now, run);
  const subject = nameAttempt(last.data);
  const sentences = setback ? explainSetback(setback, longest, subject, run) : explainStay(latest, subject, run);
  return { kind: 'wait', question: `Why does request ${itemId} wait?`, sentences };
}
