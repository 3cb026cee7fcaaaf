import type { Limitation } from '#engine/simulation/scenarios/types.ts';

/** What the distribution world leaves out, and what real services do instead. */
export const notModelled: readonly Limitation[] = [
  {
    what: 'There is one load balancer, and it counts correctly.',
    real: 'Usually there are many load balancers, and each one knows only its own jobs.',
  },
  {
    what: 'Without a concurrency limit, jobs lost by a silent worker still count as unfinished, so least outstanding requests avoids that worker from then on.',
    real: 'A proxy ends those requests at its own timeout. The worker then looks idle and gets more requests.',
  },
  {
    what: 'The shared queue is in the load balancer, which sends a job to any worker that has none, even a crashed one.',
    real: 'HAProxy’s queue does that too. A message broker delivers only to consumers that are connected.',
  },
  {
    what: 'A circuit breaker tests a worker with a client’s job, so each failed test costs a job. The breaker’s timeout only records a failure, so the client keeps waiting.',
    real: 'Polly also tests with a real call, but HAProxy uses a health check. At its timeout, HAProxy answers with 504.',
  },
  {
    what: 'A worker does one job at a time, unless it is a node.',
    real: 'A server handles dozens of requests at a time. A broken one then attracts even more of them.',
  },
  {
    what: 'The scheduler knows only the CPUs that pods request.',
    real: 'Kubernetes also considers memory, priorities, preemption and affinity. What a pod really uses, up to its limit, can differ from its request.',
    seeAlso: [{ preset: 'pending-pod', label: 'One large pod' }],
  },
  {
    what: 'There is one probe. Unless you set a grace period, a restart begins immediately.',
    real: 'A pod can have a readiness probe and a liveness probe. After a failed liveness probe, Kubernetes sends SIGTERM and waits for up to the pod’s grace period, 30 s by default. It also delays repeated restarts (CrashLoopBackOff).',
    seeAlso: [{ preset: 'liveness-kills-busy', label: 'A video and a liveness probe' }],
  },
  {
    what: 'Every worker can do every job.',
    real: 'Caches, files and customers tie jobs to certain machines.',
  },
  {
    what: 'Jobs that are taken from another worker travel as fast as new ones.',
    real: 'Work stealing is common between the threads of one machine, and rare between machines.',
  },
  {
    what: 'When all workers have failed their health checks, jobs wait or fail.',
    real: 'AWS load balancers then send requests to all of them, and so does YARP by default. Envoy does so when fewer than half are healthy.',
  },
  {
    what: 'A message gets lost only in a crash or on a link that you cut.',
    real: 'A job or its answer can get lost. Then you need timeouts and retries; Workshop 1 is about them.',
  },
  {
    what: 'Each setting applies to all processes of a kind, so a new version behaves like the old one.',
    real: 'During a deploy, the two versions can differ in their settings, their bugs and the messages that they understand.',
  },
  {
    what: 'A deploy stops one worker at a time, and then starts it again under the same address.',
    real: 'Kubernetes starts extra pods first (maxSurge) and replaces several at a time (maxUnavailable), each 25% by default. Blue-green and canary deploys keep the old version running until the new one has proved itself.',
  },
  {
    what: 'A deploy moves to the next worker after a fixed time. It doesn’t check that the new version works.',
    real: 'A new pod gets requests only after its readiness probe has passed, and the deploy waits for that. A new server can also be slow until its caches are warm.',
  },
  {
    what: 'The load balancer learns of a stop after a fixed delay, and a connection never outlasts its worker’s readiness.',
    real: 'Each load balancer learns of it at a different moment. A client that keeps its connection open can reach the old server even later.',
  },
  {
    what: 'An idle connection never breaks.',
    real: 'A firewall or load balancer drops idle connections silently, and the next request on one fails.',
  },
  {
    what: 'The autoscaler removes the worker with the highest number. If that one is protected from scale-in, it waits.',
    real: 'Auto Scaling groups and VM Scale Sets balance their zones first, and remove an unprotected instance instead.',
    seeAlso: [{ preset: 'busy-scale-in', label: 'Long jobs, low load' }],
  },
  {
    what: 'Every cold start takes equally long, and the platform never gives up on a waiting request.',
    real: 'The time depends on the app and its dependencies. Cloud Run refuses a request that has waited too long for an instance.',
    seeAlso: [{ preset: 'cold-start', label: 'A request after a lull' }],
  },
  {
    what: 'There is no DNS server. One caller keeps a stopped task’s address for a whole TTL.',
    real: 'Each caller and resolver has its own cache, and they expire at different moments.',
    seeAlso: [{ preset: 'cached-address', label: 'ECS tasks found by DNS' }],
  },
];
