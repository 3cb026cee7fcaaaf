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

/** The coordinators that consider themselves leader, including paused ones. */
const getLeaders = (truth: GroundTruth): readonly Address[] =>
  truth
    .processesOfKind('coordinator')
    .flatMap(({ address, data }) => (data && truth.memoryOrDisk(address).isLeading ? [address] : []));
const isLeader = (truth: GroundTruth, who: string) =>
  parseProcesses(who).every((address) => getLeaders(truth).includes(address));
const hasWrite = (kind: string) => (truth: GroundTruth, job: string, who: string) =>
  truth.has(kind, { jobId: Number(job), from: parseProcess(who) });

export const leaderElectionVerifiers: readonly CaptionVerifier[] = [
  verifier('Nobody assigns', (truth) => !getLeaders(truth).some(truth.isUp)),
  verifier('piling up', (truth) => truth.memoryOrDisk('broker').waiting.length > 1),
  verifier(
    String.raw`@ leads(?: now)?(?:, with fencing token #)?\.(?: @ ha(?:s|ve)n’t noticed)?`,
    (truth, who, token, others = '') =>
      truth.isUp(parseProcess(who)) &&
      haveSameMembers(parseProcesses(`${who} ${others}`), getLeaders(truth)) &&
      (token === undefined || truth.memoryOrDisk(parseProcess(who)).token === Number(token)),
  ),
  verifier('@ (?:each think that they lead|wakes up and thinks that it still leads)', isLeader),
  verifier('@ wakes up and notices', (truth, who) => !isLeader(truth, who)),
  verifier('The old (?:lease|session) expired, so @', (truth, who) => {
    const own = truth.findEntries('leaseGranted').findLast(({ data }) => data.holder === parseProcess(who));
    return truth.findEntries('leaseExpired').some(({ id, data }) => id < own!.id && data.holder !== own!.data.holder);
  }),
  verifier('@ (?:each )?took the lead', haveEntry('leadershipBegan')),
  verifier(`nobody led for ${DURATION}`, hadGap),
  verifier('@ (?:saw no renewal|suspects|suspected)', haveEntry('leaderSuspected')),
  verifier(String.raw`@ has crashed\. It hasn’t`, (truth, who) => truth.isUp(parseProcess(who))),
  verifier('Storage refuses job # from @', hasWrite('writeRefused')),
  verifier('Storage accept(?:s|ed) job # from @', hasWrite('writeAccepted')),
  verifier(
    'although @ has replaced it',
    (truth, who) => truth.findEntries('leadershipBegan').at(-1)!.address === parseProcess(who),
  ),
  verifier(
    '@ (?:shuts down|may no longer act|[^.]*, and steps down)',
    (truth, who) => !isLeader(truth, who) && haveEntry('leadershipEnded')(truth, who),
  ),
  verifier('@ stepped down', haveEntry('leadershipEnded')),
  verifier('nobody may take it', (truth) => truth.memoryOrDisk('lock-service').isDelayed === true),
  verifier('A lock delay', (truth) => truth.has('lockDelayBegan')),
  verifier('notifies', (truth) => {
    const { id: firedId } = truth.findEntries('watchFired').at(-1)!;
    return truth.findEntries('leadershipBegan').every(({ id }) => id < firedId);
  }),
  verifier('The lock service notified', (truth) => truth.has('watchFired')),
  verifier('notifies @', (truth, who) => truth.findEntries('watchFired').at(-1)!.data.to === parseProcess(who)),
  verifier('notifies # coordinators', (truth, count) => {
    const fired = truth.findEntries('watchFired');
    return fired.filter(({ atMicros }) => atMicros === fired.at(-1)!.atMicros).length === Number(count);
  }),
];
