/** Further reading. These are plain links: the page makes no requests to these sites. */
export type Reading = {
  readonly title: string;
  readonly by?: string;
  readonly url: string;
  /** Why it is recommended, in one sentence. */
  readonly why: string;
};

export const reading: readonly Reading[] = [
  {
    title: 'Designing Data-Intensive Applications',
    by: 'Martin Kleppmann and Chris Riccomini',
    url: 'https://dataintensive.net/',
    why: 'If you read only one book, read this one: replication, transactions, the trouble with distributed systems, and streams.',
  },
  {
    title: 'Database Internals',
    by: 'Alex Petrov',
    url: 'https://www.databass.dev/',
    why: 'Its second half explains failure detection, leader election, replication and consensus step by step.',
  },
  {
    title: 'Understanding Distributed Systems',
    by: 'Roberto Vitillo',
    url: 'https://understandingdistributed.systems/',
    why: 'The shortest way from programming one machine to running many, for people who build applications.',
  },
  {
    title: 'AWS Architecture Blog',
    by: 'Amazon Web Services',
    url: 'https://aws.amazon.com/blogs/architecture/',
    why: 'How large systems are built on AWS. The measurements of backoff and jitter that we reproduce come from here.',
  },
  {
    title: 'Azure Architecture Center',
    by: 'Microsoft',
    url: 'https://learn.microsoft.com/azure/architecture/',
    why: 'A catalogue of patterns, such as retry, circuit breaker and leader election. It also says when not to use each one.',
  },
  {
    title: 'Jepsen',
    by: 'Kyle Kingsbury',
    url: 'https://jepsen.io/',
    why: 'Tests of real databases and queues: what they claim to guarantee, and what they do.',
  },
  {
    title: 'The Paper Trail',
    by: 'Henry Robinson',
    url: 'https://www.the-paper-trail.org/',
    why: 'Explains the famous results, and why they matter, to readers who don’t want to begin with the proofs.',
  },
  {
    title: 'The Raft Consensus Algorithm',
    by: 'Diego Ongaro and John Ousterhout',
    url: 'https://raft.github.io/',
    why: 'The paper, talks and a list of implementations.',
  },
  {
    title: 'Paxos Made Simple',
    by: 'Leslie Lamport',
    url: 'https://lamport.azurewebsites.net/pubs/paxos-simple.pdf',
    why: 'The older algorithm, explained by its inventor. Read it after Raft, and see how much of it you already know.',
  },
  {
    title: 'Time, Clocks, and the Ordering of Events in a Distributed System',
    by: 'Leslie Lamport',
    url: 'https://lamport.azurewebsites.net/pubs/time-clocks.pdf',
    why: 'The paper that defined what “happened before” means between machines without a common clock.',
  },
];
