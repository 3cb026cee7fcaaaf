import type { Address } from '#engine/simulation/kernel/types.ts';
import {
  type CaptionVerifier,
  DURATION,
  hadGap,
  haveEntry,
  haveSameMembers,
  parseProcess,
  parseProcesses,
  verifier,
} from './captionVerifier.ts';
import type { GroundTruth } from './groundTruth.ts';

type Configuration = { voters: Address[]; outgoing?: Address[] };

const servers = (truth: GroundTruth): readonly Address[] =>
  truth.processesOfKind('server').map(({ address }) => address);
const leaders = (truth: GroundTruth): readonly Address[] =>
  servers(truth).filter((one) => truth.isUp(one) && truth.process(one).state === 'leader');
const getTerm = (server: Address, truth: GroundTruth): number =>
  truth.memoryOrDisk(server)?.disk?.currentTerm ?? truth.memoryOrDisk(server)?.currentTerm;

/** The running servers that `from` can reach, including itself if it is one. */
const getReachable = (from: Address, truth: GroundTruth): readonly Address[] =>
  servers(truth).filter((one) => truth.isUp(one) && (one === from || truth.areConnected(from, one)));

/** Whether a server reaches more than half of each voter set. */
function hasMajority(server: Address, truth: GroundTruth): boolean {
  const { voters, outgoing } = truth.process(server).data
    ? (truth.memoryOrDisk(server).configuration as Configuration)
    : { voters: [] };
  const sets = outgoing === undefined ? [voters] : [voters, outgoing];
  const near = getReachable(server, truth);
  return (
    sets.some((set) => set.includes(server)) &&
    sets.every((set) => set.filter((one) => near.includes(one)).length > set.length / 2)
  );
}
const isServed = (client: Address, truth: GroundTruth): boolean =>
  getReachable(client, truth).some((server) => hasMajority(server, truth));

const hasHungDisk = (server: Address, truth: GroundTruth): boolean =>
  truth.entries.findLast(
    ({ kind, address }) => address === server && ['diskHung', 'diskFreed', 'crashed'].includes(kind),
  )?.kind === 'diskHung';

const getPeers = (truth: GroundTruth, who: string) =>
  getReachable(parseProcess(who), truth).filter((server) => server !== parseProcess(who));
const isLeader = (truth: GroundTruth, who: string) => leaders(truth).includes(parseProcess(who));
const areCandidates = (truth: GroundTruth, who: string) =>
  parseProcesses(who).every(
    (server) => truth.isUp(server) && ['candidate', 'preCandidate'].includes(truth.process(server).state ?? ''),
  );
const reachesOnly = (truth: GroundTruth, who: string, peers = '') =>
  !hasMajority(parseProcess(who), truth) && haveSameMembers(parseProcesses(peers), getPeers(truth, who));

