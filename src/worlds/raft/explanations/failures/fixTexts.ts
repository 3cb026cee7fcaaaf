import type { FixTexts } from '#engine/failures/failureTexts.ts';

export const fixTexts = {
  'more-workers': {
    name: 'Add workers',
    phrase: 'Add workers',
    price: 'They cost money, and each one’s requests go through the leader’s log.',
  },
  'shorter-polling': {
    name: 'Let idle workers ask every second',
    phrase: 'Let idle workers ask for a job every second',
    price: 'Each request of an idle worker is an entry in the log.',
  },
  'restore-rule': {
    name: 'Follow all of Raft’s safety rules',
    phrase: 'Follow all of Raft’s safety rules',
    price: 'Some commits and elections take longer. Data that is already lost doesn’t come back.',
  },
  'read-index': {
    name: 'Confirm each read with a quorum (ReadIndex)',
    phrase: 'Check with a majority before answering a read',
    term: 'quorum reads',
    soThat: 'a server that is behind can’t answer',
    price:
      'Reads take longer, and fail if no majority can be reached. Each costs a round trip from the leader to a majority.',
    recipe: 'etcd',
    shows: ['--consistency=l'],
  },
  'longer-visibility': {
    name: 'Raise the visibility timeout',
    phrase: 'Give a worker more time to finish a job',
    term: 'visibility timeout',
    price: 'The jobs of a crashed worker wait longer.',
  },
  'more-attempts': {
    name: 'Allow more deliveries',
    phrase: 'Give each job more tries',
    price: 'A poison message wastes more attempts before it is set aside.',
  },
  'idempotency-key': {
    name: 'Retry with an idempotency key',
    phrase: 'Retry each request under the same id',
    term: 'idempotency key',
    soThat: 'the servers recognise a repeat and carry it out only once',
    price:
      'The servers have to remember the ids. The receiver must store each key in the same write as its effect, and keep it as long as a client may retry. During an outage, clients wait instead of failing.',
    recipe: 'idempotency-key',
    shows: ['Idempotency-Key', 'ON CONFLICT (idempotency_key)'],
  },
  deduplicate: {
    name: 'Give each job a key that the queue accepts only once',
    phrase: 'Give each job an id that the queue accepts only once',
    term: 'idempotency key',
    price:
      'The queue must remember every id. The ids protect only submissions, so other requests can still be applied twice.',
    recipe: 'idempotency-key',
    shows: ['Idempotency-Key', 'ON CONFLICT (idempotency_key)'],
  },
  'learner-first': {
    name: 'Add new servers as learners',
    phrase: 'Give a new server a vote only once it has caught up',
    term: 'learner',
    price: 'Adding a server takes two steps, and it adds no fault tolerance until it is promoted.',
  },
  'check-quorum': {
    name: 'Let a leader without a quorum step down (CheckQuorum)',
    phrase: 'Make a leader step down when it hears no majority',
    term: 'check quorum',
    soThat: 'the others can elect a new one',
    price: 'A leader also steps down when the other servers are only slow.',
  },
  'faster-disk': {
    name: 'Move the log to a fast disk, and raise the election timeout until then',
    phrase: 'Use faster disks, and wait longer before an election',
    price:
      'Each server needs a disk that nothing else keeps busy. The longer timeout only bridges the move: it delays every real failover, so lower it again afterwards.',
  },
  'dedicated-disk': {
    name: 'Move the log to a fast disk',
    phrase: 'Give each server a fast disk of its own',
    steps:
      'Check that all members are healthy. Stop one, copy its whole data directory, start it, and wait until it has caught up. Never start it on the empty disk.',
    price: 'Each server needs a disk that nothing else keeps busy. Move one server at a time, to keep the quorum.',
  },
  'longer-election-timeout': {
    name: 'Raise the election timeout',
    phrase: 'Wait longer before calling an election',
    term: 'longer election timeout',
    soThat: 'late messages and votes still arrive in time',
    steps:
      'Restart one member at a time, the leader last, and wait until each is healthy. Unseal each Vault server before you go on.',
    price:
      'It takes longer to notice a real crash, and to elect the first leader. Writes still wait for a slow disk or network, so repair that if you can. Set the same value on every server.',
  },
  'faster-heartbeats': {
    name: 'Send ten heartbeats per election timeout',
    phrase: 'Let the leader say more often that it’s alive',
    term: 'heartbeats',
    price: 'The leader sends more messages.',
    recipe: 'etcd',
    shows: ['--heartbeat-interval=100 --election-timeout=1000'],
  },
  'heartbeats-wait-for-disk': {
    name: 'Make heartbeats wait for the disk',
    phrase: 'Let a leader fall silent while its disk is stuck',
    soThat: 'the others replace it',
    price:
      'A disk that is merely slow can then cause elections too. If your Raft library has no such option, let a watchdog stop a server whose disk hangs.',
  },
  'random-timeouts': {
    name: 'Spread the election timeouts at random',
    phrase: 'Let each server wait a random time before an election',
    soThat: 'one of them usually asks first',
    price: 'Some elections start later.',
  },
  'pre-vote': {
    name: 'Hold a pre-vote before each election',
    phrase: 'Let a server ask if it could win before an election',
    term: 'pre-vote',
    soThat: 'a lone server can’t unseat a healthy leader',
    steps: 'It is on by default from etcd 3.5 and hashicorp/raft 1.7. Restart one member at a time.',
    price:
      'Each election takes one more round of messages. It needs CheckQuorum, or a leader that has lost its majority can block elections.',
    recipe: 'etcd',
    shows: ['--pre-vote=true'],
  },
  'no-op-entry': {
    name: 'Start each term with a no-op entry',
    phrase: 'Let a new leader start with an empty write',
    term: 'no-op entry',
    price: 'Each election adds one entry to the log.',
  },
  'larger-window': {
    name: 'Batch and pipeline the replication',
    phrase: 'Send the other servers more changes at a time',
    term: 'batching and pipelining',
    price: 'Messages get larger, and the leader buffers more for a slow follower.',
  },
  'keep-more-entries': {
    name: 'Keep more entries after a snapshot',
    phrase: 'Keep old changes for longer',
    soThat: 'a server can catch up from its copy',
    price: 'Every server’s log needs more space. If the snapshots grow or the writes get faster, you need more again.',
  },
  'longer-client-timeout': {
    name: 'Raise the client timeout',
    phrase: 'Let clients wait longer for an answer',
    term: 'client timeout',
    price: 'A client takes longer to give up on a crashed server.',
  },
  'shorter-timers': {
    name: 'Shorten the election timeout',
    phrase: 'Call an election sooner when the leader is silent',
    term: 'shorter election timeout',
    steps:
      'Keep the timeout at ten round trips or more, and restart one member at a time. etcd refuses to start if it is less than five heartbeat intervals.',
    price:
      'A leader that is only slow for a moment gets replaced sooner too. A slow disk, a freeze or a network delay can cause that.',
  },
} as const satisfies FixTexts;
