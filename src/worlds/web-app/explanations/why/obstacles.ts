import { findNetworkFault, findSlowLinks } from '#engine/narration/activeFaults.ts';
import { joinSentences } from '#engine/narration/lostContact.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { explainDowntime, explainSlowdown } from '../../../common/explanations/faultExplanations.ts';
import { findBottleneckAt, type Run } from './attempts.ts';

type Explanation = ExplanationSentence | undefined;

/** The faults that kept a part from answering its caller in time, between two entries. */
export function explainObstacles(
  caller: Address,
  callee: Address,
  run: Run,
  fromId: number,
  toId = fromId,
): Explanation {
  const linkFault = findNetworkFault(caller, callee, run, fromId) ?? findSlowLinks(caller, callee, run, fromId)[0];
  // Only these parts have work that a slowdown stretches.
  const canBeSlow = callee === 'payments' || callee === 'database';
  return joinSentences(
    explainDowntime(callee, run, fromId, toId),
    canBeSlow ? explainSlowdown(callee, run, fromId, toId) : undefined,
    linkFault && run.explainFault(linkFault),
  );
}

/** What most of a server's requests waited for at an entry, and what was wrong with that part. */
export function explainThreads(server: Address, run: Run, atId: number): { cause: Explanation; threads: Explanation } {
  const bottleneck = findBottleneckAt(server, atId, run);
  if (bottleneck === undefined) return { cause: undefined, threads: undefined };
  const { target, count, total } = bottleneck;
  const entry = run.get(atId);
  const noun = run.setting('waitsAsync', atId) ? 'started request' : 'busy thread';
  const all = total === 2 ? 'Both' : `All ${total}`;
  const some = count === total ? all : `${count} of the ${total}`;
  const share = total === 1 ? `The only ${noun}` : `${some} ${noun}s`;
  const verb = entry ? 'waited' : count === 1 ? 'waits' : 'wait';
  return {
    cause: explainObstacles(server, target, run, atId),
    threads: cite(`${share} of ${run.name(server)} ${verb} for ${run.name(target)}.`, entry),
  };
}
