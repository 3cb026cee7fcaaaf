import { expect, it } from 'vitest';
import { isPlayed } from '#engine/curriculum/step.ts';
import { getNodes, getStepTexts, getVerdictTexts, render, workshops } from './support/workshops.ts';

/** Terms with a concept entry. */
const TERMS: { readonly [id: string]: RegExp } = {
  'race-conditions': /race condition/i,
  'failure-detection': /failure detection/i,
  consensus: /\bconsensus\b/i,
  fairness: /\bfairness\b/i,
  'message-queues': /message queue/i,
  'dead-letter-queues': /dead-letter queue/i,
  'visibility-timeouts': /visibility timeout/i,
  'auto-scaling': /auto-scaling/i,
  'health-checks': /health check/i,
  'circuit-breakers': /circuit breaker/i,
  'work-stealing': /work stealing/i,
  'exponential-backoff': /exponential backoff/i,
  'leader-election': /leader election/i,
  heartbeats: /\bheartbeat\b/i,
  'fencing-tokens': /fencing token/i,
  idempotency: /\bidempotency\b/i,
  backpressure: /\bbackpressure\b/i,
  'poison-messages': /poison message/i,
  quorums: /\bquorum\b/i,
  'replicated-state-machines': /replicated state machine/i,
  linearizability: /\blineari[sz]ab/i,
  cap: /\bCAP\b/,
  'client-sessions': /client session/i,
  'split-brain': /\bsplit brain\b/i,
  'planned-stops': /planned stop/i,
  'graceful-shutdown': /graceful shutdown/i,
  'connection-draining': /connection draining/i,
  'partial-batch-failures': /partial batch failure/i,
  offsets: /\boffsets?\b/i,
  rebalances: /\brebalances?\b(?! loop)/i,
  'static-membership': /static member/i,
  'retry-topics': /retry topic/i,
  'lost-update': /lost update/i,
  'optimistic-concurrency': /optimistic concurrency/i,
  'row-locks': /row lock/i,
  'isolation-levels': /isolation level/i,
  'dual-write': /dual write/i,
};

it.each(workshops)(
  'the main path of $lesson.id links to the concept of each term that it uses',
  ({ main, content }) => {
    const texts = main.flatMap(({ step }) => {
      const verdict = isPlayed(step) ? content.verdicts[step.preset] : undefined;
      const verdictTexts =
        verdict && getVerdictTexts(verdict).filter((text) => !('after' in step && text === verdict.say));
      return [...getStepTexts(step), ...(verdictTexts ?? [])];
    });
    const linked = texts
      .flatMap(getNodes)
      .flatMap((node) => (typeof node === 'object' && node.is === 'link' ? node.to : []));
    const prose = texts.map((text) => render(text)).join('\n');
    const unlinked = Object.keys(TERMS).filter((id) => TERMS[id]!.test(prose) && !linked.includes(id));
    expect(unlinked).toEqual([]);
  },
);
