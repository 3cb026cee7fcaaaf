import type { ByWorld } from './ids.ts';

type Listing = { readonly preset: string; readonly name: string };

export type WorldTab = Listing & { readonly setups: readonly Listing[] };

/** A world's tab opens its first set-up. */
const toTab = (name: string, ...setups: readonly Listing[]) => ({ name, preset: setups[0]!.preset, setups });

/** Each world's tab and set-ups. The page needs them before it has loaded a world. */
export const PLAYGROUNDS: ByWorld<WorldTab> = {
  'work-queue': toTab(
    'Work queues',
    { preset: 'sandbox-retries', name: 'Retries' },
    { preset: 'sandbox-slow-store', name: 'Slow store' },
  ),
  distribution: toTab(
    'Load balancing',
    { preset: 'sandbox-uneven', name: 'Uneven workers' },
    { preset: 'sandbox-overload', name: 'Overload' },
  ),
  'leader-election': toTab('Leader election', { preset: 'sandbox-leader', name: 'Leader election' }),
  'replicated-queue': toTab(
    'Raft',
    { preset: 'sandbox-raft', name: 'Elections' },
    { preset: 'sandbox-reads', name: 'Reads and writes' },
    { preset: 'sandbox-exactly-once', name: 'Exactly once' },
  ),
  streams: toTab('Streams', { preset: 'sandbox-stream', name: 'Streams' }),
  'shared-state': toTab(
    'Shared state',
    { preset: 'sandbox-database', name: 'Claim a job' },
    { preset: 'sandbox-counter', name: 'Counter' },
    { preset: 'sandbox-outbox', name: 'Outbox' },
  ),
  'web-app': toTab('Web app', { preset: 'sandbox-web-app', name: 'Web app' }),
};
