import type { FixTexts } from '#engine/failures/failureTexts.ts';

/* Steps that a detector's advice quotes without the rest of their procedure. */
export const LEASE_NEEDS_CLOCKS = 'A lease works only while all clocks run at nearly the same speed.';
export const REPLICATE_LOCK_SERVICE = 'Afterwards, run the lock service on three or five servers across zones.';
export const ADD_SECOND_ROUTE = 'Run a standby that reaches the lock service by another way.';
export const STEP_DOWN_WITHOUT_DATA = 'A leader that can’t reach its data should step down, so that a standby can try.';
export const EXIT_WITHOUT_ANSWERS =
  'An instance that gets no answers from the lock service should exit, so that its requests stop.';

/** The fixes that no detector replays, mostly because the simulation has no setting for them. */
export const procedures = {
  'remove-stalls': {
    name: 'Remove the cause of the stalls',
    steps: 'Give the leader enough CPU. If you run the control plane yourself, check etcd’s disk.',
    price: 'With a managed API server, you can change only your own side.',
  },
  'stop-one-leader': {
    name: 'Stop one of the two, and copy its data',
    steps: 'Do so before you repair the network, because rejoining can erase what it wrote.',
    price: 'Its writes since the split have to be merged by hand.',
    canLoseData: true,
  },
  'repair-clock': {
    name: 'Repair the clock, and alert on drift',
    steps: `${LEASE_NEEDS_CLOCKS} Stop the instance on that host first, because setting the clock is a jump too.`,
    price: 'It makes an overlap rare, not harmless.',
  },
  'durable-locks': {
    name: 'Keep the locks in a replicated, durable store',
    steps:
      'After a loss or a restore, grant nothing for one whole lease, and continue above the highest fencing token that storage has seen.',
    price: 'Each grant waits for a majority.',
  },
  'several-zones': {
    name: 'Run stateless parts, such as a load balancer, in several zones',
    price: 'Clients need a way to reach the other instance.',
  },
  'repair-lock-service': {
    name: 'Repair the lock service or the way to it',
    steps: `Don’t turn the election off while more than one instance runs. ${REPLICATE_LOCK_SERVICE} ${ADD_SECOND_ROUTE}`,
    price: 'With a managed service, you can only wait.',
  },
  'step-down-on-stall': {
    name: 'Step down when the work stalls, and alert on progress',
    steps: `Until you have that, restart the leader. Deleting its lease doesn’t stop it. ${STEP_DOWN_WITHOUT_DATA} ${EXIT_WITHOUT_ANSWERS}`,
    price: 'If all instances share the fault, the lead only moves around.',
  },
  'exit-on-loss': {
    name: 'Exit when the lease is lost',
    steps:
      'To get a leader now, restart the instances. Then end the process whenever the election returns, so that its supervisor starts a new candidate.',
    price: 'Each lost lease costs a restart, which also interrupts whatever else the process serves.',
  },
  'campaign-again': {
    name: 'Campaign again, in a loop',
    steps:
      'Wait until the leader’s work has stopped, and run the election again until shutdown. With Curator’s `LeaderSelector`, call `autoRequeue()`.',
    price:
      'The work must be able to stop and start within one process. Anything that is left running overlaps with the next leader.',
  },
  'release-own-lock': {
    name: 'Release a lock only if its token is still yours',
    steps:
      "Store a new random token each time that you take the lock. Compare it and delete the lock in one atomic step. In Redis, take the lock with `SET name token NX PX 30000`. Then `EVAL \"if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0\" 1 name token` releases it safely.",
    price: 'It keeps a third worker out, but the first two still overlap after the lock has expired.',
  },
  'pin-lock-connection': {
    name: 'Hold the lock on a connection of its own, and stop when it breaks',
    steps:
      'Connect to the primary, directly or with session pooling, and keep that connection out of your app’s pool. Query it regularly, with a timeout. After an error, stop the work and take the lock again before you continue.',
    price: 'Two leaders can still overlap until the next query.',
  },
  'write-under-lock': {
    name: 'Take the lock in the transaction that does the work',
    steps:
      "In PostgreSQL, call `pg_try_advisory_xact_lock`, and skip the work if it returns false. In SQL Server, a timeout or a deadlock only makes `sp_getapplock` return a negative number, so check its result. `BEGIN TRANSACTION; DECLARE @result int; EXEC @result = sp_getapplock 'scheduler', 'Exclusive', @LockTimeout = 0; IF @result < 0 BEGIN ROLLBACK; RETURN; END` does so, but we haven’t run this code. If the connection breaks, the uncommitted writes end with the lock.",
    price:
      'It protects only the writes of that transaction, which stays open for the whole work. It doesn’t prevent a later second run, so record that the work is done.',
  },
} as const satisfies FixTexts;
