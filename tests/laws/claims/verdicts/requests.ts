import type { Entry, Operation } from '#worlds/raft/model/protocol/index.ts';
import { CommittedEntries } from './committed.ts';
import type { InvariantOracles } from './oracle.ts';
import { createChangeOracle } from './servers.ts';

const getJobId = (entry: Entry | undefined): number | undefined =>
  entry?.kind === 'command' && entry.command.operation.op === 'submit' ? entry.command.operation.jobId : undefined;

export const requestOracles: InvariantOracles = {
  /** Violated if a job was acknowledged at a log index, and a server commits something else there. */
  noAcknowledgedJobLost() {
    const committed = new CommittedEntries();
    const submitted = new Map<string, number>();
    const acknowledged = new Map<number, number>();
    const checkCommits = createChangeOracle((change) => committed.add(change).some((index) => acknowledged.has(index)));
    return (truth, newEntries) => {
      const isReplaced = checkCommits(truth, newEntries);
      for (const { kind, address, data } of newEntries) {
        const request = `${address} ${data.number}`;
        const operation = data.operation as Operation | undefined;
        if (kind === 'operationInvoked' && operation?.op === 'submit') submitted.set(request, operation.jobId);
        const { position } = (data.result ?? {}) as { readonly position?: number };
        if (kind !== 'operationReturned' || data.status !== 'ok' || position === undefined) continue;
        const jobId = submitted.get(request);
        if (jobId === undefined) continue;
        acknowledged.set(position, jobId);
        if (getJobId(committed.entries.get(position)?.entry) !== jobId) return true;
      }
      return isReplaced;
    };
  },

  /** Violated if a server's list of finished jobs has a duplicate. */
  eachJobTakesEffectOnce: () =>
    createChangeOracle(({ before, now: { machine } }) => {
      if (before?.machine.queue.done === machine.queue.done) return false;
      const jobs = machine.queue.done.slice().map(({ jobId }) => jobId);
      return new Set(jobs).size < jobs.length;
    }),

  /** Violated if a request is committed twice without a session that would let servers deduplicate it. */
  exactlyOnceInSession() {
    const committed = new CommittedEntries();
    const requests = new Map<string, number>();
    return createChangeOracle((change, truth) => {
      const known = new Set(committed.entries.keys());
      committed.add(change);
      return [...committed.entries.values()]
        .filter(({ entry }) => !known.has(entry.index))
        .map(({ entry }) => {
          if (entry.kind !== 'command' || truth.view.parameters.delivery !== 'exactlyOnce') return false;
          const { client, number, session, operation } = entry.command;
          if (session !== undefined || operation.op === 'register') return false;
          const first = requests.get(`${client} ${number}`) ?? entry.index;
          requests.set(`${client} ${number}`, first);
          return first !== entry.index;
        })
        .includes(true);
    });
  },
};
