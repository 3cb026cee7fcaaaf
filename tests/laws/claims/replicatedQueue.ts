import type { Address } from '../../../src/simulation/kernel/types.ts';
import { faultVerifiers } from './faults.ts';
import type { ClaimVerifiers, GroundTruth } from './groundTruth.ts';

type Configuration = { voters: Address[]; outgoing?: Address[] };

const haveSameMembers = (some: readonly Address[], others: readonly Address[]): boolean =>
  some.toSorted().join() === others.toSorted().join();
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

/** The length of the leaderless period before the current leader, from the trace. */
function lastGapMs(truth: GroundTruth): number {
  const [before, now] = truth.findEntries('leaderElected').slice(-2);
  const end = truth.entries.findLast(
    ({ kind, address, id }) => id < now!.id && ['steppedDown', 'crashed'].includes(kind) && address === before!.address,
  );
  return (now!.atMicros - end!.atMicros) / 1_000;
}

const hasInvoked = (truth: GroundTruth, who: Address, op: string) =>
  truth
    .findEntries('operationInvoked', { address: who })
    .some(({ data }) => (data.operation as { op: string }).op === op);

const hasHungDisk = (server: Address, truth: GroundTruth): boolean =>
  truth.entries.findLast(
    ({ kind, address }) => address === server && ['diskHung', 'diskFreed', 'crashed'].includes(kind),
  )?.kind === 'diskHung';

export const replicatedQueueVerifiers: ClaimVerifiers = {
  ...faultVerifiers,
  opening: ({ leaders: seen, term }, truth) =>
    haveSameMembers(seen, leaders(truth)) && (seen.length !== 1 || getTerm(seen[0], truth) === term),
  asksForVotes({ who, term, why, reached: near, leader }, truth) {
    if (!who.every((one: Address) => truth.has('electionStarted', { address: one, term }))) return false;
    const [first] = who;
    const heard = leaders(truth).filter((one) => one !== first && truth.canReach(one, first));
    switch (why) {
      case 'cutOff':
        return (
          !hasMajority(first, truth) &&
          haveSameMembers(
            near,
            getReachable(first, truth).filter((one) => one !== first),
          )
        );
      case 'afterNobodyWon':
        return !truth.has('leaderElected', { term: term - 1 }) && truth.has('electionStarted', { term: term - 1 });
      case 'removed':
        return !(truth.findEntries('configurationChanged').at(-1)!.data.voters as Address[]).includes(first);
      case 'firstTimer':
        return !truth.has('leaderElected');
      case 'leaderGone':
        // No running server can reach a leader.
        return leaders(truth).every((one) => getReachable(one, truth).length <= 1);
      case 'leaderUnheard':
        return heard.length === 0;
      case 'although':
        return heard.includes(leader) || heard.length > 0;
      default:
        return true;
    }
  },
  leads: ({ who, term, votes, unaware }, truth) =>
    haveSameMembers([who, ...unaware], leaders(truth)) &&
    getTerm(who, truth) === term &&
    votes.every((address: Address) => truth.has('voteGranted', { address, term, candidate: who })),
  gap({ gapMs, handoverMs }, truth) {
    const ms = (kind: string): number => truth.findEntries(kind).at(-1)!.atMicros / 1_000;
    const isTimed = handoverMs === null || Math.abs(ms('leaderElected') - ms('transferStarted') - handoverMs) < 0.01;
    return isTimed && leaders(truth).length > 0 && Math.abs(lastGapMs(truth) - gapMs) < 0.01;
  },
  stepsDown: ({ who, because, newTerm }, truth) =>
    truth.has('steppedDown', { address: who, because }) && (because !== 'higherTerm' || newTerm <= getTerm(who, truth)),
  deleted: ({ who, from }, truth) =>
    who.every((address: Address) => truth.has('entriesDiscarded', { address })) && from > 0,
  cannotCommit: ({ who, near }, truth) =>
    !hasMajority(who, truth) &&
    haveSameMembers(
      near,
      getReachable(who, truth).filter((one) => one !== who),
    ),
  firstCommit: ({ index, isByRule, holders }, truth) =>
    truth.findEntries('committed').some(({ data }) => (data.to as number) >= index) &&
    (isByRule || holders.every((one: Address) => truth.memoryOrDisk(one).disk.log.lastIndex >= index)),
  noAnswer: ({ who, number }, truth) =>
    truth.has('operationRetried', { address: who, number }) &&
    !truth.has('operationReturned', { address: who, number }),
  unknown: ({ who }, truth) => truth.has('operationUnknown', { address: who }),
  read: ({ who, value, newer }, truth) =>
    truth
      .findEntries('operationReturned', { address: who })
      .some(({ data }) => ((data.result as { value?: unknown } | undefined)?.value ?? 'nothing') === value) &&
    newer !== value,
  write: ({ who, reached: near, of }, truth) => {
    const leader = leaders(truth).filter((one) => hasMajority(one, truth))[0]!;
    const { voters } = truth.memoryOrDisk(leader).configuration;
    return (
      hasInvoked(truth, who, 'write') &&
      of === voters.length &&
      near === getReachable(leader, truth).filter((one) => voters.includes(one)).length
    );
  },
  answered: ({ who }, truth) => truth.has('operationReturned', { address: who, status: 'ok' }),
  refused: ({ who }, truth) =>
    truth.findEntries('operationReturned', { address: who }).some(({ data }) => data.status !== 'ok'),
  noMajority: ({ who }, truth) => !isServed(who, truth) && truth.view.rules().some(({ kind }) => kind === 'partition'),
  transfer: ({ from, to }, truth) => truth.has('transferStarted', { address: from, to }),
  diskHangs: ({ who, isLeader, hangs }, truth) =>
    isLeader === leaders(truth).includes(who) && hangs === hasHungDisk(who, truth),
  snapshot: ({ who, from }, truth) => truth.has('snapshotInstalled', { address: who, from }),
  snapshots: ({ who, lastIndex }, truth) =>
    who.every((address: Address) => truth.has('snapshotTaken', { address })) &&
    truth.has('snapshotTaken', { lastIndex }),
  members: ({ voters }, truth) =>
    truth.findEntries('configurationChanged').some(({ data }) => haveSameMembers(data.voters as Address[], voters)),
  doneTwice: ({ who, job }, truth) =>
    truth.has('workSucceeded', { jobId: job }) && truth.has('workStarted', { address: who, jobId: job }),
};
