import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import type { ReplicatedQueue } from '../../../model/types.ts';
import { SERVER_1_LEADS, SLOW_MOTION } from './examples.ts';

/** These only explain a run, and have no page. */
export const whyOnly = {
  'raft-rule-off': {
    name: 'A rule of Raft is switched off',
    example: 'figure-8',
  },
  'reads-wait-for-commit': {
    name: 'A new leader can’t serve reads',
    example: {
      untilMs: 2_500,
      speed: SLOW_MOTION,
      parameters: { workload: 'nothing', delivery: 'atLeastOnce', noOpAtTermStart: false },
      script: [SERVER_1_LEADS, { atMs: 500, do: 'read', client: 'client-1', key: 'x' }],
    },
  },
  'replication-window': {
    name: 'Replication window too small',
    example: {
      untilMs: 2_000,
      speed: SLOW_MOTION,
      parameters: {
        clients: 3,
        operationsOpenMost: 4,
        operationIntervalMs: 20,
        clientTimeoutMs: 1_000,
        maxEntriesPerAppend: 1,
        maxInFlightAppends: 1,
      },
      script: [SERVER_1_LEADS],
    },
  },
  'follower-falls-behind': {
    name: 'A follower falls ever further behind',
    example: {
      untilMs: 6_000,
      speed: SLOW_MOTION,
      parameters: { servers: 3, operationIntervalMs: 20, maxEntriesPerAppend: 1, maxInFlightAppends: 1 },
      script: [SERVER_1_LEADS, { atMs: 300, do: 'slowLink', from: 'server-1', to: 'server-3', byMs: 60 }],
    },
  },
  'client-cut-off': {
    name: 'Client cut off from the leader',
    example: {
      untilMs: 2_500,
      speed: SLOW_MOTION,
      parameters: {},
      script: [SERVER_1_LEADS, { atMs: 700, do: 'partition', sides: [['client-1', 'server-5'], ['rest']] }],
    },
  },
  'lost-message': {
    name: 'Retry after a lost message',
    example: 'lost-reply-with-sessions',
  },
} as const satisfies FailureTexts<ReplicatedQueue>['failures'];
