import type { FixTexts } from '#engine/failures/failureTexts.ts';

const RETRY_PRICE =
  'A request can run twice. So it must be idempotent. A retry budget keeps retries from overloading the other workers, so some clients don’t get a second try.';

export const fixTexts = {
  'minimum-instance': {
    name: 'Keep one worker running',
    phrase: 'Always keep one worker running',
    steps:
      'Set `minInstanceCount` in Cloud Run, or `serviceConfig.minInstanceCount` for its functions. Azure Functions has always ready instances on the Flex Consumption and Premium plans. Lambda has provisioned concurrency, on a version or an alias.',
    price: 'You pay for that worker while it’s idle. Further workers still start cold.',
  },
  'health-grace': {
    name: 'Ignore failed checks during the start',
    phrase: 'Ignore missed pings while a worker is starting',
    term: 'health check grace period',
    steps:
      'Allow twice your slowest start: `healthCheckGracePeriodSeconds` in ECS, or `initialDelaySec` in a managed instance group.',
    price: 'A worker that never starts is replaced later.',
  },
  'scale-in-protection': {
    name: 'Protect a busy worker from scale-in',
    phrase: 'Don’t remove a spare worker while it’s busy',
    term: 'scale-in protection',
    steps:
      'Turn the protection on before each job, and off afterwards: `SetInstanceProtection` in an Auto Scaling group, or `protectFromScaleIn` in a VM Scale Set.',
    price:
      'You pay until its job ends. A worker that hangs is never scaled in. A Spot interruption, or a replacement after failed health checks, still ends the job.',
  },
  'outlast-ttl': {
    name: 'Keep serving until the DNS TTL is over',
    phrase: 'Keep a stopping worker going until its address is forgotten',
    steps:
      'Lower the TTL, and keep serving for longer than that after SIGTERM. In ECS, the TTL is Cloud Map’s `DnsRecords[].TTL`, and the wait must fit into `stopTimeout`.',
    price: 'Each stop takes longer. After a crash, callers still need a retry.',
  },
  'prestop-wait': {
    name: 'Keep serving until the load balancer knows',
    phrase: 'Keep a stopping worker going until the load balancer knows',
    term: 'preStop hook',
    steps:
      'Add a preStop hook that waits until the load balancer has removed the instance. The deploy that adds the hook still stops the old pods without it, so choose a quiet time.',
    price:
      'The wait in the preStop hook makes each stop take longer. The hook counts against the grace period, and a real routing delay varies, so measure it.',
    recipe: 'graceful-shutdown',
    shows: ['preStop:'],
  },
  'longer-grace-period': {
    name: 'Raise the grace period',
    phrase: 'Give a stopping worker more time to finish',
    term: 'longer grace period',
    price:
      'Deploys and scale-ins can take longer. The server’s own shutdown timeout must be raised too, and a crash still ends the request.',
    recipe: 'graceful-shutdown',
    shows: ['terminationGracePeriodSeconds: 60'],
  },
  'drain-one-job': {
    name: 'Give each worker one job at a time, and time to finish it',
    phrase: 'Give each worker one job at a time, and time to finish it',
    price:
      'Each job costs a round trip to the shared queue. Where the platform doesn’t allow that grace period, long jobs need checkpoints.',
  },
  'circuit-breaker': {
    name: 'Add a circuit breaker for each worker',
    phrase: 'Stop using a worker for a while if its jobs keep failing',
    term: 'circuit breaker',
    price:
      'The other workers have to do that worker’s share. Each trial request to a broken worker still fails. A fault that all workers share ejects all of them, so limit how many may be out of rotation.',
    recipe: 'circuit-breaker',
    shows: ['SetPassive', 'AddCircuitBreaker', 'CircuitBreaker.of'],
  },
  'breaker-timeout': {
    name: 'Let the circuit breaker count timeouts',
    phrase: 'Also stop using a worker whose jobs get no answer in time',
    term: 'circuit breaker timeout',
    price: 'Under overload, it also ejects workers that are only busy.',
  },
  'longer-breaker-timeout': {
    name: 'Raise the circuit breaker’s timeout',
    phrase: 'Wait longer for an answer before blaming the worker',
    price: 'A silent worker gets more requests before it is ejected.',
  },
  'tolerant-breaker': {
    name: 'Open the circuit breaker after more failures',
    phrase: 'Allow a worker more failures before skipping it',
    price: 'A worker that is really broken fails more requests before it is ejected.',
  },
  'longer-break': {
    name: 'Keep the breaker open for longer',
    phrase: 'Wait longer before trying a failing worker again',
    price: 'A worker that has recovered stays unused for longer.',
  },
  'shorter-break': {
    name: 'Test an ejected worker sooner',
    phrase: 'Try a skipped worker again sooner',
    price: 'While a worker is still broken, more trial requests fail.',
  },
  'lower-healthy-threshold': {
    name: 'Take a worker back after fewer checks',
    phrase: 'Take a worker back after fewer answered pings',
    price: 'A worker that fails now and then goes in and out of rotation more often.',
  },
  'longer-client-timeout': {
    name: 'Raise the client timeout',
    phrase: 'Let clients wait longer for an answer',
    term: 'longer timeout',
    price:
      'Clients wait longer for a server that hangs. Every proxy on the way needs the longer timeout too. If the work takes minutes, answer immediately and do it from a queue.',
  },
  'longer-timeout-and-workers': {
    name: 'Raise the client timeout, and add workers',
    phrase: 'Let clients wait longer, and add more workers',
    price: 'Clients wait longer for a server that hangs. More workers cost more, and put more load on what they call.',
  },
  'tolerant-checks': {
    name: 'Make the health checks more tolerant',
    phrase: 'Give a worker more time to answer pings',
    term: 'health check timeout',
    soThat: 'a busy worker isn’t taken for dead',
    steps: 'In Kubernetes, changing a probe replaces the pods, so add capacity first.',
    price:
      'A crashed worker is noticed later. If you can, answer the checks outside the work queue, so that they don’t wait behind a job.',
  },
  'liveness-probe': {
    name: 'Restart a worker that stays unhealthy',
    phrase: 'Restart a worker that stops answering pings',
    term: 'liveness probe',
    steps:
      'Probe only the process itself. A probe that tests the database restarts every instance when the database is down.',
    price:
      'A restart fails the worker’s jobs, so clients must retry. A strict probe also restarts workers that are only busy.',
    recipe: 'liveness-probe',
    shows: ['livenessProbe:'],
  },
  'readiness-only': {
    name: 'Take a late worker out of rotation, without a restart',
    phrase: 'Skip a worker that answers pings late, but don’t restart it',
    term: 'readiness probe',
    steps:
      'Remove the liveness probe, and keep a readiness probe. If that one waits behind the work too, busy instances can all leave the load balancer at the same time.',
    price: 'A worker that really hangs stays until somebody restarts it.',
    recipe: 'health-check',
    shows: ['readinessProbe:'],
  },
  'pack-nodes': {
    name: 'Pack the pods onto as few nodes as possible',
    phrase: 'Fill up one worker before using the next',
    term: 'bin packing',
    soThat: 'others keep room for a large job',
    steps: 'It moves no running pod, and a managed cluster may not let you configure its scheduler.',
    price: 'One crash takes down more pods, and pods that use more than they request disturb each other more.',
    recipe: 'bin-packing',
    shows: ['MostAllocated'],
  },
  'connection-max-age': {
    name: 'Give each connection a maximum age',
    phrase: 'Make clients reconnect now and then',
    term: 'maximum connection age',
    soThat: 'every worker gets its share',
    price: 'Each new connection costs a handshake, and a new worker still waits up to that long for its share.',
    recipe: 'connection-age',
    shows: ['PooledConnectionLifetime', 'maxConnectionAge('],
  },
  'balance-requests': {
    name: 'Balance each request, not each connection',
    phrase: 'Pick a worker for each job, not for each connection',
    price: 'It takes a proxy that understands the protocol, such as Envoy, or a client that knows all workers.',
  },
  'retry-budget': {
    name: 'Limit retries with a budget',
    phrase: 'Let clients retry only a small share of their jobs',
    term: 'retry budget',
    soThat: 'copies don’t crowd out new jobs',
    price: 'In an outage, most clients don’t get a second try. Every layer that retries needs a budget.',
    recipe: 'retry-budget',
    shows: ['budget.AttemptAcquire', 'retry_budget:'],
  },
  'shed-load': {
    name: 'Reject what can’t be done in time',
    phrase: 'Reject new jobs while too many are waiting',
    term: 'load shedding',
    soThat: 'the rest are done in time',
    steps: 'Reject at the edge until the queues are empty, then let the traffic back in steps.',
    price:
      'Some clients get an immediate error, and they must wait before retrying. Rejecting jobs doesn’t add capacity.',
    recipe: 'load-shedding',
    shows: ['QueueLimit', 'maxConcurrentCalls'],
  },
  'health-checks': {
    name: 'Set health checks to catch an unresponsive worker',
    phrase: 'Ping each worker, and skip one that doesn’t answer',
    term: 'health checks',
    price:
      'Jobs sent to the worker before it’s noticed still get no answer. Checks that wait behind jobs, or test a shared database, can take healthy workers out of rotation.',
    recipe: 'health-check',
    shows: ['periodSeconds: 5'],
  },
  'health-checks-and-retries': {
    name: 'Combine health checks with timeouts and retries',
    phrase: 'Skip a silent worker, and send its jobs again',
    term: 'health checks and retries',
    price: RETRY_PRICE,
  },
  'client-retries': {
    name: 'Let clients time out and retry',
    phrase: 'Let a client send its job again if it gets no answer',
    term: 'retries',
    price: RETRY_PRICE,
    recipe: 'backoff',
    shows: ['AddRetry', 'Retry.of'],
  },
  'least-outstanding': {
    name: 'Route by least outstanding requests',
    phrase: 'Pick the worker with the fewest unfinished jobs',
    term: 'least outstanding requests',
    price: 'A worker that fails fast looks idle and attracts jobs. Add a circuit breaker to skip it.',
    recipe: 'least-requests',
    shows: ['LeastRequests', 'least_outstanding_requests'],
  },
  'two-choices': {
    name: 'Pick the less busy of two random workers',
    phrase: 'Pick the less busy of two random workers',
    term: 'power of two choices',
    price: 'A slow worker still gets a job whenever the other pick is no better.',
  },
  'shared-queue': {
    name: 'Keep the jobs in one shared queue',
    phrase: 'Hold each job back until some worker is free',
    term: 'shared queue',
    soThat: 'no job waits behind a worker that is held up',
    steps: 'Let the load balancer hold the waiting requests, and give each to the next free worker.',
    price:
      'A worker sits idle while it fetches its next job. That takes a round trip, so you may need more workers. The waiting jobs are lost if the load balancer crashes.',
  },
  'higher-limit': {
    name: 'Raise the concurrency limit',
    phrase: 'Let in more jobs at a time',
    term: 'higher concurrency limit',
    price: 'In a real overload, the admitted jobs wait longer. Check that what the workers call can take the load.',
  },
  'more-workers': {
    name: 'Add workers',
    phrase: 'Add more workers',
    steps: 'Keep at least one more worker than can be unavailable at the same time.',
    price:
      'You pay for the extra workers. They also put more load on what they call, and if a shared database is the bottleneck, they don’t help.',
  },
  'higher-maximum': {
    name: 'Raise the autoscaler’s maximum',
    phrase: 'Allow more workers to be added automatically',
    price: 'More workers cost more, and put more load on what they call. Check your quota too.',
  },
  'lower-target': {
    name: 'Lower the autoscaler’s target',
    phrase: 'Add workers sooner, while the lines are still short',
    price: 'More workers run for the same load, and the autoscaler reacts to smaller peaks.',
  },
  'longer-scale-in-delay': {
    name: 'Scale in later',
    phrase: 'Wait longer before removing idle workers',
    price: 'You pay for idle workers after each peak.',
  },
  'warm-capacity': {
    name: 'Keep enough workers running for the peak',
    phrase: 'Keep enough workers running for the busiest time',
    price: 'You pay for idle workers. If you know when the peak comes, raise the minimum only then.',
  },
} as const satisfies FixTexts;
