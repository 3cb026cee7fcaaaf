export type Rewording = { readonly released: string; readonly current: string };

/**
 * By storage key: the released questions and options that now have other words. List a text only if somebody who chose an option back
 * then would agree that they chose today's. Otherwise, give the question a new revision in `src/page/state/migrations/questionRevisions.ts`.
 */
export const REWORDINGS: { readonly [storageKey: string]: readonly Rewording[] } = {
  'lockstep.bet.aws-2025': [
    {
      released: 'A leader makes sure that it still leads, and then stalls. What happens to its late write?',
      current:
        'A leader checks its lease, but freezes just before writing and is replaced. What happens to its write when it wakes up?',
    },
    { released: 'The leader asks again, and drops it.', current: 'The leader checks again and drops it.' },
    {
      released: 'A leader makes sure that it still leads, and then stalls. What happens to its stale write?',
      current:
        'A leader checks its lease, but freezes just before writing and is replaced. What happens to its write when it wakes up?',
    },
  ],
  'lockstep.bet.be-the-dispatcher': [
    {
      released: 'You pick a worker for each job. Can you beat the usual rules of load balancers?',
      current: 'You pick a worker for each job. Can you beat the usual load balancing policies?',
    },
  ],
  'lockstep.bet.broken-worker': [
    {
      released: 'Worker 2 is broken and fails every job at once. Which rule sends it more jobs?',
      current: 'Worker 2 is broken and fails every job immediately. Which policy sends it more jobs?',
    },
    { released: 'Least busy first.', current: 'Least outstanding requests.' },
    {
      released: 'Worker 2 is broken and fails every job at once. Which policy sends it more jobs?',
      current: 'Worker 2 is broken and fails every job immediately. Which policy sends it more jobs?',
    },
  ],
  'lockstep.bet.busy-or-dead': [
    {
      released: 'One late answer takes a healthy worker out. What happens when a rush begins?',
      current: 'One late health check takes a worker out of rotation. What happens to the workers as the load rises?',
    },
    { released: 'All of them are taken out.', current: 'They’re all taken out of rotation.' },
    { released: 'The slowest one is taken out.', current: 'The slowest is taken out of rotation.' },
    {
      released: 'One late health check takes a worker out. What happens to the workers as load rises?',
      current: 'One late health check takes a worker out of rotation. What happens to the workers as the load rises?',
    },
  ],
  'lockstep.bet.cap-consistent': [
    {
      released: 'The network splits: three servers here, two there. What do clients of the three get?',
      current: 'A partition splits five servers into three and two. What do clients on the larger side get?',
    },
    { released: 'The usual answers, after a pause.', current: 'Normal answers, after a delay.' },
    { released: 'Errors until the network is whole again.', current: 'Errors until the partition heals.' },
    { released: 'Answers that may be out of date.', current: 'Answers that may be stale.' },
  ],
  'lockstep.bet.cap-stale': [
    {
      released: 'The network splits. Each server may answer from its own copy. What do cut-off clients get?',
      current: 'During a partition, any server may answer from its own copy. What do clients on the minority side get?',
    },
    { released: 'Old values, and no writes.', current: 'Stale reads, and no writes.' },
    {
      released: 'In a partition, any server may answer from its own copy. What does the minority side get?',
      current: 'During a partition, any server may answer from its own copy. What do clients on the minority side get?',
    },
  ],
  'lockstep.bet.cap-wait': [
    {
      released: 'The network splits. Cut-off clients retry until they get an answer. What do they get?',
      current: 'Clients on a partition’s minority side retry until they get an answer. What do they get?',
    },
    { released: 'Old values, but quickly.', current: 'Stale answers, but quickly.' },
    { released: 'Stale values, but quickly.', current: 'Stale answers, but quickly.' },
  ],
  'lockstep.bet.chaos-raft': [
    {
      released: 'A new fault about every 150 ms. Which promise breaks first?',
      current: 'A new fault hits the cluster about every 150 ms. Which guarantee is violated first?',
    },
    {
      released: 'A new fault about every 150 ms. Which guarantee is violated first?',
      current: 'A new fault hits the cluster about every 150 ms. Which guarantee is violated first?',
    },
  ],
  'lockstep.bet.check-before-write': [
    {
      released: 'A leader asks “do I still lead?” before each write. Can a late write still happen?',
      current: 'A leader checks its lease before each write. Can it still write after it’s been replaced?',
    },
    { released: 'Yes: a pause can come in between.', current: 'Yes: it can freeze after the check.' },
    {
      released: 'A leader checks its lease before each write. Can a stale write still happen?',
      current: 'A leader checks its lease before each write. Can it still write after it’s been replaced?',
    },
  ],
  'lockstep.bet.claim-too-short': [
    {
      released: 'A job takes 6 seconds, and its claim expires after 4. What does its app do then?',
      current:
        'An app claims a 6-second job by marking it as taken, but the claim expires after 4 seconds. What does the app do then?',
    },
    {
      released: 'It stops, and leaves the job to the other app.',
      current: 'It stops and leaves the job to the other app.',
    },
    { released: 'It works on.', current: 'It keeps working and saves its result.' },
    { released: 'It works on, and saves its result.', current: 'It keeps working and saves its result.' },
  ],
  'lockstep.bet.cloudflare-2020': [
    {
      released: 'One of three servers can’t reach the leader, but reaches the third. What does it do?',
      current: 'In a cluster of three, a follower can reach the other follower, but not the leader. What does it do?',
    },
    { released: 'It gets the news from the third server.', current: 'It gets updates from the other follower.' },
    { released: 'It makes the others elect again.', current: 'It forces a new election.' },
  ],
  'lockstep.bet.crash-before-commit': [
    {
      released: 'A consumer commits every 5 seconds, and crashes. How many photos are done twice?',
      current: 'A consumer commits every 5 seconds. If it crashes, how many records are processed twice?',
    },
    {
      released: 'None: the group knows which photos are done.',
      current: 'None: the group knows which records are processed.',
    },
    { released: 'One: the photo that it was working on.', current: 'One: the record that it was working on.' },
    { released: 'All since its last commit.', current: 'All those since its last commit.' },
    {
      released: 'A consumer commits every 5 seconds, and crashes. How many records are processed twice?',
      current: 'A consumer commits every 5 seconds. If it crashes, how many records are processed twice?',
    },
  ],
  'lockstep.bet.dead-worker': [
    {
      released: 'A worker crashes. It is checked every 2 seconds, 3 failures count. When is it taken out?',
      current: 'Health checks run every 2 s, and 3 must fail in a row. When is a crashed worker taken out of rotation?',
    },
    { released: 'At once: the connection is gone.', current: 'Immediately: the connection is gone.' },
    {
      released: 'Health checks run every 2 s, and 3 must fail. When is a crashed worker taken out?',
      current: 'Health checks run every 2 s, and 3 must fail in a row. When is a crashed worker taken out of rotation?',
    },
  ],
  'lockstep.bet.defaults-kubernetes': [
    {
      released: 'The leader crashes. With the defaults of Kubernetes, how long does nobody lead?',
      current: 'The leader crashes. With Kubernetes’ defaults, how long is there no leader?',
    },
    { released: '8 to 9 seconds.', current: '7 to 10 seconds.' },
    { released: '55 to 56 seconds.', current: '40 to 60 seconds.' },
  ],
  'lockstep.bet.defaults-pub-sub': [
    {
      released: 'How many times does Google Pub/Sub deliver a 45-second job, with its default settings?',
      current: 'If nobody renews the timeout, how many times does Google Pub/Sub deliver a 45-second job?',
    },
    {
      released: 'Nobody renews the timeout. How many times does Google Pub/Sub deliver a 45-second job?',
      current: 'If nobody renews the timeout, how many times does Google Pub/Sub deliver a 45-second job?',
    },
  ],
  'lockstep.bet.defaults-service-bus': [
    {
      released: 'How many times does Azure Service Bus deliver a 45-second job, with its default settings?',
      current: 'If nobody renews the timeout, how many times does Azure Service Bus deliver a 45-second job?',
    },
    {
      released: 'Nobody renews the timeout. How many times does Azure Service Bus deliver a 45-second job?',
      current: 'If nobody renews the timeout, how many times does Azure Service Bus deliver a 45-second job?',
    },
  ],
  'lockstep.bet.defaults-sqs': [
    {
      released: 'How many times does Amazon SQS deliver a 45-second job, with its default settings?',
      current: 'If nobody renews the timeout, how many times does Amazon SQS deliver a 45-second job?',
    },
    {
      released: 'Nobody renews the timeout. How many times does Amazon SQS deliver a 45-second job?',
      current: 'If nobody renews the timeout, how many times does Amazon SQS deliver a 45-second job?',
    },
  ],
  'lockstep.bet.disruptive': [
    {
      released: 'Server 5 was cut off for a while and comes back. Which servers does that disturb?',
      current: 'Server 5 rejoins the cluster after being isolated for a while. Which servers does that disrupt?',
    },
    { released: 'None: it simply follows.', current: 'None: it follows the leader.' },
    { released: 'Only server 5: it must catch up.', current: 'Only server 5: it has to catch up.' },
    { released: 'All of them.', current: 'All: they need a new election.' },
    {
      released: 'Server 5 was isolated for a while and comes back. Which servers does that disturb?',
      current: 'Server 5 rejoins the cluster after being isolated for a while. Which servers does that disrupt?',
    },
    { released: 'All: they must elect again.', current: 'All: they need a new election.' },
  ],
  'lockstep.bet.disruptive-with-pre-vote': [
    {
      released: 'Servers first ask if they could win an election. Which ones does a returning one disturb?',
      current:
        'With pre-vote, servers only start elections that they could win. An isolated server comes back. Which servers does that disrupt?',
    },
    { released: 'None of them.', current: 'None: it follows the leader.' },
    { released: 'Only itself: it must catch up.', current: 'Only itself: it has to catch up.' },
    { released: 'All of them: they elect again.', current: 'All: they need a new election.' },
    {
      released: 'Pre-vote is on, and an isolated server comes back. Which servers does that disturb?',
      current:
        'With pre-vote, servers only start elections that they could win. An isolated server comes back. Which servers does that disrupt?',
    },
    { released: 'None: it simply follows.', current: 'None: it follows the leader.' },
  ],
  'lockstep.bet.drift': [
    {
      released: 'The leader’s clock runs at 30% speed, and its renewals get lost. Is that safe?',
      current: 'The leader’s clock runs at 30% speed, and its lease renewals get lost. Is the lease still safe?',
    },
    { released: 'Yes: it stops at its deadline.', current: 'Yes: it steps down at its deadline.' },
    { released: 'Yes: there is a margin.', current: 'Yes: the lease has a safety margin.' },
    { released: 'No: two may lead at once.', current: 'No: two leaders may overlap.' },
    { released: 'Yes: there’s a safety margin.', current: 'Yes: the lease has a safety margin.' },
  ],
  'lockstep.bet.elect': [
    {
      released: 'Five servers start together, and none of them leads yet. Which one will?',
      current: 'Five servers start at the same time, without a leader. Which one becomes the leader?',
    },
    { released: 'The first whose timer runs out.', current: 'The first one to time out.' },
    { released: 'The one with the lowest number.', current: 'The server with the lowest number.' },
  ],
  'lockstep.bet.errors-at-deploy': [
    {
      released: 'Three healthy workers restart in turn. Each finishes its jobs first. Do any jobs fail?',
      current:
        'Workers restart one by one, each finishing its jobs first. Without a preStop hook to delay each shutdown, do any jobs fail?',
    },
    { released: 'Yes, at every worker’s stop.', current: 'Yes, every time a worker stops.' },
    {
      released: 'Workers restart in turn and finish their jobs first. Without a preStop hook, do jobs fail?',
      current:
        'Workers restart one by one, each finishing its jobs first. Without a preStop hook to delay each shutdown, do any jobs fail?',
    },
  ],
  'lockstep.bet.exactly-once': [
    {
      released: 'Two of six requests are lost, and one reply. Retries are numbered. How many jobs are done?',
      current:
        'Two of six job requests get lost, and so does one reply. With retries and idempotency keys, how many jobs run?',
    },
    {
      released: 'Two of six requests are lost, and one reply. With idempotency keys, how many jobs run?',
      current:
        'Two of six job requests get lost, and so does one reply. With retries and idempotency keys, how many jobs run?',
    },
  ],
  'lockstep.bet.exponential': [
    {
      released: 'A 6-second outage. Five attempts, with longer and longer waits. How many jobs are lost?',
      current: 'Each job gets five attempts with exponential backoff. How many jobs are lost in a 6-second outage?',
    },
    {
      released: 'Five attempts with exponential backoff meet a 6-second outage. How many jobs are lost?',
      current: 'Each job gets five attempts with exponential backoff. How many jobs are lost in a 6-second outage?',
    },
  ],
  'lockstep.bet.fence-forgotten': [
    {
      released: 'Storage compares tokens, but restarts before a late write arrives. What happens to it?',
      current:
        'Storage keeps the highest fencing token in memory. Just after a restart, does it refuse a replaced leader’s write?',
    },
    { released: 'It is refused.', current: 'Yes: the write’s token is too low.' },
    { released: 'It is lost: storage is not ready.', current: 'No, it is lost: storage is not ready.' },
    { released: 'It is accepted.', current: 'No, it is accepted.' },
    {
      released: 'Storage keeps the highest fencing token in memory, and restarts. Is a stale write refused?',
      current:
        'Storage keeps the highest fencing token in memory. Just after a restart, does it refuse a replaced leader’s write?',
    },
    { released: 'Yes: its token is too low.', current: 'Yes: the write’s token is too low.' },
  ],
  'lockstep.bet.fence-remembered': [
    {
      released: 'Storage restarts with the highest fencing token on disk. What happens to a replaced leader’s write?',
      current: 'Storage restarts with the new leader’s fencing token on disk. What happens to the old leader’s write?',
    },
    {
      released: 'Storage restarts, but the highest token is on its disk. What happens to a late write?',
      current: 'Storage restarts with the new leader’s fencing token on disk. What happens to the old leader’s write?',
    },
    { released: 'It is accepted: the restart was first.', current: 'It is accepted: the restart came first.' },
    {
      released: 'Storage restarts with the highest fencing token on disk. What happens to a stale write?',
      current: 'Storage restarts with the new leader’s fencing token on disk. What happens to the old leader’s write?',
    },
  ],
  'lockstep.bet.fencing-off-chaos': [
    { released: 'No: one day a late write gets in.', current: 'No: one day a stale write gets in.' },
  ],
  'lockstep.bet.fencing-on-chaos': [
    { released: 'A stale write is accepted, but rarely.', current: 'An old token is accepted after a newer one.' },
  ],
  'lockstep.bet.figure-7': [
    {
      released: 'A follower has entries that the new leader lacks. What happens to those entries?',
      current: 'A follower has entries that the new leader doesn’t have. What happens to those entries?',
    },
    { released: 'They are truncated.', current: 'They are deleted.' },
  ],
  'lockstep.bet.full-house': [
    {
      released: 'The dispatcher is full and makes the senders wait. Where is the queue?',
      current: 'The load balancer is full, so it makes the senders wait. What happens to the queue of extra jobs?',
    },
    { released: 'It is gone.', current: 'It disappears.' },
    { released: 'With the senders.', current: 'It moves to the senders.' },
    { released: 'Spread over the workers.', current: 'It’s spread over the workers’ queues.' },
    {
      released: 'The load balancer is full and makes the senders wait. Where is the queue?',
      current: 'The load balancer is full, so it makes the senders wait. What happens to the queue of extra jobs?',
    },
    { released: 'It’s spread over the workers.', current: 'It’s spread over the workers’ queues.' },
  ],
  'lockstep.bet.herd-cured': [
    {
      released: 'Each coordinator watches only the one before it. The leader crashes. How many are told?',
      current:
        'Coordinators wait their turn to lead, each watching the one just ahead. If the leader crashes, how many are notified?',
    },
    {
      released: 'Each coordinator watches its predecessor. The leader crashes. How many are notified?',
      current:
        'Coordinators wait their turn to lead, each watching the one just ahead. If the leader crashes, how many are notified?',
    },
  ],
  'lockstep.bet.herd-of-watchers': [
    {
      released: 'Eight coordinators watch the leader. It crashes. How many of them need to know?',
      current: 'Eight coordinators watch the leader. When it crashes, how many of them need to know?',
    },
    { released: 'One: the next in the queue.', current: 'One: its successor.' },
  ],
  'lockstep.bet.hot-key': [
    {
      released: 'Three photos in four are Ada’s. Will the two idle consumers help with hers?',
      current: 'Three in four records have the same key, Ada. Will the two idle consumers help process her records?',
    },
    {
      released: 'Yes: an idle consumer takes the next photo.',
      current: 'Yes: an idle consumer takes the next record.',
    },
    { released: 'No: her photos have one owner.', current: 'No: only one consumer can read them.' },
    {
      released: 'Three records in four are Ada’s. Will the two idle consumers help with hers?',
      current: 'Three in four records have the same key, Ada. Will the two idle consumers help process her records?',
    },
    { released: 'No: her records have one owner.', current: 'No: only one consumer can read them.' },
  ],
  'lockstep.bet.hung-worker': [
    {
      released: 'One of two busy workers hangs, and health checks take it out. Is that enough?',
      current: 'One of two busy workers hangs, and health checks take it out of rotation. Is that enough?',
    },
    {
      released: 'Yes: it comes back once it has no load.',
      current: 'After a while: it comes back once it has no load.',
    },
  ],
  'lockstep.bet.idempotent': [
    {
      released: 'The result store recognises results that it already has. Is a job still done twice?',
      current:
        'Workers save each result in an album that accepts each job’s key only once. Can a slow job still run twice?',
    },
    {
      released: 'The album recognises each result by its job’s key. Is a job still done twice?',
      current:
        'Workers save each result in an album that accepts each job’s key only once. Can a slow job still run twice?',
    },
  ],
  'lockstep.bet.job-before-commit': [
    {
      released: 'A web app inserts a row, sends a job, then commits slowly. What does the worker find?',
      current:
        'An app inserts a PostgreSQL row and sends a worker a job to read it, but is slow to commit. What does the worker find?',
    },
    {
      released: 'An app inserts into PostgreSQL, sends a job, and commits late. What does the worker find?',
      current:
        'An app inserts a PostgreSQL row and sends a worker a job to read it, but is slow to commit. What does the worker find?',
    },
  ],
  'lockstep.bet.kill-the-leader': [
    {
      released: 'Kill the leader. How long will nobody be in charge?',
      current: 'Kill the leader. How long will the cluster have no leader?',
    },
  ],
  'lockstep.bet.kill-the-leader-scripted': [
    {
      released: 'The leader crashes. How long is nobody in charge?',
      current: 'The leader crashes. How long does the cluster have no leader?',
    },
  ],
  'lockstep.bet.kill-two-kill-three': [
    {
      released: 'Two of five servers crash, then a third one. How long do writes still work?',
      current: 'Two of five servers crash, and later a third. How long does the cluster keep committing writes?',
    },
    { released: 'For ever: the leader is healthy.', current: 'Throughout: the leader is healthy.' },
    {
      released: 'Two of five servers crash, then a third one. Until when do writes commit?',
      current: 'Two of five servers crash, and later a third. How long does the cluster keep committing writes?',
    },
  ],
  'lockstep.bet.liveness-kills-busy': [
    {
      released: 'A video makes its worker miss 3 checks, and the client tries 3 times. What happens?',
      current:
        'After 3 missed liveness checks, a worker gets SIGTERM and exits immediately. A video blocks 3 checks and gets 3 attempts. What happens?',
    },
    {
      released: 'Workers exit at once on SIGTERM. A video blocks 3 checks, and gets 3 tries. What happens?',
      current:
        'After 3 missed liveness checks, a worker gets SIGTERM and exits immediately. A video blocks 3 checks and gets 3 attempts. What happens?',
    },
  ],
  'lockstep.bet.every-fourth-a-video': [
    {
      released: 'Four workers take turns. Every fourth job is a video. Is the work shared fairly?',
      current: 'There are four workers. Every fourth job is a video. Does round robin balance the load?',
    },
  ],
  'lockstep.bet.lock-delay': [
    {
      released: 'The leader has crashed, and its session is over. Why does nobody get the lock yet?',
      current: 'The leader crashes, and its session ends. Why does nobody get the lock immediately?',
    },
    { released: 'To let late writes finish.', current: 'To let writes in flight finish.' },
    {
      released: 'The leader crashes, and its session ends. Why does nobody get the lock at once?',
      current: 'The leader crashes, and its session ends. Why does nobody get the lock immediately?',
    },
  ],
  'lockstep.bet.lost-reply': [
    {
      released: 'The cluster queues a job, but the reply is lost. What happens if the client asks again?',
      current: 'The cluster queues a job, but the reply is lost. What happens if the client retries?',
    },
  ],
  'lockstep.bet.lost-reply-with-sessions': [
    {
      released: 'A reply is lost, and the client repeats its numbered request. How many jobs are queued?',
      current:
        'A job’s reply is lost, so the client retries with an idempotency key. How many copies of that job are queued?',
    },
    { released: 'None: the second one is refused.', current: 'None: the second request is refused.' },
    { released: 'One: the number is known.', current: 'One: the queue knows the key.' },
    {
      released: 'A reply is lost. The client retries with an idempotency key. How many jobs does it add?',
      current:
        'A job’s reply is lost, so the client retries with an idempotency key. How many copies of that job are queued?',
    },
    { released: 'One in total: the key is known.', current: 'One: the queue knows the key.' },
  ],
  'lockstep.bet.membership': [
    { released: 'Yes: two majorities may not meet.', current: 'Yes: two quorums may not overlap.' },
  ],
  'lockstep.bet.membership-safe': [
    {
      released: 'A new leader must commit an entry before it changes the members. What can be lost?',
      current: 'A new leader must commit an entry before it adds or removes a server. What can still be lost?',
    },
    { released: 'Nothing.', current: 'Nothing that got an OK.' },
    { released: 'Server 5, which can’t join any more.', current: 'The new server, which can’t join any more.' },
    {
      released: 'A new leader must commit an entry before a membership change. What can be lost?',
      current: 'A new leader must commit an entry before it adds or removes a server. What can still be lost?',
    },
  ],
  'lockstep.bet.minority-writes': [
    {
      released: 'Client 1 writes x = 1 to the leader of the smaller side. Does it get an OK?',
      current: 'Client 1 writes x = 1 to the leader on a partition’s minority side. Does it get an OK?',
    },
  ],
  'lockstep.bet.more-than-they-can-do': [
    {
      released: 'Three jobs arrive each second, the workers can do two. Does it help to turn jobs away?',
      current: 'Three jobs arrive each second, but the workers can finish only two. Does it help to reject some?',
    },
    { released: 'Yes: more photos arrive in time.', current: 'Yes: more jobs are done in time.' },
    {
      released: 'No: every job that is turned away is a lost customer.',
      current: 'No: every job that is rejected is a lost customer.',
    },
    {
      released: 'Three jobs arrive each second, but the workers can do two. Does it help to reject some?',
      current: 'Three jobs arrive each second, but the workers can finish only two. Does it help to reject some?',
    },
  ],
  'lockstep.bet.naive': [
    {
      released: '20 photos, and 30% of the attempts fail. How many get done?',
      current: '30% of the attempts fail. How many of the first 20 jobs get done?',
    },
    { released: 'About 14, and the rest still wait.', current: 'About 14, and the rest stay queued.' },
    {
      released: '30% of the attempts fail. How many of the first 20 photos get done?',
      current: '30% of the attempts fail. How many of the first 20 jobs get done?',
    },
  ],
  'lockstep.bet.naive-heartbeat': [
    {
      released: 'Three healthy coordinators, but one cable is broken. How many of them lead?',
      current:
        'All three coordinators are healthy, but the leader loses its links to the other two. How many leaders are there then?',
    },
    {
      released: 'Three coordinators are healthy. One loses its links to the other two. How many lead?',
      current:
        'All three coordinators are healthy, but the leader loses its links to the other two. How many leaders are there then?',
    },
  ],
  'lockstep.bet.noisy-tenant': [
    {
      released: 'One tenant imports 30 jobs. What shortens the wait of the other tenants most?',
      current:
        'One tenant (a customer) adds 30 jobs to a shared queue. What cuts the other tenants’ waiting time the most?',
    },
    { released: 'Twice as many workers.', current: 'Running six workers instead of three.' },
    { released: 'A shorter visibility timeout.', current: 'A shorter visibility timeout for their jobs.' },
  ],
  'lockstep.bet.one-die-or-two': [
    {
      released: 'Pick a worker at random. Or pick two, and take the less busy one. What changes?',
      current: 'Instead of one random worker, each job goes to the less busy of two random workers. What changes?',
    },
    { released: 'Nothing much: both are luck.', current: 'Not much: it’s still down to luck.' },
    { released: 'The longest wait is about half.', current: 'The longest wait is roughly halved.' },
    {
      released: 'What changes if each job gets the less busy of two random workers, not one random worker?',
      current: 'Instead of one random worker, each job goes to the less busy of two random workers. What changes?',
    },
    {
      released: 'What changes if each job gets the less busy of two random workers?',
      current: 'Instead of one random worker, each job goes to the less busy of two random workers. What changes?',
    },
  ],
  'lockstep.bet.one-is-not-enough': [
    {
      released: 'A photo arrives each second and takes 2 seconds. What happens to the queue?',
      current: 'A job arrives every second, and the only worker needs 2 seconds per job. What happens to the queue?',
    },
    {
      released: 'A job arrives each second. The only worker needs 2 seconds. What happens to the queue?',
      current: 'A job arrives every second, and the only worker needs 2 seconds per job. What happens to the queue?',
    },
  ],
  'lockstep.bet.one-queue-or-four': [
    {
      released: 'Four checkouts. Who waits less: four queues where you pick the shortest, or one for all?',
      current: 'Jobs either join the shortest of four queues or share one queue. Which keeps the longest wait shorter?',
    },
    { released: 'Four queues: you can choose.', current: 'Four queues: each job gets the shortest.' },
    { released: 'No difference: it is the same work.', current: 'No difference: it’s the same work.' },
    { released: 'One for all.', current: 'One shared queue.' },
    {
      released: 'Where is the longest wait shorter: in the shortest of four queues, or in one for all?',
      current: 'Jobs either join the shortest of four queues or share one queue. Which keeps the longest wait shorter?',
    },
    { released: 'In four: each job gets the shortest.', current: 'Four queues: each job gets the shortest.' },
    { released: 'In one for all.', current: 'One shared queue.' },
  ],
  'lockstep.bet.one-slow-worker': [
    {
      released: 'One of 4 workers turns slow. Which rule notices: round robin, or least busy first?',
      current: 'One worker slows down. Which policy notices: round robin or least outstanding requests?',
    },
    { released: 'Only least busy first.', current: 'Only least outstanding requests.' },
    { released: 'Neither: only the worker itself knows.', current: 'Neither: only the worker itself knows that.' },
    {
      released: 'One worker turns slow. Which policy notices: round robin, or least outstanding requests?',
      current: 'One worker slows down. Which policy notices: round robin or least outstanding requests?',
    },
  ],
  'lockstep.bet.orphaned-claim': [
    {
      released: 'An app marks a job as taken, and crashes. Claims have no timeout. Who does the job?',
      current: 'An app marks a job as taken, then crashes. If that mark never expires, who does the job?',
    },
    { released: 'Nobody.', current: 'Nobody, even after a restart.' },
  ],
  'lockstep.bet.outbox': [
    {
      released: 'A web app commits a row and an outbox row together, then crashes. Is the job done?',
      current:
        'In one commit, a web app saves a photo and puts its job in an outbox table. Then it crashes. Does the job get done?',
    },
    { released: 'Yes: the relay sends it.', current: 'Yes: another app sends it.' },
  ],
  'lockstep.bet.overtaken': [
    {
      released: 'While all consumers are stopped, 5 unread photos expire. How many photos are lost?',
      current: 'While all consumers are stopped, 5 unread records expire. How many records are lost?',
    },
    {
      released: 'None: the log keeps a photo until it is read.',
      current: 'None: the log keeps a record until it is read.',
    },
  ],
  'lockstep.bet.paused-zombie-fenced': [
    {
      released: 'Storage checks fencing tokens. A replaced leader wakes up and writes. What happens?',
      current:
        'Storage checks fencing tokens. After a new leader has written, the old one wakes up and writes. What happens?',
    },
    {
      released: 'A paused leader was replaced, but still writes. Storage compares tokens. What happens?',
      current:
        'Storage checks fencing tokens. After a new leader has written, the old one wakes up and writes. What happens?',
    },
    {
      released: 'Storage checks fencing tokens. A replaced leader resumes and writes. What happens?',
      current:
        'Storage checks fencing tokens. After a new leader has written, the old one wakes up and writes. What happens?',
    },
  ],
  'lockstep.bet.poison-record': [
    {
      released: 'Ben’s photo 8 fails every time, and is tried again and again. Who has to wait?',
      current: 'Ben’s record 8 fails every time, and the consumer keeps retrying it. Whose records have to wait?',
    },
    { released: 'Only Ben: other customers have other keys.', current: 'Only Ben’s: others have different keys.' },
    { released: 'Ben and Cleo, for ever.', current: 'Ben’s and Cleo’s, forever.' },
    { released: 'All customers: the whole group stops.', current: 'Everyone’s: the whole group stops.' },
    {
      released: 'Ben’s record 8 fails every time, and is retried for ever. Who has to wait?',
      current: 'Ben’s record 8 fails every time, and the consumer keeps retrying it. Whose records have to wait?',
    },
  ],
  'lockstep.bet.race': [
    {
      released: 'A queue delivers a job, then hides it for 2.5 seconds. Is the job done once or twice?',
      current:
        'Some photos take longer than the visibility timeout of 2.5 seconds. Is the next job done once or twice?',
    },
    {
      released: 'The visibility timeout is 2.5 seconds. One job arrives. Is it done once or twice?',
      current:
        'Some photos take longer than the visibility timeout of 2.5 seconds. Is the next job done once or twice?',
    },
    {
      released: 'Some photos outlast the timeout of 2.5 seconds. Is the next job done once or twice?',
      current:
        'Some photos take longer than the visibility timeout of 2.5 seconds. Is the next job done once or twice?',
    },
  ],
  'lockstep.bet.repeatable-read': [
    {
      released: 'In repeatable read, two transactions read 10 and write 11. What does the second get?',
      current:
        'At PostgreSQL’s repeatable read level, two apps both read 10 likes and write 11. What does the second app get?',
    },
    {
      released: 'In PostgreSQL’s repeatable read, two apps read 10 and write 11. What does the second get?',
      current:
        'At PostgreSQL’s repeatable read level, two apps both read 10 likes and write 11. What does the second app get?',
    },
  ],
  'lockstep.bet.replay': [
    {
      released: 'All 8 photos are done. The group’s offsets are reset to 0. What is left to read?',
      current: 'After all 8 records are processed, the committed offsets are reset to 0. What’s left to read?',
    },
    {
      released: 'Nothing: a photo is deleted once it is done.',
      current: 'Nothing: a record is deleted once it is processed.',
    },
    { released: 'All 8 photos.', current: 'All 8 records.' },
    { released: 'The last photo of each partition.', current: 'The last record of each partition.' },
    {
      released: 'All 8 records are processed. The group’s offsets are reset to 0. What is left to read?',
      current: 'After all 8 records are processed, the committed offsets are reset to 0. What’s left to read?',
    },
  ],
  'lockstep.bet.requeue': [{ released: 'Only some of them.', current: 'It saves some of them.' }],
  'lockstep.bet.retry-topic': [
    {
      released: 'Ben’s photo 8 fails once, goes to a retry topic, and then works. Is all well?',
      current: 'Ben’s record 8 fails once, waits in a separate retry topic and then succeeds. Is everything OK?',
    },
    { released: 'No: Ben’s photos are out of order.', current: 'No: Ben’s records are out of order.' },
    { released: 'No: photo 8 reaches the album twice.', current: 'No: record 8 reaches the album twice.' },
    { released: 'Yes: each photo arrives once, and in order.', current: 'Yes: each record arrives once, in order.' },
    {
      released: 'Ben’s record 8 fails once, goes to a retry topic, and then works. Is all well?',
      current: 'Ben’s record 8 fails once, waits in a separate retry topic and then succeeds. Is everything OK?',
    },
    { released: 'Yes: each record arrives once, and in order.', current: 'Yes: each record arrives once, in order.' },
    { released: 'Yes: each arrives once, and in order.', current: 'Yes: each record arrives once, in order.' },
  ],
  'lockstep.bet.short-rush': [
    {
      released: 'A rush lasts 6 seconds. A new worker needs 6 seconds to start. Does autoscaling help?',
      current: 'A traffic spike lasts 6 seconds, and a new worker takes 6 seconds to start. Does autoscaling help?',
    },
    { released: 'No: they come too late.', current: 'No: the new workers come too late.' },
    { released: 'Yes, but only in the second half of the rush.', current: 'Only in the second half of the spike.' },
    { released: 'Only in the second half of the rush.', current: 'Only in the second half of the spike.' },
  ],
  'lockstep.bet.signal-ignored': [
    {
      released: 'Jobs take 8 seconds. A worker misses its stop signal. Is 30 seconds of grace enough?',
      current:
        'A deploy gives a worker 30 seconds to stop, but SIGTERM never reaches it. Jobs take 8 seconds each. Does it stop cleanly?',
    },
    { released: 'No: it is killed during a job.', current: 'No: it’s killed during a job.' },
    { released: 'Yes: that is time for more than three jobs.', current: 'Yes: it has time for more than three jobs.' },
    {
      released: 'Yes: the queue stops delivering jobs to it.',
      current: 'Only because the queue stops delivering jobs to it.',
    },
    {
      released: 'Jobs take 8 seconds. A worker never gets SIGTERM. Is 30 seconds of grace enough?',
      current:
        'A deploy gives a worker 30 seconds to stop, but SIGTERM never reaches it. Jobs take 8 seconds each. Does it stop cleanly?',
    },
  ],
  'lockstep.bet.snapshot': [
    {
      released: 'A server has missed log entries that are deleted by now. How does it catch up?',
      current: 'A server has missed log entries that the leader has since deleted to save space. How does it catch up?',
    },
    { released: 'It gets the whole state.', current: 'It gets a snapshot.' },
    {
      released: 'A server has missed log entries that have since been compacted. How does it catch up?',
      current: 'A server has missed log entries that the leader has since deleted to save space. How does it catch up?',
    },
  ],
  'lockstep.bet.split-vote': [
    {
      released: 'The leader has crashed. All other servers have the same election timeout. Who wins?',
      current:
        'The leader has crashed, and all the followers have the same election timeout. Which one wins the election?',
    },
    { released: 'Nobody, again and again.', current: 'None of them, term after term.' },
    {
      released: 'The leader has crashed. All other servers have the same election timeout. Which wins?',
      current:
        'The leader has crashed, and all the followers have the same election timeout. Which one wins the election?',
    },
  ],
  'lockstep.bet.stale-read': [
    {
      released: 'x is 2, but a cut-off old leader answers from memory. What does client 1 read?',
      current:
        'A new leader set x to 2. Client 1 asks the cut-off old leader, which answers from memory. What does client 1 read?',
    },
    {
      released: 'x is 2, but a partitioned old leader answers from memory. What does client 1 read?',
      current:
        'A new leader set x to 2. Client 1 asks the cut-off old leader, which answers from memory. What does client 1 read?',
    },
  ],
  'lockstep.bet.stale-read-index': [
    {
      released: 'x is 2. A cut-off leader asks a majority before it answers. What does client 1 read?',
      current:
        'A new leader set x to 2. Client 1 asks the cut-off old leader, which checks reads with a quorum. What does client 1 read?',
    },
    {
      released: 'x is 2. A partitioned leader checks reads with a quorum. What does client 1 read?',
      current:
        'A new leader set x to 2. Client 1 asks the cut-off old leader, which checks reads with a quorum. What does client 1 read?',
    },
  ],
  'lockstep.bet.stale-read-lease': [
    {
      released: 'x is 2. A cut-off leader answers only while its lease runs. What does client 1 read?',
      current:
        'A new leader set x to 2. Client 1 asks the cut-off old leader, which needs a lease to answer. What does client 1 read?',
    },
    {
      released: 'x is 2. A partitioned leader answers only under a lease. What does client 1 read?',
      current:
        'A new leader set x to 2. Client 1 asks the cut-off old leader, which needs a lease to answer. What does client 1 read?',
    },
  ],
  'lockstep.bet.stale-read-lease-drift': [
    {
      released: 'x is 2. A cut-off leader trusts its lease, but its clock is slow. What does client 1 read?',
      current:
        'A new leader set x to 2. Client 1 asks the cut-off old leader, which has a lease and a slow clock. What does client 1 read?',
    },
    {
      released: 'x is 2. A partitioned leader has a lease and a slow clock. What does client 1 read?',
      current:
        'A new leader set x to 2. Client 1 asks the cut-off old leader, which has a lease and a slow clock. What does client 1 read?',
    },
  ],
  'lockstep.bet.storage-checks-offsets': [
    {
      released: 'The album ignores offsets that it has passed. What does a replaced consumer still do?',
      current:
        'The album ignores repeated offsets. A consumer freezes mid-record and is replaced. What does that consumer do when it wakes up?',
    },
    { released: 'It finishes its record, in vain.', current: 'It finishes its record and writes it.' },
    { released: 'It finishes its record, and writes it.', current: 'It finishes its record and writes it.' },
  ],
  'lockstep.bet.storm-cures': [
    {
      released: 'Retries keep the workers overloaded. What ends it: longer pauses, or fewer retries?',
      current:
        'Retries keep the workers overloaded. Which ends the overload: delaying them (backoff) or capping them (a retry budget)?',
    },
    { released: 'Fewer retries.', current: 'A retry budget.' },
    { released: 'Longer pauses, chosen at random.', current: 'Exponential backoff with jitter.' },
    {
      released: 'Retries keep the workers overloaded. What ends that: backoff, or a retry budget?',
      current:
        'Retries keep the workers overloaded. Which ends the overload: delaying them (backoff) or capping them (a retry budget)?',
    },
  ],
  'lockstep.bet.three-continents': [
    {
      released: 'The leader moves from Europe to Asia. How long does a client in Europe wait now?',
      current: 'The leader moves from Europe to Asia. How long does a client in Europe now wait for a write?',
    },
    { released: 'About double the time.', current: 'About twice as long.' },
  ],
  'lockstep.bet.too-tight': [{ released: 'No: the elections never end.', current: 'No: it causes many elections.' }],
  'lockstep.bet.transfer': [
    {
      released: 'One leader hands over, and the next one crashes. Which change is faster?',
      current: 'One leader transfers its leadership, and the next one crashes. Which gets you a new leader faster?',
    },
    { released: 'Handing over.', current: 'The transfer: it starts immediately.' },
    { released: 'The crash: it needs no messages.', current: 'The crash: it doesn’t need any messages.' },
    {
      released: 'One leader transfers its leadership, and the next one crashes. Which change is faster?',
      current: 'One leader transfers its leadership, and the next one crashes. Which gets you a new leader faster?',
    },
    { released: 'The transfer.', current: 'The transfer: it starts immediately.' },
    { released: 'The transfer: it starts at once.', current: 'The transfer: it starts immediately.' },
  ],
  'lockstep.bet.unique-key': [
    {
      released: 'Three apps insert one unique key, and work only if that adds a row. How many work?',
      current:
        'Three apps insert the same unique key, and each runs the job only if its insert adds a row. How many run the job?',
    },
    { released: 'Exactly one.', current: 'Only one: the first to insert.' },
  ],
  'lockstep.bet.two-leaders': [
    {
      released: 'Two coordinators wear the leader’s crown. Which of them leads?',
      current:
        'Coordinator 1 is cut off and ignores its deadline, and its lease goes to another coordinator. Which of them will be in charge?',
    },
    { released: 'Both think so, and both act.', current: 'Both will act as the leader.' },
    {
      released: 'Soon two coordinators will wear the leader’s crown. Which of them leads then?',
      current:
        'Coordinator 1 is cut off and ignores its deadline, and its lease goes to another coordinator. Which of them will be in charge?',
    },
  ],
  'lockstep.bet.version-check': [
    {
      released: 'You step two updates that check the version they read. Can you lose a like?',
      current:
        'Each update now checks that the row’s version hasn’t changed since the app read it. Can you still lose a like?',
    },
    { released: 'No, in no order.', current: 'No, never.' },
    { released: 'Yes, if both read first.', current: 'Yes, if both apps read first.' },
    { released: 'Yes, if both update before a commit.', current: 'Yes, if both update before either commits.' },
    {
      released: 'Each update checks the version that its app read. Can you still lose a like?',
      current:
        'Each update now checks that the row’s version hasn’t changed since the app read it. Can you still lose a like?',
    },
  ],
  'lockstep.bet.visibility-too-short': [
    {
      released: 'A job takes 3 seconds. The queue hides it for 2. What happens then?',
      current: 'A job takes 3 seconds. Its visibility timeout is 2 seconds. What happens?',
    },
  ],
  'lockstep.bet.whole-batch': [
    {
      released: 'A batch of ten jobs fails as a whole. One file is broken. How many become dead letters?',
      current: 'One poison message fails its whole batch of ten jobs. How many become dead letters?',
    },
    { released: 'One: the job with the broken file.', current: 'One: the poison message.' },
    { released: 'The broken one and those after it.', current: 'The poison message and those after it.' },
  ],
  'lockstep.bet.worker-dies': [
    {
      released: 'A worker crashes in the middle of a job. Who tells the queue?',
      current: 'A worker crashes in the middle of a job from SQS. Who tells the queue?',
    },
  ],
  'lockstep.choice.exactly-once': [
    {
      released: 'Requests and replies get lost. Which change gets every job done, and none twice?',
      current: 'Some requests and replies get lost. Which change gets every job done without duplicates?',
    },
    { released: 'Wait twice as long before a retry', current: 'Raise the timeout before a retry' },
  ],
  'lockstep.choice.cut-off-with-lease': [
    {
      released: 'The leader is cut off, but keeps working. Which change prevents a second leader?',
      current: 'The leader is cut off but keeps working. Which change prevents a second leader?',
    },
    { released: 'Wait three times as long for a heartbeat', current: 'Let the standbys wait longer to take over' },
    { released: 'Send heartbeats more often', current: 'Have the leader send extra heartbeats' },
  ],
  'lockstep.choice.drift-long-lease': [
    {
      released: 'The slow leader steps down too late. Which change keeps the two leaders apart?',
      current: 'A slow clock makes the leader step down too late. Which change prevents two leaders?',
    },
    { released: 'Renew twice as often', current: 'Leave less time between renewals' },
    { released: 'Double the lease and the deadline', current: 'Lengthen the lease and the deadline alike' },
  ],
  'lockstep.choice.exponential': [
    {
      released: 'The photo store is down for six seconds. Which change loses no job?',
      current: 'With immediate retries, a six-second outage loses jobs. Which change saves them all?',
    },
    { released: 'Give each job twice as many attempts', current: 'Give each job ten attempts' },
    { released: 'Run twice as many workers', current: 'Share the jobs among eight workers' },
    {
      released: 'Retrying at once loses jobs in a six-second outage. Which change loses none?',
      current: 'With immediate retries, a six-second outage loses jobs. Which change saves them all?',
    },
  ],
  'lockstep.choice.finer-key': [
    { released: 'Double the partitions and the consumers', current: 'Add partitions and consumers' },
    { released: 'Fetch twice as many records in each poll', current: 'Take a larger batch in each poll' },
    { released: 'Fetch a larger batch in each poll', current: 'Take a larger batch in each poll' },
  ],
  'lockstep.choice.herd-with-jitter': [
    {
      released: 'The jobs return in waves, and most are refused. Which change gets them done sooner?',
      current: 'Twelve jobs fail together and then retry in waves. Which change gets them done sooner?',
    },
    { released: 'Make every wait twice as long', current: 'Make each delay longer' },
    { released: 'Add four more workers', current: 'Add another four workers' },
    { released: 'Make each wait random', current: 'Make each delay random' },
    {
      released: 'Twelve jobs fail together, and retry in waves. Which change speeds them up?',
      current: 'Twelve jobs fail together and then retry in waves. Which change gets them done sooner?',
    },
    { released: 'Make each wait longer', current: 'Make each delay longer' },
  ],
  'lockstep.choice.stale-read-index': [
    {
      released: 'Client 1 can reach only the minority side. Which change prevents its stale read?',
      current: 'Client 1 can only reach the minority side of a partition. Which change prevents its stale read?',
    },
    { released: 'Send heartbeats more often', current: 'Shorten the heartbeat interval' },
  ],
  'lockstep.choice.smaller-batches': [
    {
      released: 'The consumers repeat the same batch for ever. Which change gets the backlog done?',
      current: 'The consumers keep repeating the same batch. Which change clears the backlog?',
    },
    { released: 'Poll for half as many records', current: 'Poll for fewer records' },
    { released: 'Poll for twice as many records', current: 'Poll for more records' },
  ],
  'lockstep.choice.unique-key': [
    {
      released: 'Every app checks, inserts and works. Which change gets each collage made only once?',
      current:
        'Three apps each find no row for a time slot, insert one and run its cron job. What makes the job run only once?',
    },
    { released: 'Allow only one row for each slot', current: 'Allow only one row for each time slot' },
    {
      released: 'Three apps each run the same cron job. Which change gets its work done only once?',
      current:
        'Three apps each find no row for a time slot, insert one and run its cron job. What makes the job run only once?',
    },
  ],
  'lockstep.bet.ack-first': [{ released: 'It is lost.', current: 'It’s lost.' }],
  'lockstep.bet.at-least-once': [
    {
      released: 'Two of six requests are lost, and one reply. With retries, how many times is work done?',
      current:
        'Two of six job requests get lost, and so does one reply. With retries, how many times do the workers run a job?',
    },
  ],
  'lockstep.bet.at-most-once': [
    {
      released: 'Two of six requests are lost, and one reply. Without retries, how many jobs are done?',
      current: 'Two of six job requests get lost, and so does one reply. Without retries, how many jobs are done?',
    },
  ],
  'lockstep.bet.atomic-update': [
    {
      released: 'Two transactions run SET likes = likes + 1 at once. What does the second update do?',
      current:
        'A photo has 10 likes. Two transactions run SET likes = likes + 1 at the same time. What does the second do?',
    },
  ],
  'lockstep.bet.aws-2015': [
    {
      released: 'Clients can’t reach the service for 5 seconds. When are they answered in time again?',
      current: 'Clients can’t reach the service for 5 seconds. When do they start getting answers in time again?',
    },
  ],
  'lockstep.bet.broker-dies': [
    { released: 'All that are in the queue.', current: 'All the jobs in the queue.' },
    { released: 'Those that a worker already has.', current: 'Only those that workers already have.' },
  ],
  'lockstep.bet.bully': [
    {
      released: 'The coordinator with the highest number leads. The network splits. How many lead?',
      current: 'The coordinator with the highest number leads. If the network splits, how many leaders are there?',
    },
  ],
  'lockstep.bet.busy-scale-in': [
    {
      released: 'Three instances are each on a long job, but their load is below target. Is one removed?',
      current:
        'Three instances are each running a long job, but their load is below the autoscaler’s target. Does it remove one?',
    },
  ],
  'lockstep.bet.cached-address': [
    {
      released: 'ECS stops a task and removes its DNS record. Do callers still send it requests?',
      current:
        'Amazon ECS stops a task (an instance of your app) and removes its DNS record. Do callers still send the task requests?',
    },
    { released: 'Yes, until the TTL is over.', current: 'Yes, until the record’s TTL expires.' },
    { released: 'Only one, which fails.', current: 'Only one request, which fails.' },
  ],
  'lockstep.bet.cap-two-sides': [
    {
      released: 'In a partition, any server may answer from its own copy. What does the minority side get?',
      current: 'During a partition, any server may answer from its own copy. What do clients on the minority side get?',
    },
  ],
  'lockstep.bet.client-timeout': [
    {
      released: 'A job takes 3 s. Its client waits 2 s, and tries three times. What happens to the job?',
      current: 'A job takes 3 s, but its client times out after 2 s and tries three times. What happens to the job?',
    },
    {
      released: 'It is done three times, but its client gives up.',
      current: 'It’s done three times, but its client gives up.',
    },
    {
      released: 'It is done once, and the second attempt gets the result.',
      current: 'It’s done once, and the second attempt gets the result.',
    },
    {
      released: 'It is never done, because each timeout cancels it.',
      current: 'It’s never done, because each timeout cancels it.',
    },
  ],
  'lockstep.bet.cloud-tasks-rate': [
    {
      released: 'A store allows 2 calls/s. 20 jobs come at once, with 3 attempts each. What happens?',
      current: 'A store allows 2 calls/s. What happens if 20 jobs arrive together and each gets 3 attempts?',
    },
    {
      released: 'All are done: the backoff slows them down enough.',
      current: 'All succeed: the backoff slows them down enough.',
    },
    {
      released: 'All are done: the store makes the calls wait.',
      current: 'All succeed: the store makes the calls wait.',
    },
  ],
  'lockstep.bet.commit-after': [
    {
      released: 'A consumer commits after each batch, and crashes in one. What reaches the album twice?',
      current:
        'A consumer commits after each batch, but crashes in the middle of one. Which records reach the album twice?',
    },
    { released: 'Every record of its partitions.', current: 'Every record in its partitions.' },
  ],
  'lockstep.bet.conditional-claim': [
    {
      released: 'Two apps mark a job as taken only if it is still new. What does the slower one get?',
      current:
        'Two apps each try to mark a job as taken, but only if it’s still new. What does the slower app get back?',
    },
  ],
  'lockstep.bet.cooperative-rebalance': [
    {
      released: 'A third consumer joins a cooperative group. How many rebalances until it has a partition?',
      current:
        'A cooperative rebalance stops only the partitions that move. How many rebalances does a new consumer need to get a partition?',
    },
  ],
  'lockstep.bet.cosmos-session': [
    {
      released: 'With session consistency, a web app saves an item. Is a worker sure to find it?',
      current:
        'A web app saves an item in Cosmos DB, at the “session” consistency level. Is a separate worker sure to find the item?',
    },
    { released: 'Only with the web app’s token.', current: 'Only with the web app’s session token.' },
  ],
  'lockstep.bet.defaults-consul.2': [
    {
      released: 'The leader crashes. With the defaults of Consul, how long does nobody lead?',
      current: 'The leader crashes. With Consul’s defaults, how long is there no leader?',
    },
  ],
  'lockstep.bet.defaults-etcd.2': [
    {
      released: 'The leader crashes. With the default session of etcd, how long does nobody lead?',
      current: 'The leader crashes. With etcd’s default session, how long is there no leader?',
    },
  ],
  'lockstep.bet.defaults-event-hubs': [
    {
      released: 'A 2-minute lease is renewed every 30 s. Its owner crashes. How long do records wait?',
      current:
        'A consumer holds a 2-minute lease on its partition and renews it every 30 s. If the consumer crashes, how long do its records wait?',
    },
  ],
  'lockstep.bet.defaults-zookeeper.2': [
    {
      released: 'The leader crashes. With a 10-second session of ZooKeeper, how long does nobody lead?',
      current: 'The leader crashes. With a 10-second ZooKeeper session, how long is there no leader?',
    },
  ],
  'lockstep.bet.deploy-mid-job': [
    {
      released: 'You deploy early in a 60-second job. Workers get 30 seconds to stop. What happens?',
      current: 'You deploy soon after a 60-second job starts. Workers get 30 seconds to stop. What happens?',
    },
  ],
  'lockstep.bet.different-views': [
    {
      released: 'Two coordinators keep a list of the same jobs. Nobody crashes. Are the lists equal?',
      current: 'Two coordinators each keep a list of the same jobs, and nobody crashes. Do their lists match?',
    },
  ],
  'lockstep.bet.disk-hangs': [
    {
      released: 'The leader’s disk hangs, but its heartbeats go on. What happens to new writes?',
      current: 'The leader’s disk hangs, but it keeps sending heartbeats. What happens to new writes?',
    },
    { released: 'The others store them as before.', current: 'The followers store them as before.' },
  ],
  'lockstep.bet.disk-hangs-no-heartbeats': [
    {
      released: 'The leader’s disk hangs, and its heartbeats wait for it. What happens to new writes?',
      current: 'The leader’s disk hangs, and its heartbeats have to wait for the disk. What happens to new writes?',
    },
    { released: 'The others store them as before.', current: 'The followers store them as before.' },
  ],
  'lockstep.bet.drift-long-lease': [
    {
      released: 'A leader with a slow clock is cut off. Its lease is 9 seconds. When is it replaced?',
      current: 'A leader with a slow clock is cut off. Its lease lasts 9 seconds. When does a new leader take over?',
    },
  ],
  'lockstep.bet.drift-offset': [
    {
      released: 'The clock of the leader is one hour off. Is its lease still safe?',
      current: 'The leader’s clock is one hour off. Is its lease still safe?',
    },
  ],
  'lockstep.bet.dual-write': [
    {
      released: 'A web app commits a row, and crashes before it sends the job. Who sends the job?',
      current: 'A web app commits a photo’s row but crashes before sending its job to the queue. Who sends the job?',
    },
  ],
  'lockstep.bet.figure-8': [
    {
      released: 'An entry of an old term is on three of five servers. Is it safe?',
      current: 'An entry from an earlier term is stored on three of five servers. Is it safe?',
    },
  ],
  'lockstep.bet.figure-8-with-the-rule': [
    {
      released: 'A leader counts copies only for entries of its own term. Can an older entry be lost?',
      current:
        'A leader commits nothing new until a majority has an entry from its own term. Can an entry from an earlier term be lost?',
    },
  ],
  'lockstep.bet.finer-key': [
    { released: 'All records of the topic.', current: 'All records in the topic.' },
    { released: 'The records of each customer.', current: 'All records from the same customer.' },
    { released: 'Only those in one partition.', current: 'Only those in the same partition.' },
  ],
  'lockstep.bet.github-2018-webhooks': [
    {
      released: 'Nobody works for 30 seconds. The queue accepts every job. Are all of them done later?',
      current:
        'All workers stop for 30 seconds, while the queue keeps accepting jobs. Does every job get done in the end?',
    },
    { released: 'No: the newest find no place any more.', current: 'No: there’s no room for the newest.' },
    { released: 'Yes, only later.', current: 'Yes, just later.' },
  ],
  'lockstep.bet.gmail-2009': [
    {
      released: 'Busy workers get no more jobs until they have caught up. What happens to the others?',
      current: 'A busy worker is taken out of rotation until it catches up. What happens to the other workers?',
    },
    { released: 'They are taken out too.', current: 'They’re taken out of rotation too.' },
    { released: 'Nothing: they have their own jobs.', current: 'Nothing: each worker has its own jobs.' },
  ],
  'lockstep.bet.hand-over': [
    { released: 'No: another one takes over anyway.', current: 'No: a standby takes over anyway.' },
  ],
  'lockstep.bet.heartbeat-extends': [
    {
      released: 'A worker renews a 2-second timeout, then crashes. When does another worker get the job?',
      current:
        'A worker keeps renewing its job’s 2-second timeout, then crashes. When does another worker get the job?',
    },
  ],
  'lockstep.bet.herd-with-jitter': [
    {
      released: 'Twelve jobs failed together. Each one waits for a random time. What does that change?',
      current: 'Twelve jobs failed together. What changes if each job waits a random time before it retries?',
    },
    { released: 'They are done in half the time.', current: 'They finish in half the time.' },
    {
      released: 'They are done later: random waits cost time.',
      current: 'They finish later: random delays cost time.',
    },
    { released: 'Nothing: they wait as long on average.', current: 'Nothing: the average delay is the same.' },
  ],
  'lockstep.bet.herd.2': [
    {
      released: 'Twelve jobs failed together, and use the same backoff. How do their retries arrive?',
      current: 'Twelve jobs failed together and use the same backoff. How do their retries arrive?',
    },
    { released: 'In waves, all at once.', current: 'In waves, all together.' },
  ],
  'lockstep.bet.idempotent-consumer': [
    { released: 'Yes, but it has no second effect.', current: 'Yes, but nothing is saved twice.' },
  ],
  'lockstep.bet.inbox': [
    {
      released: 'A worker inserts each job’s id into an inbox. What happens to a job that is sent twice?',
      current:
        'A worker inserts each job’s id into an inbox table, as a unique key. What happens to a job that is sent twice?',
    },
    { released: 'It comes twice, and is done once.', current: 'It arrives twice but is done once.' },
  ],
  'lockstep.bet.kill-the-coordinator': [
    {
      released: 'Kill the leading coordinator. How long will nobody lead?',
      current: 'If you kill the leading coordinator, how long will there be no leader?',
    },
  ],
  'lockstep.bet.kill-the-coordinator-scripted': [
    {
      released: 'The leading coordinator crashes. How long does nobody lead?',
      current: 'The leading coordinator crashes. How long is there no leader?',
    },
  ],
  'lockstep.bet.kill-the-leader-no-pre-vote': [
    {
      released: 'You kill the leader of five servers. Which follower takes over?',
      current: 'You kill the leader of a five-server cluster. Which follower takes over?',
    },
  ],
  'lockstep.bet.lease-stolen': [
    {
      released: 'A second consumer takes half of the leases. Nothing crashes. Are there duplicates?',
      current:
        'A second Kinesis consumer starts and takes over half of the partitions. Nothing crashes. Are any records processed twice?',
    },
    { released: 'Yes: all since the last checkpoint.', current: 'Yes: all those since the last checkpoint.' },
  ],
  'lockstep.bet.lock-convoy': [
    { released: 'Yes: each locks a row of its own.', current: 'Yes: each app locks a different row.' },
  ],
  'lockstep.bet.lock-delay-clean-stop': [
    {
      released: 'A leader releases its lock, then stops. The delay is 5 seconds. When is there a new one?',
      current:
        'A lock delay adds 5 seconds to failover after a crash. If the leader releases its lock and stops, when does another take over?',
    },
  ],
  'lockstep.bet.lose-a-like': [
    {
      released: 'You step two transactions that each add a like. Can a like vanish?',
      current: 'Two transactions each add a like, and you choose the order of their steps. Can a like get lost?',
    },
  ],
  'lockstep.bet.no-ready-worker': [
    {
      released: 'Health checks take out the only worker, which is busy. What happens to new jobs?',
      current: 'The only worker is busy, so health checks take it out of rotation. What happens to new jobs?',
    },
    { released: 'They fail at once.', current: 'They fail immediately.' },
  ],
  'lockstep.bet.no-standby': [
    {
      released: 'The coordinator has crashed. The workers are healthy. What happens to the jobs?',
      current: 'The only coordinator has crashed, but the workers are healthy. What happens to the jobs?',
    },
  ],
  'lockstep.bet.one-more-joins': [
    {
      released: 'Two consumers share three partitions. A third consumer joins. Which partitions stop?',
      current:
        'Two consumers share three partitions, and then a third consumer joins. Which partitions stop being read?',
    },
  ],
  'lockstep.bet.one-transaction': [
    {
      released: 'The album saves each result and its offset in one transaction. What does a crash leave?',
      current: 'The album saves each result and its offset in one transaction. What do you get if a consumer crashes?',
    },
  ],
  'lockstep.bet.one-way-cut-back': [
    { released: 'A new leader, after the lease.', current: 'A new leader, once the lease expires.' },
  ],
  'lockstep.bet.partition-3-2': [
    {
      released: 'The network splits, and two servers both think that they lead. Is that a bug?',
      current: 'The network splits, and two servers both think they’re the leader. Is that a bug?',
    },
  ],
  'lockstep.bet.paused-zombie': [
    {
      released: 'A leader is paused during a write, and replaced. What happens to the write afterwards?',
      current:
        'A leader freezes in the middle of a write and is replaced. What happens to the write when that leader wakes up?',
    },
    { released: 'The leader notices, and drops it.', current: 'The leader notices and drops it.' },
  ],
  'lockstep.bet.pending-pod': [
    {
      released: 'Small pods use 7 of 12 CPUs, spread over 3 nodes. When does a pod of 4 CPUs start?',
      current: 'Small pods use 7 of 12 CPUs, spread over 3 nodes. When does a pod that needs 4 CPUs start?',
    },
    { released: 'At once: 5 CPUs are free.', current: 'Immediately: 5 CPUs are free.' },
  ],
  'lockstep.bet.poison': [
    {
      released: 'Job 3 always fails, and goes back to the front of the queue. What happens to job 4?',
      current: 'Job 3 always fails and goes back to the front of the queue. What happens to job 4?',
    },
    {
      released: 'It is done next, because job 3 has had its turn.',
      current: 'It runs next, because job 3 has had its turn.',
    },
  ],
  'lockstep.bet.poison-with-limit': [
    { released: 'It is retried when the worker is idle.', current: 'It’s retried when the worker is idle.' },
    { released: 'It is deleted, and the customer is told.', current: 'It’s deleted, and the customer is told.' },
  ],
  'lockstep.bet.race-large-photo': [
    {
      released: 'A job outlasts its visibility timeout. What does the worker that has it do?',
      current:
        'A worker is too slow to delete its job before the visibility timeout runs out. What does that worker do?',
    },
  ],
  'lockstep.bet.rebalance-loop': [
    {
      released: 'Three consumers keep up easily. All stop for 8 seconds. When is the backlog gone?',
      current: 'Three consumers keep up easily, until they all stop for 8 seconds. When will they clear the backlog?',
    },
  ],
  'lockstep.bet.relay-crashes': [
    {
      released: 'A relay sends a job, and crashes before it deletes the outbox row. Is the job lost?',
      current:
        'A relay process sends a job from an outbox table, but crashes before deleting its row. Is the job lost?',
    },
    { released: 'Yes: the send is rolled back.', current: 'Yes: sending it is rolled back.' },
  ],
  'lockstep.bet.rolling-deploy': [
    {
      released: 'Three consumers restart in turn, each for 2 seconds. How many rebalances are there?',
      current: 'Three consumers restart one after another, each taking 2 seconds. How many rebalances are there?',
    },
  ],
  'lockstep.bet.scale-in': [
    {
      released: 'One of three workers is on a long video. The autoscaler removes one. Is the video safe?',
      current:
        'One of three workers is processing a long video when the autoscaler removes a worker. Is the video safe?',
    },
  ],
  'lockstep.bet.send-after-commit': [
    {
      released: 'A web app sends its job only after a slow commit. What does the worker find?',
      current:
        'A web app inserts a row, waits for a slow commit, then sends a worker a job to read that row. What does the worker find?',
    },
  ],
  'lockstep.bet.service-fabric-failover': [
    {
      released: 'Of 3 replicas, S1 fails and is removed. A second fails. S1 returns. Do writes resume?',
      current:
        'Server 1 fails and is removed from a set of 3 replicas. A second replica fails, then server 1 returns. Do writes work again?',
    },
    { released: 'No: S1 no longer counts.', current: 'No: server 1 no longer counts.' },
  ],
  'lockstep.bet.several-at-once': [
    {
      released: 'Workers take 5 jobs at once, 2 seconds of work each. Is a 6-second timeout enough?',
      current: 'Workers take 5 jobs at a time, and each job needs 2 seconds. Is a 6-second visibility timeout enough?',
    },
    { released: 'Yes: 6 is three times as long.', current: 'Yes: that’s three times as long as a job.' },
    { released: 'Yes: a job’s time begins with its work.', current: 'Yes: a job’s timeout starts when its work does.' },
    { released: 'No: the last ones are done twice.', current: 'No: the last jobs are done twice.' },
  ],
  'lockstep.bet.skip-locked': [{ released: 'Job 2, at once.', current: 'Job 2, immediately.' }],
  'lockstep.bet.slow-disk': [
    { released: 'Writes are slower, and that is all.', current: 'Writes get slower, but that’s all.' },
  ],
  'lockstep.bet.slow-disk-dedicated': [
    {
      released: 'etcd’s log has a disk of its own. What happens while a backup keeps the others busy?',
      current: 'etcd’s log has a disk of its own. What happens while a backup keeps the other disks busy?',
    },
  ],
  'lockstep.bet.slow-spell': [
    {
      released: 'All workers are slow for 5 seconds. Clients retry twice. What happens afterwards?',
      current: 'All workers are slow for 5 seconds, and clients retry twice. What happens to the service afterwards?',
    },
    { released: 'It is back to normal after a few seconds.', current: 'It recovers in a few seconds.' },
    {
      released: 'It is back to normal, but later than without retries.',
      current: 'It recovers, but later than without retries.',
    },
  ],
  'lockstep.bet.slow-start': [
    {
      released: 'An app needs 8 s to start. Its health checks give up after 5 s. When is it ready?',
      current: 'An app needs 8 s to start, but its health checks give up after 5 s. When is the app ready?',
    },
  ],
  'lockstep.bet.smaller-batches': [
    {
      released: 'Consumers with batches of 2 are back after 8 seconds. How long do they need to catch up?',
      current:
        'Consumers that fetch up to 2 records at a time are stopped for 8 seconds. How long do they take to catch up?',
    },
  ],
  'lockstep.bet.square-2017': [
    {
      released: 'The photo store is slow for 10 seconds. Do 50 attempts without a pause save all jobs?',
      current: 'The photo store is slow for 10 seconds. Do 50 back-to-back attempts per job save every job?',
    },
    { released: 'Yes: it is never down.', current: 'Yes: the store is never down.' },
  ],
  'lockstep.bet.static-members': [
    {
      released: 'A static member restarts for 2 seconds. Who reads its partition meanwhile?',
      current:
        'A consumer with a fixed id (a static member) takes 2 seconds to restart. Who reads its partition meanwhile?',
    },
  ],
  'lockstep.bet.sticky-connections': [
    {
      released: 'Clients keep 4 connections open. Two workers become four. What do the new ones get?',
      current: 'Clients keep 4 connections open, and you scale from two workers to four. What do the new workers get?',
    },
  ],
  'lockstep.bet.timeout-too-short': [
    {
      released: 'Three heartbeats come a little late. With a short timeout, how many new leaders follow?',
      current: 'Three heartbeats come a little late. With a short timeout, how many times is the leader replaced?',
    },
    { released: 'None: nobody has crashed.', current: 'Never: nobody has crashed.' },
    { released: 'One: the first is replaced.', current: 'Once: only the first leader is.' },
    { released: 'Three.', current: 'Three times.' },
  ],
  'lockstep.bet.transaction-retry': [
    {
      released: 'Two transactions like one photo at once. Each sends an email. How many emails go out?',
      current:
        'Two transactions add a like to one photo at the same time, and each sends an email. How many emails go out?',
    },
    { released: 'Three: one function runs again.', current: 'Three: one transaction runs again.' },
  ],
  'lockstep.bet.tune-checks': [
    {
      released: 'Checks run twice a second, and three must fail in a row. Which workers are taken out?',
      current:
        'Health checks run twice a second, and three must fail in a row. Which workers are taken out of rotation?',
    },
  ],
  'lockstep.bet.tune-elections': [
    { released: 'One server asks first, and wins.', current: 'One server asks for votes first and wins.' },
    { released: 'All servers ask at once, and none wins.', current: 'They all ask at the same time, and nobody wins.' },
  ],
  'lockstep.bet.twilio-2013': [
    {
      released: 'Jobs are done, but the queue no longer notes that they are. What happens to them?',
      current: 'Workers finish their jobs, but the queue stops recording them as done. What happens to those jobs?',
    },
    { released: 'They are done again and again.', current: 'They’re done again and again.' },
    { released: 'They wait until the queue notes it.', current: 'They wait until the queue records them.' },
    { released: 'They are lost, although they were done.', current: 'They’re lost, although they were done.' },
  ],
  'lockstep.bet.two-claim-one': [
    {
      released: 'Two apps each look for a new job, mark it as taken, then work. Who gets job 1?',
      current: 'Two apps each look for a new job, mark it as taken and start work. Which app gets job 1?',
    },
  ],
  'lockstep.bet.who-can-win': [
    {
      released: 'S5, S2 and S4 stand for election in turn, each with a different log. Which one wins?',
      current: 'Servers 5, 2 and 4 stand for election in turn, each with a different log. Which one wins?',
    },
    { released: 'S5, because it asks first.', current: 'Server 5: it asks for votes first.' },
    { released: 'S2, because it has the most entries.', current: 'Server 2: its log has the most entries.' },
    { released: 'S4, with its newer last entry.', current: 'Server 4: its last entry is newer.' },
  ],
  'lockstep.bet.zombie': [
    {
      released: 'A paused consumer is replaced, then goes on. What does the group’s new generation stop?',
      current:
        'A frozen consumer is replaced, then wakes up and carries on. Its generation number is now out of date. What gets refused?',
    },
    { released: 'Its commit, and its write to the album.', current: 'Its commit and its write to the album.' },
  ],
  'lockstep.choice.idempotent': [
    {
      released: 'A slow job is delivered to two workers. Which change keeps its second result out?',
      current: 'A slow job is delivered to two workers. Which change stops its result from being saved twice?',
    },
    { released: 'Use a FIFO queue', current: 'Deliver jobs in order (FIFO)' },
  ],
  'lockstep.choice.idempotent-consumer': [
    {
      released: 'A consumer crashes mid-batch. Which change leaves no loss and no duplicate?',
      current: 'A consumer crashes mid-batch. How can you avoid both losses and duplicates?',
    },
    { released: 'Commit first, and notice crashes sooner', current: 'Commit first, but detect crashes sooner' },
    { released: 'Commit after, and store each id once', current: 'Commit last and save each id once' },
  ],
  'lockstep.choice.outbox': [
    {
      released: 'The web app can crash at any line. Which change keeps each row and its job together?',
      current: 'The web app can crash at any line. What gives you both a photo’s row and its job, or neither?',
    },
  ],
  'lockstep.choice.paused-zombie-fenced': [
    {
      released: 'A paused leader resumes, and finishes its write. Which change keeps it out of storage?',
      current: 'A replaced leader wakes up and writes. Which change prevents the damage?',
    },
    {
      released: 'A replaced leader wakes up and writes. Which change keeps its write out of storage?',
      current: 'A replaced leader wakes up and writes. Which change prevents the damage?',
    },
  ],
  'lockstep.choice.static-members': [
    {
      released: 'Each consumer restarts for two seconds. Which change avoids the rebalances altogether?',
      current: 'In a deploy, each consumer takes two seconds to restart. Which change avoids all rebalances?',
    },
    { released: 'Raise the session timeout', current: 'Raise the consumers’ session timeout' },
  ],
  'lockstep.bet.dead-letters': [
    {
      released: 'Two jobs are in the dead-letter queue. You send them back. What happens?',
      current:
        'Two jobs kept failing and are now in the dead-letter queue. What happens if you just send them back to the main queue?',
    },
  ],
  'lockstep.bet.drift-safe': [
    {
      released: 'The leader’s clock runs at 80% speed, and its renewals get lost. Is that safe?',
      current: 'The leader’s clock runs at 80% speed, and its lease renewals get lost. Is the lease still safe?',
    },
    { released: 'Yes: there is a margin.', current: 'Yes: the lease has a safety margin.' },
    { released: 'Yes: there’s a safety margin.', current: 'Yes: the lease has a safety margin.' },
    { released: 'No: a lease needs exact clocks.', current: 'No: a lease only works with exact clocks.' },
  ],
  'lockstep.bet.end-the-storm': [
    {
      released: 'Retries keep the workers overloaded. What does a concurrency limit of 8 change?',
      current: 'Retries keep the workers overloaded. What changes if you reject new jobs while 8 are unfinished?',
    },
  ],
  'lockstep.bet.geo-failover': [
    {
      released: 'A region fails, and you force a geo-failover. Are all confirmed likes still there?',
      current:
        'Your database’s region fails, so you force its copy in another region to take over. Are all confirmed likes still there?',
    },
  ],
  'lockstep.bet.rds-failover': [
    {
      released: 'RDS fails over during a COMMIT. The app gets an error and retries. What can happen?',
      current:
        'While an app commits a like, RDS switches to its standby database. The app gets an error and retries. What can happen?',
    },
  ],
  'lockstep.bet.run-once-container': [
    {
      released: 'A container with default settings does its job and exits with code 0. What happens?',
      current:
        'In Azure Container Instances, a container with default settings does its job and exits with code 0. What happens?',
    },
  ],
};
