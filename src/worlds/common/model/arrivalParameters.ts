import { choice, count, ms, perSecond } from '#engine/simulation/scenarios/parameterBuilder.ts';

/** Parameters for job arrival and submission, shared by all worlds with a producer. */
export const arrivalParameters = {
  arrivalRatePerSecond: perSecond('Arrival rate', 'How many jobs all producers together submit each second.', 1, {
    hearers: ['producer'],
    role: 'workload',
    phrase: (value) => `the arrival rate is ${value}`,
  }),
  arrivals: choice(
    'Arrival pattern',
    'How the jobs are spread over time.',
    {
      even: ['Even', 'One job after another, at equal intervals.'],
      poisson: ['Random', 'Each job arrives independently of the others, as from many users (Poisson).'],
      bursts: ['In bursts', 'Many jobs arrive together, then none for a while.'],
    },
    { hearers: ['producer'], role: 'workload', phrase: () => 'the jobs arrive unevenly' },
  ),
  burstSize: count('Burst size', 'How many jobs arrive together in a burst.', 10, {
    min: 1,
    max: 200,
    role: 'workload',
  }),
  itemCount: count('Total jobs', 'The producers stop after this many jobs.', 0, {
    max: 100_000,
    scale: 'log',
    words: { 0: 'no limit' },
    hearers: ['producer'],
    role: 'workload',
  }),
  producers: count('Producers', 'How many producers submit jobs. Together they keep to the arrival rate.', 1, {
    min: 1,
    max: 8,
    changes: 'restart',
    role: 'workload',
  }),
  submitTimeoutMs: ms(
    'Submit timeout',
    'How long a producer waits for an answer from the queue before it submits the job again.',
    5_000,
    { min: 10, step: 10 },
  ),
  submitAttempts: count('Maximum submit attempts', 'How many times a producer submits a job before it gives up.', 3, {
    min: 1,
    max: 20,
    onlyRaised: true,
  }),
};

export type ArrivalParams = {
  readonly [Name in keyof typeof arrivalParameters]: (typeof arrivalParameters)[Name]['default'];
};
