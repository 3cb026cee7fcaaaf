import { getParametersAt } from '#engine/narration/activeFaults.ts';
import { decidedBy } from '#engine/narration/decidingSettings.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import type { Reason } from '#engine/narration/why.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { STORAGE } from '../../model/protocol/addresses.ts';
import { ACCEPT } from '../../model/protocol/rules.ts';
import type { ElectionHistory, Entry, LeaderElection } from '../../model/types.ts';
import { describeTakeover, explainUnawareLeader } from './twoLeaders.ts';

export type WriteEntry = Entry<'writeAccepted' | 'writeRefused'>;

/** The start of the leader that had replaced the writer before this write arrived. */
export function findSuccessor(write: WriteEntry, run: ElectionHistory): Entry<'leadershipBegan'> | undefined {
  const { from, token } = write.data;
  const own = run.last('leadershipBegan', ({ id, address }) => address === from && id < write.id);
  return run.last(
    'leadershipBegan',
    ({ id, address, data }) =>
      address !== from && id < write.id && (data.token > token || (data.token === token && id > (own?.id ?? 0))),
  );
}

/** Why a replaced leader's write arrived: it was already on its way, or the leader didn't know. */
export function explainLateWrite(
  write: WriteEntry,
  successor: Entry<'leadershipBegan'>,
  run: ElectionHistory,
): ExplanationSentence | undefined {
  const { from } = write.data;
  const sent = run.getCausalChain(write).find(({ kind, data }) => kind === 'messageSent' && data.to === write.address);
  if (sent === undefined || sent.id > successor.id) return explainUnawareLeader(from, successor, run);
  const text = `${run.capitalisedName(from)} sent its write ${timeLink(sent)}, but it only arrived ${timeLink(write)}.`;
  return cite(text, sent, write);
}

export function explainRefusedWrite(write: Entry<'writeRefused'>, run: ElectionHistory): Reason<LeaderElection> {
  const { token, highestToken, byRule } = write.data;
  const writer = run.name(write.data.from);
  const question = `Why did storage refuse the write of ${writer}?`;
  const successor = findSuccessor(write, run);
  if (successor !== undefined)
    return {
      kind: 'trouble',
      question,
      sentences: [
        explainLateWrite(write, successor, run),
        describeTakeover(write.data.from, successor, run, { withToken: true }),
        cite(`Storage refused the write with fencing token ${token}.`, write),
      ],
    };
  if (byRule)
    return {
      kind: 'trouble',
      question,
      sentences: [cite('No other leader had replaced it. The rule said no.', write)],
    };
  const text =
    highestToken > token && getParametersAt(run, write.id).storageChecksTokens
      ? `Its fencing token is ${token}, and storage has already seen ${highestToken}.`
      : 'Storage accepts only writes under the latest grant that it has heard of, and this was another one.';
  return { kind: 'trouble', question, sentences: [cite(text, write)] };
}

/** Why storage accepted the write of a replaced leader; undefined if the writer had not been replaced. */
export function explainStaleWrite(
  write: Entry<'writeAccepted'>,
  run: ElectionHistory,
): Reason<LeaderElection> | undefined {
  const successor = findSuccessor(write, run);
  if (successor === undefined) return undefined;
  const { from } = write.data;
  return {
    kind: 'trouble',
    question: `Why did storage accept the write of ${run.name(from)}?`,
    sentences: [
      explainLateWrite(write, successor, run),
      describeTakeover(from, successor, run),
      explainAcceptance(write, run),
    ],
  };
}

function explainAcceptance(write: Entry<'writeAccepted'>, run: ElectionHistory): ExplanationSentence {
  const { from, token } = write.data;
  const accepted = `Storage still accepted ${run.name(from)}’s write`;
  const checksTokens = getParametersAt(run, write.id).storageChecksTokens;
  if (!checksTokens || run.events.scenario.rule?.name === ACCEPT.name)
    return decidedBy(cite(`${accepted}.`, write), [!checksTokens && 'storageChecksTokens']);
  const higher = run.last('writeAccepted', ({ id, data }) => id < write.id && data.token > token);
  if (higher === undefined) return cite(`${accepted}, because it hadn’t seen a higher fencing token.`, write);
  const reset = findTokenReset(run, write.id);
  if (reset === undefined || reset.id < higher.id) return cite(`${accepted}.`, write);
  const event = reset.kind === 'restarted' ? 'restarted' : 'lost its disk';
  return cite(`Storage had ${event}, and forgotten fencing token ${higher.data.token}.`, reset, write);
}

/** The last time that storage forgot its highest token. */
const findTokenReset = (run: ElectionHistory, beforeId = Number.POSITIVE_INFINITY): Entry | undefined =>
  run.last(
    ['restarted', 'diskWiped'],
    ({ id, kind, address }) =>
      address === STORAGE && id < beforeId && (kind === 'diskWiped' || !getParametersAt(run, id).storageRemembersToken),
  );
