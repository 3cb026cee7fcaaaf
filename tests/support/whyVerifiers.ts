import type { Answer, WhySubject } from '#engine/narration/why.ts';
import type { Address, TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { Server } from '#worlds/raft/model/protocol/index.ts';
import { distribution } from './whyInDistribution.ts';
import { leaderElection } from './whyInLeaderElection.ts';
import { replicatedQueue } from './whyInReplicatedQueue.ts';
import { sharedState } from './whyInSharedState.ts';
import { streams } from './whyInStreams.ts';
import { workQueue } from './whyInWorkQueue.ts';
import {
  AT,
  canTalk,
  createAnswerContext,
  everyMentioned,
  findMatchingEntries,
  getEntryJobId,
  matchesDuration,
  parseAddresses,
  type RunSoFar,
  regexVerifier,
  type SentenceVerifier,
  templateVerifier,
  type Vocabulary,
  WHO,
} from './whyParsing.ts';

/*
 * Parses the claims in a "Why?" answer from its text, and verifies them against the processes and the trace. Shares
 * nothing with the code that produces the answers: neither its folds nor its bands.
 */

/** Whether an answer mentions a process, in any form. */
const isNamed = ({ steps }: Answer, address: Address, run: RunSoFar): boolean =>
  steps.some(({ text }) => parseAddresses(text, run).includes(address));

const happened = (kinds: readonly string[], at: string, run: RunSoFar) => (who: Address) =>
  run.entries.some(({ kind, address, atMicros }) => kinds.includes(kind) && address === who && atMicros === Number(at));

const isBusy = (worker: Address, { view }: RunSoFar): boolean =>
  /^working/.test(view.process(worker)!.state) && view.process(worker)!.status === 'up';

const getWorkers = ({ view }: RunSoFar): readonly Address[] =>
  view.addresses().filter((one) => one.startsWith('worker-'));

const COMMON_VERIFIERS: readonly SentenceVerifier[] = [
  regexVerifier(`${WHO}(?:, [a-z][^,.]*,)? (?:had )?(?:crashed|shut down) ${AT}`, (run, who, at) =>
    everyMentioned(who!, run, happened(['crashed', 'leadershipEnded'], at!, run)),
  ),
  regexVerifier(`went to ${WHO}, which had crashed ${AT}`, (run, who, at) =>
    everyMentioned(who!, run, happened(['crashed'], at!, run)),
  ),
  regexVerifier(`[Yy]ou (?:killed|shut down) ${WHO}(?:, [a-z][^,.]*,)? ${AT}`, (run, who, at) =>
    everyMentioned(who!, run, happened(['crashed', 'leadershipEnded'], at!, run)),
  ),
  regexVerifier(`${WHO}(?:, [a-z][^,.]*,)? was frozen ${AT}`, (run, who, at) =>
    everyMentioned(who!, run, happened(['paused'], at!, run)),
  ),
  templateVerifier('frozen {at}, for {span}', ({ entries }, { at, span }) =>
    entries.some(({ kind, atMicros }) => kind === 'resumed' && matchesDuration(span, atMicros - Number(at))),
  ),
  templateVerifier('A message from {who} to {other} got lost {at}', 'messageDropped'),
  templateVerifier(
    '{n} messages (?:between {who} and {other} )?got lost, the last {at}',
    (context, { n, who, other }) =>
      findMatchingEntries('messageDropped', context, { who, other }).filter(({ data }) => data.reason === 'lost')
        .length >= Number(n),
  ),
  templateVerifier(
    '[Tt]he link (?<how>from|between) {who} (?:to|and) {other} (?:broke|became {span} slower) {at}',
    (context, { how, who, other, span, at }) =>
      findMatchingEntries(span === undefined ? 'linkCut' : 'linkSlowed', context, { at }).some(
        ({ data }) =>
          data.bothWays === (how === 'between') &&
          data.from === parseAddresses(who!, context)[0] &&
          data.to === parseAddresses(other!, context)[0] &&
          (span === undefined || matchesDuration(span, Number(data.byMicros))),
      ),
  ),
  templateVerifier('A message from {who} to {other} was held back for {span} {at}', (context, { other, span, at }) =>
    findMatchingEntries('messageDelayed', context, { who: other, at }).some(({ data }) =>
      matchesDuration(span, Number(data.byMicros)),
    ),
  ),
  templateVerifier(
    String.raw`(?:{who}|It) was the last of (?:{other}|\d+ [a-z]+) to go down`,
    (context, { other = '' }) =>
      parseAddresses(other, context).every((address) => context.view.process(address)!.status !== 'up'),
  ),
  templateVerifier('A majority was back {at}', ['restarted', 'resumed', 'healed', 'linkMended', 'partitioned']),
  templateVerifier('{who} became slow {at}: a disk write took {span} instead of {length}', 'slowed'),
  // A line of the log, which an answer quotes if its world has no reason for a violation.
  templateVerifier(String.raw`{who} is frozen and does not know it \({at}\)`, 'paused'),
  templateVerifier('The next message from {who} was still on its way', 'messageSent'),
  templateVerifier(
    '{who} had sent nothing in the meantime',
    (context, { who }) => parseAddresses(who!, context).length === 1,
  ),
  regexVerifier(`[Dd]isk of ${WHO} was wiped ${AT}`, (run, who, at) =>
    everyMentioned(who!, run, happened(['diskWiped'], at!, run)),
  ),
  regexVerifier(`network (?:split )?${AT}`, ({ entries }, at) =>
    entries.some(({ kind, atMicros }) => kind === 'partitioned' && atMicros === Number(at)),
  ),
  regexVerifier(`network split ${AT}: (.*?) could no longer reach the others([^.]*)`, (run, at, who, more) => {
    const away = `${who}${more}`.split(', nor could ').flatMap((side) => parseAddresses(side, run));
    const splits = run.entries.filter(({ kind, atMicros }) => kind === 'partitioned' && atMicros === Number(at));
    const isWhole = (side: readonly Address[]) => side.every((one) => away.includes(one) || /^(client|prod)/.test(one));
    return splits.some(({ data }) => {
      const sides = (data.sides as Address[][]).filter((side) => side.length > 0);
      const named = sides.filter((side) => side.some((one) => away.includes(one)));
      return (
        named.length === sides.length - 1 && named.every(isWhole) && away.every((one) => named.flat().includes(one))
      );
    });
  }),
  regexVerifier(`[Ll]inks? (?:between .*? |from .*? )?(?:broke|failed) ${AT}`, ({ entries }, at) =>
    entries.some(({ kind, atMicros }) => kind === 'linkCut' && atMicros === Number(at)),
  ),
  regexVerifier(`${WHO} (?:is|are|have) (crashed|stopped|frozen)(?=[.,]| and (?!does not know))`, (run, who, state) =>
    everyMentioned(who!, run, (one) => run.view.process(one)?.status === (state === 'frozen' ? 'paused' : 'crashed')),
  ),
  regexVerifier(String.raw`(\d+) of (\d+) workers are busy`, (run, busy, all) => {
    const workers = getWorkers(run);
    return workers.length === Number(all) && workers.filter((one) => isBusy(one, run)).length === Number(busy);
  }),
  regexVerifier(String.raw`(?:All (\d+)|Both) workers are busy`, (run, all = '2') => {
    const workers = getWorkers(run);
    return workers.length === Number(all) && workers.every((one) => isBusy(one, run));
  }),
  regexVerifier(String.raw`${WHO} has worked on (?:job (\d+)|it) since \{(\d+)\}`, (run, who, job, at) =>
    run.entries.some(
      (one) =>
        one.kind === 'workStarted' &&
        one.atMicros === Number(at) &&
        (who === 'It' || parseAddresses(who!, run).includes(one.address)) &&
        (job === undefined || getEntryJobId(one) === Number(job)),
    ),
  ),
  regexVerifier(String.raw`${WHO} leads the newer term (\d+)`, (run, who, term) =>
    everyMentioned(
      who!,
      run,
      (one) => (run.view.process(one)?.data as Server | undefined)?.disk.currentTerm === Number(term),
    ),
  ),
];

/** Each world's own verifiers, and its general sentences, which claim nothing about the run. */
const VOCABULARIES: { readonly [world: string]: Vocabulary } = {
  'work-queue': workQueue,
  'replicated-queue': replicatedQueue,
  'leader-election': leaderElection,
  distribution,
  streams,
  'shared-state': sharedState,
};

/** The sentences that the verifiers don't cover: nothing matched, or a name or number was left unmatched. */
function findUnverifiedSentences(text: string, run: RunSoFar): readonly string[] {
  const { readings, general } = VOCABULARIES[run.world] ?? { readings: [], general: [] };
  const isRead = Array.from(text, () => false);
  for (const pattern of [...COMMON_VERIFIERS, ...readings].map(([one]) => one).concat(general))
    for (const { 0: found, index } of text.matchAll(pattern)) isRead.fill(true, index, index + found.length);
  return [...text.matchAll(/\S.*?[.](?= |$)/g)].flatMap(({ 0: sentence, index }) => {
    const left = Array.from(sentence, (char, offset) => (isRead[index + offset] ? '|' : char)).join('');
    return left === sentence || /\d/.test(left) || parseAddresses(left, run).length > 0 ? [sentence] : [];
  });
}

/** Everything in an answer that is false or has no verifier. */
export function findFalseClaims({ question, steps }: Answer, run: RunSoFar): readonly string[] {
  const faults: string[] = [];
  const texts = steps.map(({ text }) => text);
  const context = createAnswerContext(question, texts, run);
  for (const text of texts) {
    // No trace entry marks the instant at which a worker has been idle for too long.
    for (const [, at] of text.replace(/had nothing to do at \{\d+\}/, '').matchAll(/\{(\d+)\}/g))
      if (!run.entries.some(({ atMicros }) => atMicros === Number(at))) faults.push(`nothing happened then: ${text}`);
    for (const [pattern, verify] of [...COMMON_VERIFIERS, ...(VOCABULARIES[run.world]?.readings ?? [])])
      for (const found of text.matchAll(pattern))
        if (!verify(context, ...found.slice(1), found.groups as never)) faults.push(`not so: ${text}`);
    if (run.world in VOCABULARIES)
      faults.push(...findUnverifiedSentences(text, run).map((sentence) => `no reading for: ${sentence}`));
    if (/undefined|NaN|\[object/.test(text)) faults.push(`no sentence: ${text}`);
  }
  return faults.map((fault) => `${question} ${fault}`);
}

/** How many voters the best-connected server reaches, including itself, and whether any server reaches a majority. */
function getBestConnectivity({ view }: RunSoFar) {
  const up = view.addresses().filter((one) => one.startsWith('server-') && view.process(one)!.status === 'up');
  let found = { most: 0, canDecide: false, voters: [] as readonly Address[] };
  for (const one of up) {
    const { voters, outgoing = [] } = (view.process(one)!.data as Server).configuration;
    const isReached = (other: Address) => up.includes(other) && canTalk(one, other, view);
    if (!voters.includes(one)) continue;
    const isMajority = (set: readonly Address[]) => set.length === 0 || set.filter(isReached).length * 2 > set.length;
    const most = voters.filter(isReached).length;
    const canDecide = found.canDecide || (isMajority(voters) && isMajority(outgoing));
    found = most > found.most ? { most, canDecide, voters } : { ...found, canDecide };
  }
  return found;
}

/** Whether the cluster has committed this server's removal. A server that missed the change still counts it as a voter. */
function isRemoved(server: Address, { entries }: RunSoFar): boolean {
  const isCommitted = (change: TraceEntry) =>
    entries.some(
      ({ kind, id, address, data }) =>
        kind === 'committed' &&
        id > change.id &&
        address === change.address &&
        Number(data.to) >= Number(change.data.index),
    );
  const change = entries.findLast((entry) => entry.kind === 'configurationChanged' && isCommitted(entry));
  if (change === undefined) return false;
  const { voters, outgoing = [] } = change.data as Server['configuration'];
  return ![...voters, ...outgoing].includes(server);
}

/** The processes that hold waiting jobs. While one is down, no job progresses. */
const HUBS: readonly Address[] = ['broker', 'dispatcher'];

/** A worker's current and queued jobs. Each world uses different fields. */
type WorkerJobs = {
  readonly holding?: { readonly item: { readonly id: number } };
  readonly working?: { readonly id: number };
  readonly task?: { readonly jobId: number };
  readonly queue?: Iterable<{ readonly id: number }>;
};

const isWithWorker = (job: number, run: RunSoFar): boolean =>
  getWorkers(run).some((worker) => {
    const { holding, working, task, queue = [] } = (run.view.process(worker)!.data ?? {}) as WorkerJobs;
    return [holding?.item.id, working?.id, task?.jobId, ...[...queue].map(({ id }) => id)].includes(job);
  });

/** The relevant crashed or paused processes that an answer fails to mention. */
export function findOmissions(about: WhySubject, answer: Answer, run: RunSoFar): readonly string[] {
  const { view } = run;
  const isOut = (one: Address) => ['crashed', 'paused'].includes(view.process(one)?.status ?? '');
  const missing = (who: readonly Address[]) =>
    who.filter((one) => isOut(one) && !isNamed(answer, one, run)).map((one) => `${answer.question} leaves out ${one}`);
  if (about.kind === 'noLeader') {
    const { canDecide, voters } = getBestConnectivity(run);
    const isRaft = view.addresses().includes('server-1');
    const others = view.addresses().filter((one) => one === 'lock-service');
    if (!isRaft) return missing(others);
    return canDecide ? [] : missing(voters.filter((voter) => !isRemoved(voter, run)));
  }
  const isWaiting =
    about.kind === 'job'
      ? /^Why do(es)? .* wait/.test(answer.question) && !isWithWorker(about.id, run)
      : about.kind === 'address' &&
        /^worker-/.test(about.id) &&
        !isOut(about.id) &&
        /idle|asking/.test(view.process(about.id)!.state);
  return isWaiting ? missing(HUBS) : [];
}
