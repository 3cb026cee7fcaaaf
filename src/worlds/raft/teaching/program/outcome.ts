import { formatRunningSeconds } from '#common/format/clock.ts';
import { formatList } from '#common/utils/text.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { listEntries } from '../../../common/programs/levelHelpers.ts';
import { formatRepeatedJobs } from '../../../common/programs/repeatedJobs.ts';
import type { RaftRun } from '../../model/types.ts';
import { listEffects, readsAreFresh } from './checks.ts';

function describeLongestWait(run: RaftRun, client: Address): string {
  const answers = listEntries(run, 'appAnswered');
  const waits = listEntries(run, 'appAsked')
    .filter(({ address }) => address === client)
    .map((request) => {
      const answer = answers.find(({ data }) => data.id === request.data.id);
      return { micros: (answer?.atMicros ?? run.end.nowMicros) - request.atMicros, isAnswered: answer !== undefined };
    });
  const [longest] = waits.toSorted((a, b) => b.micros - a.micros);
  const name = formatAddress(client);
  if (longest === undefined) return `${name} takes no requests`;
  const duration = formatRunningSeconds(longest.micros);
  return longest.isAnswered ? `${name} waits up to ${duration}` : `${name} is still waiting after ${duration}`;
}

function describeConsistency(run: RaftRun): string {
  if (run.end.parameters.workload === 'jobs')
    return `${formatRepeatedJobs(listEffects(run).map(({ requestId }) => requestId))} added twice`;
  return readsAreFresh.findHarm(run) ? 'at least one read returns a wrong value' : 'no read returns an old value';
}

/** Says what the faults cost: availability (a long wait) or consistency. */
export function describeOutcome(run: RaftRun): string {
  const waits = getProcesses(run.end, 'client').map(({ address }) => describeLongestWait(run, address));
  return formatList([...waits, describeConsistency(run)]);
}
