import type { StageContent } from '../../../curriculum/lesson.ts';

export const reflect: StageContent = {
  cards: [
    {
      id: 'strategies',
      heading: 'Seven strategies',
      say: 'Here are all the strategies that you have met, with the same jobs. Each one fixes a problem that the one above it leaves open, and most of them cost something.',
    },
    {
      say: 'Read the table from the top, with these questions. Where does *lost* become zero? Where does *done twice* appear, and which strategy makes it harmless? How much longer did it take?',
    },
    { part: 'ladder' },
    {
      id: 'monday',
      heading: 'What nobody has looked at yet',
      question: 10,
      more: [{ title: 'Let a run decide', cards: [{ runs: [{ preset: 'dead-letters' }] }] }],
    },
    {
      id: 'this-week',
      heading: 'One thing for this week',
      guessAgain: { id: 'where-is-the-job', ask: 'Would you still write this? Who counts the jobs in your system?' },
    },
    {
      say: 'Look at one queue at work this week: how many times it delivers a job, who hears of the dead letters, whether the [visibility timeout](visibility-timeouts) is longer than the longest job, or which key makes a second result harmless.',
    },
    { guess: { id: 'check-this-week', ask: 'Which queue is it, and what will you check there?' } },
    {
      say: 'Then copy the link of the run that you want to keep. It replays exactly what you saw, including what you did.',
      notes: 'This round matters most: never leave it out. Everyone writes, three people read theirs aloud.',
    },
  ],
  deeper: [
    {
      title: 'in the cloud, and what is still broken',
      cards: [
        {
          say: 'What you saw happens in the big cloud queues too, with other defaults. Each of these three buttons sends the same two jobs: a slow one, and one that can never succeed. Nobody renews the visibility timeout here; in practice the client library may do that for you.',
        },
        {
          say: '**Amazon SQS** hides a message for {visibilityTimeoutMs} after delivering it. This is its visibility timeout. There is no [dead-letter queue](dead-letter-queues) until you set one up.',
          runs: [{ preset: 'defaults-sqs', label: 'With the defaults of SQS' }],
        },
        {
          say: '**Azure Service Bus** locks a message for {visibilityTimeoutMs}. After {maxReceiveCount} deliveries it moves the message to the dead-letter queue, without any setup.',
          runs: [{ preset: 'defaults-service-bus', label: 'With the defaults of Service Bus' }],
        },
        {
          say: '**Google Pub/Sub** gives a subscriber {visibilityTimeoutMs} to acknowledge a message. There is no dead-letter topic until you name one.',
          runs: [{ preset: 'defaults-pub-sub', label: 'With the defaults of Pub/Sub' }],
        },
        { say: 'The page [In the cloud](#/cloud) has the whole table.' },
        {
          say: '**What is still broken.** A worker can crash, and another one takes over. But everything depends on one machine that we have not touched yet: the queue itself.',
          runs: [{ preset: 'broker-dies' }],
        },
        {
          waits: true,
          say: 'While the queue is down, nothing is delivered, accepted or deleted. Most photos that are uploaded in the meantime never become jobs.',
        },
        {
          waits: true,
          say: 'In this run the queue has its jobs on disk, so it can continue afterwards. But it never heard that the last jobs were done, so they are done again. What does *your* queue keep on disk?',
        },
        {
          waits: true,
          say: 'A second queue, to be safe? Then two machines have to agree on who has which job, and we are back at the first question of the day: who does this job, and is it done? That is Workshop 4, with [consensus](consensus).',
        },
        {
          say: 'This is a simulation, and only what we thought of can go wrong in it. The page [Not modelled](#/limits) lists the rest.',
        },
      ],
    },
    {
      title: 'what to read next',
      cards: [
        {
          say: `- [Exponential Backoff and Jitter](https://aws.amazon.com/blogs/architecture/exponential-backoff-and-jitter/), AWS Architecture Blog: the measurements behind the thundering herd and its cure. Short.
- [Amazon SQS visibility timeout](https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/sqs-visibility-timeout.html), Amazon SQS Developer Guide: the exact rules.
- [Designing Data-Intensive Applications](https://dataintensive.net/), Martin Kleppmann and Chris Riccomini: the chapters on the trouble with distributed systems and on stream processing.
- The page [Further reading](#/reading) has more, with the reason for each.`,
        },
      ],
    },
  ],
};
