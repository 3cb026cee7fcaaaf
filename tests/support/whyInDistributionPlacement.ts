import type { ResultsData, WorkerData } from '#worlds/load-balancing/model/protocol/index.ts';
import { hadSetting } from './whyFaults.ts';
import { findMatchingEntries, getProcessState, templateVerifier, type Vocabulary } from './whyParsing.ts';

/* Verifiers for the answers about pods, restarts and long-lived connections. */

const sum = (numbers: readonly number[]) => numbers.reduce((a, b) => a + b, 0);

const readings: Vocabulary['readings'] = [
  templateVerifier(
    String.raw`Pod (?<pod>\d+) requests {n} CPUs?, and found no node {at}\. (?:A node has only {m}|No node was available|The (?:only )?available nodes? had (?<free>[^.]+) free(?:\. That is (?<total>\d+) in all, but a pod needs them on one node)?)`,
    (context, { pod, n, at, m, free = '', total }) =>
      findMatchingEntries('podPending', context, { job: pod, at }).some(({ data }) => {
        const rooms = data.free as number[];
        if (data.cpus !== Number(n)) return false;
        if (m !== undefined) return Number(m) === context.view.parameters.nodeCpus && Number(m) < Number(n);
        const isListed = free.startsWith('at most') || (free.match(/\d+/g) ?? []).join() === rooms.join();
        return (
          isListed && rooms.every((room) => room < Number(n)) && (total === undefined || sum(rooms) === Number(total))
        );
      }),
  ),
  templateVerifier('After that, {n} smaller pods? filled the gaps', ({ entries }, { n }) => {
    const firstId = entries.find(({ kind }) => kind === 'podPending')!.id;
    return entries.filter(({ kind, id }) => kind === 'jobDispatched' && id > firstId).length >= Number(n);
  }),
  templateVerifier(
    String.raw`It runs {n} pods?, with {m} of its (?<all>\d+) CPUs requested`,
    (context, { n, m, all }) =>
      context.view.addresses().some((address) => {
        const { pods } = getProcessState<Partial<WorkerData>>(address, context);
        return (
          pods?.length === Number(n) &&
          sum(pods.map(({ cpus }) => cpus!)) === Number(m) &&
          context.view.parameters.nodeCpus === Number(all)
        );
      }),
  ),
  templateVerifier(
    '{n} pods? (?:is|are) done',
    (context, { n }) => (getProcessState<ResultsData>('results', context).stored ?? 0) === Number(n),
  ),
  templateVerifier('the scheduler picks the one with the (?<which>most|fewest) free CPUs', (context, { which }) =>
    hadSetting('nodeScoring', (value) => value === (which === 'most' ? 'leastAllocated' : 'mostAllocated'), context),
  ),
  templateVerifier('The (?:restart|replacement|recreation) failed {job}', (context, { job }) =>
    findMatchingEntries('connectionFailed', context, { job }).some(({ data }) => data.isUnhealthy),
  ),
  templateVerifier('No worker was ready, so {job} was rejected', (context, { job }) =>
    findMatchingEntries('jobRefused', context, { job }).some(({ data }) => data.hasNoWorker),
  ),
  templateVerifier(
    '{job} used connection {n}, which was opened to {who} {at}',
    (context, { job, n, who, at }) =>
      findMatchingEntries('jobDispatched', context, { job, who }).some(({ data }) => data.connection === Number(n)) &&
      findMatchingEntries('connectionOpened', context, { who, at }).some(({ data }) => data.connection === Number(n)),
  ),
  templateVerifier('The load balancer picks a worker per connection, not per job', (context) =>
    hadSetting('connections', (count) => Number(count) > 0, context),
  ),
  templateVerifier(
    'All connections were opened before {who} started {at}',
    (context, { who, at }) => findMatchingEntries(['started', 'restarted'], context, { who, at }).length > 0,
  ),
];

export const placement: Vocabulary = { readings, general: [] };
