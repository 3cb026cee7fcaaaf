/**
 * The one term used for a concept in all user-facing text: lessons, the stage, controls, guarantees, the log and
 * errors. `tests/laws/words.slow.test.ts` checks that text against the patterns in `not`.
 */
export type GlossaryTerm = {
  readonly term: string;
  /** A definition for newcomers. */
  readonly means: string;
  /** Synonyms to avoid, as case-insensitive regular expressions. */
  readonly not?: readonly string[];
};

const PROCESS = '(?:process(?:es)?|(?:worker|server|leader|coordinator|consumer|app)s?)';

export const glossary: readonly GlossaryTerm[] = [
  {
    term: 'job',
    means: 'One piece of work, such as making a thumbnail of one photo.',
    not: ['items? of work', 'work items?', 'items? \\d+'],
  },
  {
    term: 'valid job',
    means: 'A job that can succeed.',
    not: ['(?<!(?:do|does|did|doing) a )good (?:job|photo|record)s?'],
  },
  { term: 'request', means: 'What a client sends.' },
  { term: 'call', means: 'What a learner’s code makes.', not: ['a send(?=[.,]| (?:to|that|fails|times)\\b)'] },
  { term: 'album', means: 'Where results are saved.', not: ['result stores?'] },
  {
    term: 'in flight',
    means: 'Sent, but not answered yet.',
    not: ['open (?:request|call)s?', '(?:request|call)s? (?:(?:is|are|was|were) )?(?:still )?open'],
  },
  {
    term: 'out of rotation',
    means: 'Getting no traffic from the load balancer.',
    not: ['taken out(?! of)', '(?:takes?|took) (?:(?:a|the) worker|workers?(?: \\d+)?) out(?! of)'],
  },
  { term: 'immediately; at the same time', means: 'Without a delay; together.', not: ['at once'] },
  {
    term: 'cost, trade-off',
    means: 'The downside of a fix.',
    not: ['(?:the|its) price(?=:| is\\b)', 'at the price of'],
  },
  { term: 'setup', means: 'A playground’s starting point.', not: ['set-ups?'] },
  { term: 'traffic spike', means: 'A burst of load.', not: ['(?:a|the|each|short|evening) rush'] },
  {
    term: 'client 1',
    means: 'A client’s name in a sentence. Only a label may shorten it.',
    not: ['(?<=[a-z] )C\\d(?=[.,] | [a-z]|\\.$)'],
  },
  { term: 'the same run without the fix', means: 'What the meters compare a run with.', not: ['(?:a|the|its) twin'] },
  {
    term: 'a lost job, a duplicate, …',
    means: 'What went wrong in a run, by its own name.',
    not: ['(?:a|the|this|worst) harm', '(?:the|these|other) harms'],
  },
  {
    term: 'photo store',
    means: 'The service from which a worker fetches the photo of a job.',
    not: ['image stores?'],
  },
  {
    term: 'queue',
    means: 'Keeps jobs until a worker has done them.',
    not: [
      '(?:(?<!first |next )in|of|joins?|back to|blocks?|end of|head of) (?:the )?line(?! of)',
      'the line (?:grows?|forgets|is)',
    ],
  },
  {
    term: 'dead-letter queue',
    means:
      'Where the queue puts jobs that it has given up on, so that someone can look at them. They are called dead letters.',
    not: ['(?:in|into|to) the tray', 'the tray'],
  },
  {
    term: 'visibility timeout',
    means:
      'How long the queue hides a job that it has delivered. If nobody deletes the job by then, it is delivered again.',
    not: ['hiding times?', 'visibility time(?!out)', 'visibility rings?'],
  },
  {
    term: 'deliver, delivery',
    means: 'The queue gives a job to a worker. The same job can be delivered more than once.',
    not: ['hand(?:s|ed|ing)? (?:\\w+ ){0,3}out', 'show(?:s|n)? (?:it |them )?again'],
  },
  {
    term: 'poison message',
    means: 'A job that can never succeed, however many times it is tried.',
    not: ['poison (?:image|photo)s?', 'broken (?:image|file)s?'],
  },
  {
    term: 'transient failure',
    means: 'A failure that may not happen again when the job is retried.',
    not: ['fail(?:s|ed|ing)?(?: it)?(?: 1)?,? by chance'],
  },
  {
    term: 'guarantee',
    means: 'Something that must be true of a whole run, such as “No job is lost”. It holds, or it is violated.',
    not: [
      '(?:broken|kept) guarantees?',
      'guarantees? (?:is |are |was |were )?(?:broken|kept|breaks?|broke)',
      '(?:breaks?|broke|keeps?|kept) (?:a|the|this|no|every|any) guarantees?',
    ],
  },
  {
    term: 'duplicate',
    means: 'A second effect of the same job.',
    not: ['each job takes effect once', '^\\d+ (?:done twice|again)$'],
  },
  {
    term: 'load balancer',
    means: 'Chooses a worker for each job. That is called load balancing.',
    not: ['(?<!called a )dispatchers?', 'sharing the work'],
  },
  {
    term: 'least outstanding requests',
    means: 'The load balancer chooses the worker with the fewest unfinished jobs.',
    not: ['least busy first', 'picking the least busy', 'fewest outstanding requests'],
  },
  {
    term: 'outage',
    means: 'A time during which a service does not answer.',
    not: ['(?:store|service|queue|lock service|cable|link)s? (?:is|are|was|goes) out\\b', 'is out (?:for|of order)'],
  },
  {
    term: 'network partition',
    means: 'The network splits into parts that cannot reach each other.',
    not: ['the cut(?:s)?\\b(?![ -]off| link)', 'network is cut in'],
  },
  {
    term: 'crash',
    means:
      'A process ends without warning and loses what it had only in memory. You kill it, it crashes, and then it’s down.',
  },
  {
    term: 'deploy',
    means: 'The workers are stopped one after another, and each starts again with a new version.',
  },
  {
    term: 'grace period',
    means:
      'How long a worker may keep running after it was asked to stop. Then it is killed (SIGKILL), even in the middle of a job.',
    not: ['grace times?', 'grace windows?'],
  },
  {
    term: 'draining',
    means: 'A worker that was asked to stop takes no new jobs, and finishes those that it has.',
    not: ['lame ducks?'],
  },
  {
    term: 'preStop hook',
    means:
      'A worker that has to stop first keeps accepting jobs for a while, until the load balancer knows of the stop. SIGTERM comes after that.',
    not: ['pre-?stop (?:delay|pause|wait)s?'],
  },
  {
    term: 'batch',
    means:
      'Several jobs that the queue delivers to one worker together. In a stream: the records that one poll returns.',
    not: ['bundles? of jobs'],
  },
  {
    term: 'frozen',
    means:
      'A process is suspended without knowing it, as in a long garbage collection pause, until it wakes up. Playback is paused instead.',
    not: [
      'asleep',
      'sleepers?',
      `paused ${PROCESS}`,
      `${PROCESS}(?: \\d+)? (?:is|are|was|were) (?:only |still )?paused`,
      'random pauses',
    ],
  },
  {
    term: 'step down',
    means: 'A leader stops leading.',
    // “Step back” itself is a playback control.
    not: ['bow(?:s|ed|ing)? out', 'step(?:s|ped|ping) back', '(?:to|must|should) step back'],
  },
  {
    term: 'standby',
    means: 'A coordinator that does not lead, and is ready to take over.',
    not: ['stand-by(?:s)?', 'stand(?:s|ing)? by'],
  },
  {
    term: 'election timeout',
    means: 'How long a server waits without hearing from a leader before it asks for votes.',
    not: ['patience', 'patient'],
  },
  {
    term: 'release',
    means:
      'A leader gives up its lock or lease before it runs out, so that the next one can lead immediately. A worker releases a job in the same way, so that the queue can deliver it again immediately.',
    not: ['let(?:s|ting)? (?:it |the lock |the lease )?go\\b(?! of)'],
  },
  {
    term: 'fencing token',
    means:
      'A number that rises with each new leader. Once storage has seen one, it refuses writes that carry a lower one.',
    not: ['with tokens?'],
  },
  {
    term: 'quorum',
    means: 'The majority of servers that a Raft cluster needs to elect a leader or commit an entry.',
    not: ['^can’t decide', 'cut off \\d+ of \\d+'],
  },
  {
    term: 'idempotency key',
    means: 'Identifies a request, so that the receiver can recognise a retry and apply it only once.',
    not: ['asks? again, with numbers'],
  },
  {
    term: 'record',
    means:
      'One entry in a stream. The picture shows it as a photo. Reading a record doesn’t delete it. Event Hubs calls it an event.',
    not: ['stream (?:items?|messages?)', 'photos? \\d+', 'photos per second'],
  },
  {
    term: 'partition (of a topic)',
    means:
      'One of the logs that a topic consists of. A record’s key decides its partition. Kinesis calls it a shard. It has nothing to do with a network partition.',
    not: ['topic shards?'],
  },
  {
    term: 'offset',
    means: 'The position of a record in its partition, counted from 0. Kinesis has a sequence number instead.',
    not: ['record index(?:es)?'],
  },
  {
    term: 'commit (an offset)',
    means:
      'A consumer saves the offset of the next record to read, so that the next owner of the partition starts there. Kinesis and Event Hubs say checkpoint. In Raft, committed means something else: an entry is safe on a majority.',
    not: ['ack(?:nowledge)?(?:s|d|ed)? (?:an|the|its) offsets?'],
  },
  {
    term: 'uncommitted',
    means: 'Processed, but beyond the committed offset. After a crash, such a record is processed again.',
    not: ['to redo'],
  },
  {
    term: 'commit first, commit after, in one transaction',
    means: 'When a consumer commits: before processing (at-most-once), after it (at-least-once), or with the result.',
    not: ['^(?:before the work|after the work|with the result|on a timer)$'],
  },
  {
    term: 'max poll interval',
    means: 'The longest time between two polls. A consumer that takes longer has to leave its group.',
    not: ['poll interval limits?'],
  },
  {
    term: 'lag',
    means: 'How many records lie between the committed offset and the end of a partition.',
    not: ['offset (?:gap|backlog)s?'],
  },
  {
    term: 'consumer group',
    means: 'Consumers that share the partitions of a topic. Each partition has one owner in the group.',
    not: ['reader groups?'],
  },
  {
    term: 'poll',
    means: 'A consumer asks for its next batch. A consumer that doesn’t poll for too long has to leave its group.',
    not: ['pulls? (?:a|the|its) (?:next )?batch'],
  },
  {
    term: 'rebalance',
    means: 'A consumer group shares out its partitions again, because a member has joined or left.',
    not: ['re-balanc(?:e|es|ed|ing)', 'reshuffles? the partitions'],
  },
  {
    term: 'generation',
    means:
      'A number that rises with each rebalance. The group’s coordinator refuses a commit that carries an older one.',
    not: ['group epochs?'],
  },
  {
    term: 'retention',
    means: 'How long a queue or a log keeps what it was given. After that it is deleted, done or not.',
    not: ['keeping times?'],
  },
  {
    term: 'transaction',
    means:
      'Several statements that a database applies together, at the commit, or not at all. Until then, nobody else sees their writes.',
    not: ['txns?'],
  },
  {
    term: 'relay',
    means: 'The process that reads jobs from an outbox table, and sends them to the queue.',
    not: ['outbox (?:poller|processor)s?'],
  },
  {
    term: 'never done',
    means: 'A job whose row is saved, but that no app will ever pick up.',
    not: ['orphaned rows?', 'forgotten jobs?', 'jobs? (?:\\d+ )?(?:is |are |was |were )?forgotten'],
  },
  { term: 'backlog', means: 'Work that has arrived, but isn’t finished yet.' },
  { term: 'downtime', means: 'The time without a working leader, during which no new work can start.' },
  {
    term: 'load shedding',
    means: 'Rejecting new jobs when too many are in flight, so that the others finish in time.',
  },
  { term: 'orphaned job', means: 'A job that an app has claimed, but that no app is working on any more.' },
  {
    term: 'out-of-order write',
    means: 'A write from a former leader that arrives after a newer leader has written.',
    not: ['outdated writes?'],
  },
  { term: 'round robin', means: 'The load balancer gives each worker a job in turn, however busy that worker is.' },
  { term: 'shared queue', means: 'Jobs wait in one queue, and a worker gets the next one only when it’s free.' },
  { term: 'stale read', means: 'A read that returns an old value, although a newer one had already been confirmed.' },
  {
    term: 'unanswered request',
    means: 'A request whose client gave up waiting, so it can’t tell whether the request took effect.',
  },
  {
    term: 'minimal repro',
    means: 'The shortest run found that still violates a guarantee.',
    not: ['what did it take'],
  },
  {
    term: 'fault sweep',
    means: 'Tries one fault at each moment of a run, and shows when it violates a guarantee.',
    not: ['where is it weak'],
  },
  {
    term: 'stress-test',
    means: 'Runs a rule many times with random faults.',
    not: ['(?<!an )attack(?:s|ed|ing)?'],
  },
  {
    term: 'jobs/s',
    means: 'The unit of a rate: jobs per second.',
    not: ['\\d+ a second'],
  },
  { term: 'Pending', means: 'A pod for whose requests no node has room.' },
  {
    term: 'liveness probe',
    means: 'A health check that restarts the worker that fails it.',
    not: ['live-?ness check'],
  },
  {
    term: 'checkpoint',
    means: 'A commit in a lease store, which only the holder of the partition’s lease may make.',
    not: ['check-point'],
  },
  {
    term: 'token bucket',
    means: 'A rate limit: each call takes a token, and tokens come back at a fixed rate.',
    not: ['leaky bucket'],
  },
  {
    term: 'fair queue',
    means: 'A queue that delivers other tenants’ jobs before those of a noisy one.',
    not: ['fairness queue'],
  },
  { term: 'replica set', means: 'The servers that count for a quorum in Service Fabric.', not: ['replica group'] },
  { term: 'ready', means: 'A worker that the load balancer may give jobs to.', not: ['in service(?! fabric| bus)'] },
  {
    term: 'long-lived connection',
    means: 'A connection that carries many jobs, all to one worker.',
    not: ['pinned connection'],
  },
  { term: 'claim timeout', means: 'How long a row stays taken before another app may take it.', not: ['claim TTL'] },
  { term: 'timeout', means: 'How long someone waits for an answer before acting without it.', not: ['time-outs?'] },
  { term: 'lost', means: 'A job that nobody has any more, and that is not done.', not: ['on the floor'] },
  { term: 'waits for its retry', means: 'A failed job during its backoff.', not: ['below the queue'] },
  { term: 'twice', means: 'Two times.', not: ['(?<![\\d.])2 times as'] },
  { term: 'give up on', means: 'Stop retrying a job.', not: ['job \\d+ was given up'] },
  { term: 'pass', means: 'What a check of an exercise does when the rule is right.', not: ['(?:checks|runs) hold'] },
  { term: 'never', means: 'In none of the orders that the steps can take.', not: ['No, in no order'] },
  { term: 'fix', means: 'Make a broken thing work again.', not: ['mend(?:s|ed|ing)?'] },
];
