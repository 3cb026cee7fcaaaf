import type { Address, TraceEntry } from '#engine/simulation/kernel/types.ts';
import {
  type CaptionVerifier,
  DURATION,
  haveEntry,
  isAbout,
  parseNumbers,
  parseOrdinal,
  parseProcess,
  parseProcesses,
  verifier,
} from './captionVerifier.ts';
import type { GroundTruth } from './groundTruth.ts';

const haveStatus = (status: string) => (truth: GroundTruth, who: string) =>
  parseProcesses(who).every((address) => truth.process(address).status === status);
const haveStopped = (stop: string) => (truth: GroundTruth, who: string) =>
  parseProcesses(who).every((address) =>
    truth.findEntries('crashed', { address }).some(({ data }) => data.stop === stop),
  );
/** A process that was scaled in has left. */
const areDown = (stop: string) => (truth: GroundTruth, who: string) =>
  haveStopped(stop)(truth, who) && parseProcesses(who).every((address) => truth.view.process(address)?.status !== 'up');
const hasVersionEntry = (kind: string) => (truth: GroundTruth, version: string) =>
  truth.findEntries(kind).some(({ data }) => data.version === Number(version));
const hasRule = ({ view }: GroundTruth, kind: string) => view.rules().some((rule) => rule.kind === kind);
const everyPair = (from: string, to: string, check: (a: Address, b: Address) => boolean) =>
  parseProcesses(from).every((a) => parseProcesses(to).every((b) => check(a, b)));

/** Verifiers for the captions that all worlds share. */
/** For each instant at which cut links were restored, their cuts. A later cut may reuse a rule's id. */
function getMendedCuts(truth: GroundTruth): readonly (readonly TraceEntry[])[] {
  const mends = truth.findEntries('linkMended');
  return [...new Set(mends.map(({ atMicros }) => atMicros))]
    .map((instant) =>
      mends
        .filter(({ atMicros }) => atMicros === instant)
        .flatMap((mend) => truth.findEntries('linkCut', { id: mend.data.id }).findLast(({ id }) => id < mend.id) ?? []),
    )
    .filter(({ length }) => length > 0);
}

export const faultVerifiers: readonly CaptionVerifier[] = [
  verifier(String.raw`@(?:, the leader,)? crash(?:es)?\.`, haveStatus('crashed')),
  verifier(String.raw`(?<!that )@ crashed\.`, haveEntry('crashed')),
  verifier('@(?:, the leader,)? (?:is|are) frozen', haveStatus('paused')),
  verifier('@ (?:was|were) frozen', haveEntry('paused')),
  verifier('@ (?:is back|are back|wakes up)', haveStatus('up')),
  verifier('@ (?:is|are) (?:sent SIGTERM|told to stop)', (truth, who) =>
    parseProcesses(who).every((address) => truth.process(address).termination !== undefined),
  ),
  verifier('(?<!that )@ (?:was|were) (?:sent SIGTERM|told to stop)', haveEntry('terminated')),
  verifier(`The grace period is ${DURATION}`, (truth, span) =>
    truth.findEntries('terminated').some(({ data }) => isAbout(span, Number(data.graceMicros) / 1_000)),
  ),
  verifier('@ stops? after SIGTERM', areDown('exited')),
  verifier('@ stopped after SIGTERM', haveStopped('exited')),
  verifier(String.raw`The grace period is over\. @ (?:is|are) killed`, areDown('killed')),
  verifier('@ (?:was|were) killed at the end of the grace period', haveStopped('killed')),
  verifier('A deploy of version # beg(?:ins|an)', hasVersionEntry('deployStarted')),
  verifier('The deploy of version # is finished', hasVersionEntry('deployFinished')),
  verifier(
    '@ is back, with version #',
    (truth, who, version) => truth.process(parseProcess(who)).version === Number(version),
  ),
  verifier('@ restarted', haveEntry('restarted')),
  verifier('@ woke up', haveEntry('resumed')),
  verifier(
    '@, the leader,',
    (truth, who) =>
      [...truth.findEntries('leaderElected'), ...truth.findEntries('leadershipBegan')].at(-1)?.address ===
        parseProcess(who) || truth.process(parseProcess(who)).state === 'leader',
  ),
  verifier('The network splits', (truth) => hasRule(truth, 'partition')),
  verifier('The network was split', (truth) => truth.has('partitioned')),
  verifier('@,? can’t reach @', (truth, from, to) => everyPair(from, to, (a, b) => !truth.canReach(a, b))),
  verifier('messages from @ to @ are lost', (truth, from, to) => everyPair(from, to, (a, b) => !truth.canReach(a, b))),
  verifier(
    '# links fail',
    ({ view }, count) => view.rules().filter(({ kind }) => kind === 'cut').length >= Number(count),
  ),
  verifier('links? (?:was|were) cut', (truth) => truth.has('linkCut')),
  verifier('is whole again', (truth) => !hasRule(truth, 'partition') && !hasRule(truth, 'cut')),
  verifier('a link is still cut', (truth) => !hasRule(truth, 'partition') && hasRule(truth, 'cut')),
  verifier('The network partition ended', (truth) => truth.has('healed')),
  verifier('(links?) works? again', (truth, noun) =>
    getMendedCuts(truth).some(
      (cuts) =>
        cuts.length > 1 === (noun === 'links') &&
        cuts.every(({ data }) => truth.areConnected(String(data.from), String(data.to))),
    ),
  ),
  verifier('A cut link was fixed', (truth) => getMendedCuts(truth).some(({ length }) => length === 1)),
  verifier('# cut links were fixed', (truth, count) =>
    getMendedCuts(truth).some(({ length }) => length === Number(count)),
  ),
  verifier('The clock of @ runs at #%', (truth, who, percent) => {
    const { ratePpm = 1_000_000 } = truth.findEntries('skewed', { address: parseProcess(who) }).at(-1)!.data;
    return Math.round(Number(ratePpm) / 10_000) === Number(percent);
  }),
  verifier('The clock of @ (?:is|was)', haveEntry('skewed')),
  verifier(
    String.raw`@ (?:now needs ([\d.]+|twice)|works at normal speed)`,
    (truth, who, factor = '1') =>
      truth.process(parseProcess(who)).status !== 'crashed' &&
      truth.process(parseProcess(who)).slowFactor === (factor === 'twice' ? 2 : Number(factor)),
  ),
  verifier('The speed of @ changed', haveEntry('slowed')),
  verifier('from @ to @ gets lost', (truth, from, to) =>
    truth.has('messageDropped', { from: parseProcess(from), address: parseProcess(to) }),
  ),
  verifier(String.raw`Job # is done a (\w+) time`, (truth, job, time) =>
    truth.has('effectApplied', { itemId: Number(job), times: parseOrdinal(time) }),
  ),
  verifier(String.raw`Jobs? ([\d, and]+) (?:is|are) lost`, (truth, jobs) =>
    parseNumbers(jobs).every((job) => truth.jobs('jobLost').has(job)),
  ),
  verifier(
    '# jobs (?:are lost|have failed too)',
    (truth, count) => truth.findEntries('jobLost').length >= Number(count),
  ),
];
