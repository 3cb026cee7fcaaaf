/** The public C# workshop series. Its interfaces are in `Core/`, its tests in `Workshop1/`. */
export const CSHARP_SERIES_URL = 'https://github.com/ketilaa/work-distribution-workshop';

/** An interface of our C# programs, with its namesake in the series and its counterpart in the simulation. */
export type CSharpInterface = {
  readonly name: string;
  /** Its members in the series (`Core/<name>.cs`); empty if the series has no such interface. */
  readonly series: readonly string[];
  /** A one-sentence definition. */
  readonly is: string;
  /** How ours differs from what a C# developer would expect. */
  readonly here: string;
  /** Its file in `csharp/rules/`. */
  readonly csharp: string;
  /** Our types, and their file in `src/`. */
  readonly types: readonly string[];
  readonly file: string;
  /** The scenario that shows it. */
  readonly preset: string;
  /** Ids of the related exercises. */
  readonly exercises: readonly string[];
};

export const csharpInterfaces: readonly CSharpInterface[] = [
  {
    name: 'IWorkItem',
    series: ['string Id { get; }', 'string Description { get; }'],
    is: 'One job: a photo, and what to do with it.',
    here: 'Your rule gets only what it needs to know about a job. Ours also says how much work the job is, and whether it is a poison message.',
    csharp: 'on-result/Program.cs',
    types: ['WorkItem', 'ImageWorkItem'],
    file: 'worlds/common/model/workItem.ts',
    preset: 'naive',
    exercises: ['on-result'],
  },
  {
    name: 'IWorker',
    series: ['string WorkerId { get; }', 'Task ProcessAsync(IWorkItem workItem, CancellationToken cancellationToken);'],
    is: 'Takes one job at a time, does it, and reports whether it succeeded.',
    here: 'Ours is a state machine, and this is what it remembers. Your rule sees a worker only from outside, as a load balancer does.',
    csharp: 'choose-worker/Program.cs',
    types: ['ImageWorker'],
    file: 'worlds/work-queue/model/protocol/worker.ts',
    preset: 'worker-dies',
    exercises: ['choose-worker'],
  },
  {
    name: 'IWorkDistributor',
    series: [
      'Task StartAsync(CancellationToken cancellationToken);',
      'Task EnqueueWorkAsync(IWorkItem workItem);',
      'void AllWorkAdded();',
    ],
    is: 'Gets each job to a worker.',
    here: 'In Workshop 1 your rule only decides what happens after a failed attempt, because each worker asks the queue for its next job. In Workshop 2 it chooses the worker, and may turn jobs away.',
    csharp: 'after-failure/Program.cs',
    types: ['RetryStrategy'],
    file: 'worlds/work-queue/model/protocol/retryStrategy.ts',
    preset: 'exponential',
    exercises: ['after-failure', 'choose-worker', 'admit'],
  },
  {
    name: 'IWorkTracker',
    series: [
      'void RecordStarted(string workItemId);',
      'void RecordCompleted(string workItemId);',
      'void RecordFailed(string workItemId);',
      'int CompletedCount { get; }',
      'int FailedCount { get; }',
      'IReadOnlySet<string> CompletedItems { get; }',
      'IReadOnlySet<string> FailedItems { get; }',
    ],
    is: 'Records what happened to each job: submitted, started, done, failed, lost or a dead letter.',
    here: 'Ours only listens, like monitoring, and the guarantee “No job is lost” is read from it. In the exercises, yours also decides which results count.',
    csharp: 'on-result/Program.cs',
    types: ['WorkTracker'],
    file: 'worlds/work-queue/model/protocol/workTracker.ts',
    preset: 'ack-first',
    exercises: ['on-result', 'accept'],
  },
  {
    name: 'IDeadLetterQueue',
    series: [],
    is: 'Keeps the jobs that were given up, with the reason, until a person looks at them.',
    here: 'You don’t write this one. A job goes there when your rule answers Decision.GiveUp, or when it was delivered too many times.',
    csharp: 'after-failure/IDeadLetterQueue.cs',
    types: ['DeadLetterQueue'],
    file: 'worlds/work-queue/model/protocol/deadLetterQueue.ts',
    preset: 'dead-letters',
    exercises: ['after-failure'],
  },
];