export const replicatedQueueVerifiers: readonly CaptionVerifier[] = [
  verifier(
    String.raw`@ (?:wins the vote and )?leads term #\.(?: @ ha(?:s|ve)n’t noticed)?`,
    (truth, who, term, others = '') =>
      haveSameMembers(parseProcesses(`${who} ${others}`), leaders(truth)) &&
      getTerm(parseProcess(who), truth) === Number(term),
  ),
  verifier('@ won term #', (truth, who, term) =>
    truth.has('leaderElected', { address: parseProcess(who), term: Number(term) }),
  ),
  verifier(`(?:There was no leader|No leader had a quorum) for ${DURATION}`, hadGap),
  verifier(
    '@ (?:asks? for votes|tries next|times out first|is told to take over|doesn’t hear|is no longer a member, but)',
    areCandidates,
  ),
  verifier('times out first|tries next', (truth) => leaders(truth).length === 0),
  verifier('@ asked for votes', haveEntry('electionStarted')),
  verifier('Term # has no winner', (truth, term) => !truth.has('leaderElected', { term: Number(term) })),
  verifier('@ asks for votes, but reaches (?:no other server|only @)', reachesOnly),
  verifier('although @ leads', isLeader),
  verifier('@ doesn’t hear @', (truth, who, others) =>
    parseProcesses(others).every((leader) => !truth.areConnected(leader, parseProcess(who))),
  ),
  verifier(
    '@ (?:hears of term|got no answers|is no longer a member, and)',
    (truth, who) => haveEntry('steppedDown')(truth, who) && truth.isUp(parseProcess(who)) && !isLeader(truth, who),
  ),
  verifier('@ hears of term #', (truth, who, term) => getTerm(parseProcess(who), truth) <= Number(term)),
  verifier('@ [^.]*(?:and|It) steps down', (truth, who) => !areCandidates(truth, who)),
  verifier('@ stepped down', haveEntry('steppedDown')),
  verifier('@ truncate[sd] ', haveEntry('entriesDiscarded')),
  verifier('@ truncates entry #, although it was committed', (truth, _, index) => {
    const { id: electedId } = truth.findEntries('leaderElected').at(-1)!;
    return truth.findEntries('committed').some(({ id, data }) => id < electedId && Number(data.to) >= Number(index));
  }),
  verifier(
    String.raw`@ appends .*?\. (?:No other server|Only @) can copy`,
    (truth, who, peers) => isLeader(truth, who) && reachesOnly(truth, who, peers),
  ),
  verifier('@ appended', haveEntry('entryAppended')),
  verifier('entry # (?:is on a quorum|is committed)', (truth, index) =>
    truth.findEntries('committed').some(({ data }) => Number(data.to) >= Number(index)),
  ),
  verifier('@ gets no answer', (truth, who) => {
    const address = parseProcess(who);
    const { number } = truth.findEntries('operationRetried', { address }).at(-1)!.data;
    return truth.isUp(address) && !truth.has('operationReturned', { address, number });
  }),
  verifier('@ (?:gets no answer: its side|can’t reach a quorum)', (truth, who) => !isServed(parseProcess(who), truth)),
  verifier(
    '@ submits a job in request #',
    (truth, who, number) => !truth.has('operationReturned', { address: parseProcess(who), number: Number(number) }),
  ),
  verifier('@ submit(?:s|ted) a job in request #', (truth, who, number) =>
    truth.has('operationInvoked', { address: parseProcess(who), number: Number(number) }),
  ),
  verifier('@ submit(?:s|ted) job #', (truth, who, job) =>
    truth
      .findEntries('operationInvoked', { address: parseProcess(who) })
      .some(({ data }) => (data.operation as { jobId?: number }).jobId === Number(job)),
  ),
  verifier('@ got a job to send', haveEntry('commanded')),
  verifier('@ got no answer,', haveEntry('operationRetried')),
  verifier('@ gives up', haveEntry('operationUnknown')),
  verifier(String.raw`@ reads \w+ = (\w+)`, (truth, who, value) =>
    truth
      .findEntries('operationReturned', { address: parseProcess(who) })
      .some(({ data }) => String((data.result as { value?: unknown } | undefined)?.value ?? 'nothing') === value),
  ),
  verifier('@(?:’s write| gets its answer)', (truth, who) =>
    truth.has('operationReturned', { address: parseProcess(who), status: 'ok' }),
  ),
  verifier('refused to answer @', (truth, who) =>
    truth.findEntries('operationReturned', { address: parseProcess(who) }).some(({ data }) => data.status !== 'ok'),
  ),
  verifier('@ transfers its leadership to @', (truth, who, to) => isLeader(truth, who) && truth.isUp(parseProcess(to))),
  verifier('@ began a leadership transfer', haveEntry('transferStarted')),
  verifier(
    'The disk of @(?:, the leader,)? (hangs|works)',
    (truth, who, verb) => hasHungDisk(parseProcess(who), truth) === (verb === 'hangs'),
  ),
  verifier('The disk of @ (?:began to hang|recovered)', haveEntry('diskHung')),
  verifier('@ had missed too much', haveEntry('snapshotInstalled')),
  verifier('@ took a snapshot', haveEntry('snapshotTaken')),
  verifier('members? (?:is|are) now @', (truth, members) =>
    servers(truth).some((server) =>
      haveSameMembers(truth.memoryOrDisk(server)?.configuration?.voters ?? [], parseProcesses(members)),
    ),
  ),
  verifier('Joint consensus|the log first', (truth) => truth.has('configurationChanged')),
  verifier('@ started on a duplicate', (truth, who) =>
    truth
      .findEntries('workStarted', { address: parseProcess(who) })
      .some(({ id, data }) => truth.findEntries('workSucceeded', { jobId: data.jobId }).some((done) => done.id < id)),
  ),
];
