import { formatMs } from '#common/format/duration.ts';
import { capitalize } from '#common/utils/text.ts';
import { microsToMs } from '../simulation/kernel/time.ts';
import type { Address, KernelEntry } from '../simulation/kernel/types.ts';
import type { FaultTimeline } from '../simulation/metrics/faultTimeline.ts';
import type { ParameterDescription } from '../simulation/scenarios/types.ts';
import { getActiveFaults } from './timelineQueries.ts';
import { timeLink } from './wording.ts';

/* Finds and words planned stops: the signal (`terminated`), and the exit or kill that follows (`crashed` with `stop`). */

export type Signal = KernelEntry<'terminated'>;
type Run = { readonly timeline: FaultTimeline };

/**
 * Whether a stop in this world can begin with a preStop hook. Then its start must not be called SIGTERM, because Kubernetes sends
 * that only after the hook: https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/
 */
export const hasPreStopHook = (parameters: readonly ParameterDescription[]): boolean =>
  parameters.some(({ name }) => name === 'preStopMs');

/** What begins a stop, to follow "is" or "was". */
export const getStopPhrase = (parameters: readonly ParameterDescription[]): string =>
  hasPreStopHook(parameters) ? 'told to stop' : 'sent SIGTERM';

/** The signal that a process had got and was still draining for, at an entry id; by default at the end. */
export const findPendingSignal = (address: Address, run: Run, untilId?: number): Signal | undefined =>
  getActiveFaults(run.timeline, ['terminated'], untilId).find((signal) => signal.address === address);

/** The signal that led to an exit or a kill. Undefined for a crash. */
export const findSignal = ({ id, address, data }: KernelEntry<'crashed'>, run: Run): Signal | undefined =>
  data.stop === undefined ? undefined : findPendingSignal(address, run, id - 1);

/** "30 seconds". Undefined if there is no limit. */
export const formatGracePeriod = ({ data }: Signal): string | undefined =>
  data.graceMicros === undefined ? undefined : formatMs(microsToMs(data.graceMicros));

/** What happened to a process that went down, to follow its name: "crashed", "stopped" or "was killed". */
const getDownVerb = ({ data }: KernelEntry<'crashed'>): string =>
  data.stop === 'killed' ? 'was killed' : data.stop === 'exited' ? 'stopped' : 'crashed';

/** The question that Why? answers about a process that went down. */
export function formatDownQuestion({ data }: KernelEntry<'crashed'>, name: string): string {
  if (data.stop === 'killed') return `Why was ${name} killed?`;
  return `Why did ${name} ${data.stop === 'exited' ? 'stop' : 'crash'}?`;
}

const SENDERS = { deploy: 'The deploy', scaleIn: 'The scale-in', unhealthy: undefined } as const;

/** "The deploy sent SIGTERM to worker 1 at 5 s, with a grace period of 30 seconds." */
export function formatSignal(signal: Signal, name: string, isByUser: boolean, hasHook: boolean): string {
  const { reason } = signal.data;
  const sender = reason === 'terminate' ? (isByUser ? 'You' : undefined) : SENDERS[reason];
  const grace = formatGracePeriod(signal);
  const [alone, bySender] = hasHook ? ['began to stop', 'began to stop'] : ['was sent SIGTERM', 'sent SIGTERM to'];
  const what = sender === undefined ? `${capitalize(name)} ${alone}` : `${sender} ${bySender} ${name}`;
  return `${what} ${timeLink(signal)}${grace === undefined ? '' : `, with a grace period of ${grace}`}.`;
}

const OCCASIONS = {
  terminate: 'after SIGTERM',
  deploy: 'for the deploy',
  scaleIn: 'for the scale-in',
  unhealthy: 'after failed health checks',
} as const;

/** "Worker 1 stopped at 6 s, for the deploy." "Worker 1 was killed at 35 s, when its grace period of … ran out." */
export function formatStop(down: KernelEntry<'crashed'>, signal: Signal, name: string): string {
  const why =
    down.data.stop === 'killed' && !down.data.isUnhealthy
      ? `when its grace period of ${formatGracePeriod(signal)} ran out`
      : OCCASIONS[signal.data.reason];
  return `${capitalize(name)} ${getDownVerb(down)} ${timeLink(down)}, ${why}.`;
}
