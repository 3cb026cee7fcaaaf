import type { FixTexts } from '#engine/failures/failureTexts.ts';

export const fixTexts = {
  'longer-failure-timeout': {
    name: 'Wait longer before suspecting the leader',
    phrase: 'Wait longer before taking a silent leader for dead',
    price: 'A real crash is noticed later. A network partition can still give you two leaders.',
  },
  'more-heartbeats': {
    name: 'Send several heartbeats per timeout',
    phrase: 'Let the leader say more often that it’s alive',
    term: 'heartbeats',
    price: 'There are more messages. A network partition can still give you two leaders.',
  },
  'longer-answer-timeout': {
    name: 'Raise the answer timeout',
    phrase: 'Wait longer for objections before taking the lead',
    price: 'Each election takes longer. A network partition can still give you two leaders.',
  },
  lease: {
    name: 'Elect with a lease, and check fencing tokens',
    phrase: 'Let a lock service give one leader a short turn',
    term: 'lease',
    price:
      'You have to run a lock service, and nobody leads while it is unreachable. To stop a frozen leader, storage must also check a fencing token in every write.',
    recipe: 'lease',
    shows: ['new LeaderElector'],
  },
  'renew-in-time': {
    name: 'Renew within the deadline, and stop before the lease ends',
    phrase: 'Extend the leader’s turn early, and stop before it runs out',
    price:
      'The lock service gets more requests. Renewals must go on during long work, and the work must stop when they fail.',
    recipe: 'lease',
    shows: ['new LeaderElector'],
  },
  'step-down': {
    name: 'Step down at the renew deadline',
    phrase: 'Make a leader stop if it can’t extend its turn in time',
    term: 'stepping down',
    soThat: 'it’s gone before the next one starts',
    price:
      'No work gets done while the lock service is unreachable. A frozen leader steps down too late, so you need fencing tokens too.',
    recipe: 'lease',
    shows: ['OnStoppedLeading', 'scheduler::stop'],
  },
  'fencing-token': {
    name: 'Check fencing tokens in storage',
    phrase: 'Number the leaders, and let storage refuse an older one',
    term: 'fencing tokens',
    steps:
      'This protects storage from the new leader’s first write onward. Until then, it still accepts the old leader’s writes.',
    price:
      'Everything that the leader writes to has to check its number. That token must be checked in the same operation as the write. An email or a call to a third party can’t be fenced.',
    recipe: 'fencing',
    shows: ['a.Token <= token', 'token <= excluded.token'],
  },
  'durable-rising-token': {
    name: 'Raise the fencing token with each grant, and keep it on disk',
    phrase: 'Give each leader a higher number, and keep it on disk',
    term: 'fencing tokens',
    price: 'Storage must save the highest fencing token in the same transaction as the data.',
  },
  'compare-revision': {
    name: 'Make each write conditional on the current grant',
    phrase: 'Let storage accept writes only from the current leader',
    term: 'conditional writes',
    steps: 'Unlike a fencing token, this also stops an old leader that writes before its successor does.',
    price:
      'Storage must know the current grant, which usually means that the data lives in the same store as the lock.',
  },
  'longer-lease': {
    name: 'Lengthen the lease or session',
    phrase: 'Make the leader’s turn last longer',
    term: 'longer lease',
    soThat: 'it has more time to spare',
    steps:
      'Raise the lease and the renew deadline together, until the deadline outlasts the stalls that you measured. Keep the lease longer than the deadline, or Kubernetes’ Go client refuses to start. OpenShift uses a lease of 137 s, a deadline of 107 s and a retry period of 26 s. That tolerates 78 s without the API server, and a takeover after a crash takes up to 163 s. Against a slow clock, raise only the lease: the margin between the two is what protects you.',
    price:
      'It takes longer to replace a leader that has crashed. The failover takes about as long as the lease. An Azure blob lease lasts 15 to 60 s, or for ever.',
  },
  'release-on-stop': {
    name: 'Release the lease on shutdown',
    phrase: 'Let a leader give up its turn when it shuts down',
    term: 'releasing the lease',
    steps:
      'With a long lease, this keeps deploys quick. Clear the holder, and keep the lease itself. Deleting it also resets its count of transitions, which may be your fencing token.',
    price:
      'The leader must stop all its work before releasing the lease, or it overlaps with the next leader. A crash still costs a whole lease.',
    recipe: 'release',
    shows: ['HolderIdentity = ""', "expires = '-infinity'"],
  },
  'elected-standby': {
    name: 'Add a standby, and elect the leader',
    phrase: 'Keep a second coordinator ready to take over',
    term: 'standby',
    price:
      'You run an idle replica and a lock service. A failover can repeat a job, and the old leader can overlap with the new one, so you need idempotent jobs and fencing tokens.',
    recipe: 'lease',
    shows: ['new LeaderElector'],
  },
  'watch-predecessor': {
    name: 'Watch only the predecessor',
    phrase: 'Wake only the coordinator whose turn is next',
    price: 'A standby must move its watch when its predecessor leaves.',
  },
  'shorter-timers': {
    name: 'Shorten the failover timers',
    phrase: 'Wait less before replacing a silent leader',
    term: 'faster failover',
    steps:
      'Keep the lease longer than the renew deadline, and the deadline several retry periods long. Don’t delete a lease to end the wait unless you know that its holder has stopped, or two instances can lead.',
    price:
      'A shorter freeze or network delay now gets a healthy leader replaced. There are more messages, and storage must check fencing tokens.',
  },
  'more-workers': {
    name: 'Add workers',
    phrase: 'Add more workers',
    price: 'You pay for the extra workers. The album also gets more concurrent writes.',
  },
  idempotent: {
    name: 'Make the job idempotent',
    phrase: 'Remember which jobs are done, and ignore a second result',
    term: 'idempotency',
    price:
      'The work is still repeated. The job’s key and its effect must commit together, or a crash between them brings the duplicate back.',
    recipe: 'inbox',
    shows: ['db.Inbox.Add', 'INSERT INTO inbox'],
  },
} as const satisfies FixTexts;
