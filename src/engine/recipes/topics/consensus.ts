import { POSTGRESQL, run, validated } from '../checks.ts';
import { getRegion } from '../getRegion.ts';
import type { Recipes } from '../recipe.ts';
import { DOTNET, TECH_STACKS } from '../techStack.ts';

export const consensusRecipes = {
  etcd: {
    title: 'Set etcd’s timers, and choose how it reads',
    blocks: [
      {
        stacks: TECH_STACKS,
        label: 'etcd',
        check: validated('one member of etcd 3.4'),
        language: 'sh',
        code: `\
# Add to the command of each of three or five members, with the same values on all.
etcd --heartbeat-interval=100 --election-timeout=1000 --pre-vote=true
etcdctl get job/1 --consistency=l # confirmed by a quorum (the default)
etcdctl get job/1 --consistency=s # answers without a quorum, and may be stale`,
        trap: 'Etcd refuses to start if the election timeout is less than five heartbeats. Make it at least ten round trips. The values shown are the defaults, in milliseconds.',
      },
    ],
  },
  'idempotency-key': {
    title: 'Retry a request without doing it twice',
    needsFirstTwoBlocks: true,
    blocks: [
      {
        stacks: DOTNET,
        label: 'The client',
        check: run('Microsoft.Extensions.Http.Resilience 10.9'),
        language: 'csharp',
        code: getRegion('idempotency-key'),
        trap: `The header does nothing unless the server stores it. If it doesn’t, pass \`${getRegion('idempotency-key-no-retry')}\`. Don’t make the key in a handler that runs for each attempt.`,
      },
      {
        stacks: ['aws', 'java'],
        label: 'The server, with PostgreSQL',
        check: POSTGRESQL,
        language: 'sql',
        code: `\
-- The server. idempotency_key is UNIQUE.
INSERT INTO charges (idempotency_key, amount) VALUES (@key, @amount)
ON CONFLICT (idempotency_key) DO NOTHING;
SELECT id, amount FROM charges WHERE idempotency_key = @key; -- every retry gets the first answer`,
        excerpts: [['INSERT', 'ON CONFLICT']],
        trap: 'Store the key in the same transaction as the effect, and reject a known key with a different amount.',
      },
    ],
    notes: { azure: 'On the server, store the key in an inbox.' },
    related: ['inbox'],
  },
} as const satisfies Recipes;
