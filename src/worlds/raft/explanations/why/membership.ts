import { findFault, findProcessFault } from '#engine/narration/activeFaults.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import { formatProcesses } from '#engine/narration/wording.ts';
import type { Address } from '#engine/simulation/kernel/values.ts';
import type { RaftHistory, RaftTraceEntry } from '../../model/types.ts';
import { getTerm } from './clusterHistory.ts';
import { findLogEntry } from './logHistory.ts';

/** The members of the cluster, by the newest configuration that this server has. */
export function getMembers(address: Address, run: RaftHistory, untilId: number): readonly Address[] {
  const change = run.last('configurationChanged', (entry) => {
    if (entry.id > untilId) return false;
    if (entry.address === address) return true;
    const { index } = entry.data;
    const appended = run.first('entryAppended', ({ id, data }) => id > entry.id && data.index === index);
    return appended !== undefined && findLogEntry(address, index, run, untilId + 1)?.term === getTerm(appended);
  });
  if (change !== undefined) return change.data.voters;
  return Array.from({ length: run.recorded.scenario.parameters.servers }, (_, index) => `server-${index + 1}`);
}

/** The members that a server can reach, itself included. */
export const getReachableMembers = (address: Address, run: RaftHistory, untilId: number): readonly Address[] =>
  getMembers(address, run, untilId).filter(
    (member) => member === address || findFault(address, member, run, untilId) === undefined,
  );

export const getOtherMembers = (address: Address, run: RaftHistory, untilId: number): readonly Address[] =>
  getMembers(address, run, untilId).filter((member) => member !== address);

/** Whether a server is up and can reach a majority. */
export const hasMajority = (address: Address, run: RaftHistory, untilId: number): boolean =>
  findProcessFault(address, run, untilId) === undefined &&
  getReachableMembers(address, run, untilId).length * 2 > getMembers(address, run, untilId).length;

/** The committed change that removed a server which still takes itself for a member. */
export function findUnknownRemoval(address: Address, run: RaftHistory, untilId: number) {
  const isCommitted = ({ id, address: leader, data }: RaftTraceEntry<'configurationChanged'>) =>
    run.first(
      'committed',
      (commit) => commit.id > id && commit.id <= untilId && commit.address === leader && commit.data.to >= data.index,
    ) !== undefined;
  const change = run.last('configurationChanged', (entry) => entry.id <= untilId && isCommitted(entry));
  if (change === undefined || [...change.data.voters, ...(change.data.outgoing ?? [])].includes(address))
    return undefined;
  // A later change may be adding it.
  const isAdded = run.first(
    'configurationChanged',
    ({ id, data }) => id > change.id && id <= untilId && data.voters.includes(address),
  );
  return !isAdded && getMembers(address, run, untilId).includes(address) ? change : undefined;
}

export const describeUnknownRemoval = (
  address: Address,
  change: RaftTraceEntry<'configurationChanged'>,
  run: RaftHistory,
): ExplanationSentence =>
  cite(
    `${run.capitalisedName(address)} was removed, so its vote doesn’t count: since {${change.atMicros}}, the ${change.data.voters.length === 1 ? 'only member is' : 'members are'} ${formatProcesses(change.data.voters, run.name)}.`,
    change,
  );
