import type { ReplicatedQueuePresetId } from '../library/index.ts';
import type { Params } from '../model/parameters.ts';

const JOB_PRESETS: readonly string[] = [
  'sandbox-exactly-once',
  ...([
    'lost-reply',
    'lost-reply-with-sessions',
    'at-most-once',
    'at-least-once',
    'exactly-once',
  ] satisfies ReplicatedQueuePresetId[]),
];

const READ_PRESETS: readonly string[] = [
  'sandbox-reads',
  ...([
    'stale-read',
    'stale-read-index',
    'stale-read-lease',
    'stale-read-lease-drift',
    'cap-consistent',
    'cap-stale',
    'cap-two-sides',
    'cap-wait',
  ] satisfies ReplicatedQueuePresetId[]),
];

/** More servers need the whole stage for their links. */
const MAX_SERVERS = 9;

/** What a run about clients shows instead of the logs. Undefined if it is about the log, or its settings suit neither. */
export function findClientSubject(parameters: Params, preset = ''): 'jobs' | 'reads' | undefined {
  const { servers, spareServers, clients, workers, workload } = parameters;
  if (!JOB_PRESETS.includes(preset) && !READ_PRESETS.includes(preset)) return undefined;
  if (clients === 0 || servers + spareServers > MAX_SERVERS) return undefined;
  const hasJobs = workload === 'nothing' ? JOB_PRESETS.includes(preset) : workload === 'jobs';
  if (hasJobs) return 'jobs';
  return workers === 0 ? 'reads' : undefined;
}
