import type { FailureTexts } from '../../../failures/failureTexts.ts';

export const fixTexts = {
  'longer-retention': {
    name: 'Keep records longer, and reset to the earliest',
    price:
      'The log needs more disk space, and a new group replays all of it. The group is still behind, so alert on the lag.',
  },
  'reset-earliest': {
    name: 'Reset to the earliest offset',
    price: 'Deleted records stay lost. A new group, or one whose offsets have expired, replays the whole log.',
  },
  'dead-letter-topic': {
    name: 'Send failed records to a dead-letter topic',
    price:
      'Somebody has to look after the dead letters, and later records of the same key go on without them. An outage turns healthy records into dead letters too.',
    recipe: 'retry-topic',
  },
  'retry-topic': {
    name: 'Retry in a retry topic',
    price:
      'Later records overtake the failed one, so its key loses its order. A record that keeps failing becomes a dead letter.',
    recipe: 'retry-topic',
  },
  'retry-in-place': {
    name: 'Retry in place',
    price: 'The partition waits meanwhile. A record that never succeeds stops it for ever, so limit the attempts.',
  },
  'commit-after': {
    name: 'Commit after processing, and make the write idempotent',
    price:
      'A crash now repeats records. Each needs a stable id, which must be saved in the same transaction as its effect.',
    recipe: 'commit-after',
  },
  idempotent: {
    name: 'Make the write idempotent',
    price:
      'Each record needs a stable id, which must be saved in the same transaction as its effect. The work is still repeated.',
    recipe: 'inbox',
  },
  'offset-with-result': {
    name: 'Save the offset with the result',
    price: 'Results and offsets must be in one database. Effects outside it, such as emails, can still repeat.',
    recipe: 'offsets-in-storage',
  },
  'smaller-batch': {
    name: 'Fetch smaller batches',
    price: 'The consumers poll and commit more often, which costs throughput.',
    recipe: 'max-poll',
  },
  'larger-batch': {
    name: 'Fetch larger batches',
    price: 'A crash repeats more records, and a batch must still fit into the max poll interval when records are slow.',
  },
  'longer-poll-interval': {
    name: 'Raise the max poll interval',
    price:
      'A consumer that hangs keeps its partitions for longer. It is also the rebalance timeout, so one busy member can hold up the group for that long.',
    recipe: 'max-poll',
  },
  'longer-session': {
    name: 'Raise the session timeout',
    price: 'After a crash, the consumer’s partitions wait that long for a new owner.',
  },
  'shorter-session': {
    name: 'Lower the session timeout',
    price: 'A pause or a slow restart causes a rebalance sooner, and with it duplicates.',
  },
  'shorter-heartbeat': {
    name: 'Send heartbeats more often',
    price: 'The coordinator gets more requests.',
  },
  'shorter-lease': {
    name: 'Shorten the leases and their cycle',
    price: 'The lease store gets more requests, and a pause costs a consumer its leases sooner.',
  },
  'renew-sooner': {
    name: 'Renew the leases three times within their expiry',
    price: 'The lease store gets more requests.',
    recipe: 'partition-leases',
  },
  'commit-more-often': {
    name: 'Commit more often',
    price:
      'The coordinator gets more commits. No record is processed sooner, and a crash still repeats those since the last commit.',
  },
  'static-members': {
    name: 'Use static members',
    price:
      'Each consumer needs an id of its own that survives a restart. Its partitions wait while it is away, for up to the session timeout.',
    recipe: 'static-membership',
  },
  'dynamic-members': {
    name: 'Turn static members off',
    price: 'Every restart causes two rebalances again.',
  },
  'cooperative-assignor': {
    name: 'Use the cooperative assignor',
    price:
      'A move takes two rebalances, and commits can fail during them. With Kafka’s Java client, a batch must fit into the session timeout. All members must support the assignor before the group switches.',
    recipe: 'static-membership',
  },
  'key-by-entity': {
    name: 'Use the customer as the key',
    price:
      'A busy customer makes a hot partition. During the switch, old and new records of a customer are in different partitions.',
  },
  'finer-key': {
    name: 'Use a finer key',
    price: 'A customer’s records no longer stay in order.',
    recipe: 'partitions',
  },
  'finer-key-and-consumers': {
    name: 'Use a finer key, and add consumers',
    price:
      'A customer’s records no longer stay in order. More consumers cost more, and added partitions can never be removed.',
    recipe: 'partitions',
  },
  'more-partitions': {
    name: 'Add partitions',
    price:
      'Partitions can never be removed. Keys move to other partitions, so a key’s new records can overtake its old ones.',
    recipe: 'partitions/commands',
  },
  'more-consumers': {
    name: 'Add consumers',
    price:
      'They cost more, and each needs a partition. If you add partitions for them, you can never remove those, and keys move, which breaks their order.',
  },
} as const satisfies FailureTexts['fixes'];
