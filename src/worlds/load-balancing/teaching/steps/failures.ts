import type { RunStep, Step } from '#engine/curriculum/step.ts';
import type { DistributionPresetId } from '../../library/index.ts';
import { avoidABrokenWorker } from '../choices.ts';
import { tuneTheChecks } from '../goals.ts';

const brokenWorker: RunStep<DistributionPresetId> = {
  kind: 'run',
  id: 'broken-worker',
  title: 'One worker fails everything',
  preset: 'broken-worker',
  say: 'So far, it has helped to look at how busy the workers are. Now worker 2 breaks and answers every job with an error within {failAfterMs}. Watch how many jobs it gets.',
  minutes: 3,
  sections: ['broken-worker'],
  notes:
    'Ask: *does your dashboard count errors as fast responses?* If it does, an outage looks like an improvement. Google’s SRE book calls this “sinkholing”.',
};

const healthChecks: RunStep<DistributionPresetId> = {
  kind: 'run',
  id: 'health-checks',
  title: 'One worker crashes',
  preset: 'dead-worker',
  say: 'A machine that’s down doesn’t even send errors, so the load balancer on the second side keeps asking each worker whether it’s up. The grey dots are those [health checks](health-checks) and their answers. Both sides use round robin.',
  minutes: 2.5,
  sections: ['breaker'],
  notes:
    'These checks missed the worker that failed every job, and a circuit breaker finds a silent worker only if it counts timeouts, at the cost of clients’ requests. So use both. An Application Load Balancer checks every 30 seconds by default, and marks a target unhealthy after 2 failed checks.',
};

const strictChecks: RunStep<DistributionPresetId> = {
  kind: 'run',
  id: 'strict-checks',
  title: 'Stricter health checks',
  preset: 'busy-or-dead',
  say: 'To lose fewer jobs, why not take a worker out of rotation after a single failed check? A check fails if there’s no answer within {healthTimeoutMs}. Nothing crashes in this run, but the load rises.',
  minutes: 2.5,
  sections: ['breaker'],
};

const tuneChecks: Step<DistributionPresetId> = {
  kind: 'run',
  id: 'tune-checks',
  title: 'Busy, or crashed?',
  preset: 'tune-checks',
  say: 'One worker’s machine will crash and lose any jobs sent to it. Tune the [health checks](health-checks) that take silent workers out of rotation. Note that busy workers answer late too.',
  minutes: 6,
  goal: tuneTheChecks,
  notes:
    'Everyone tries it on their own phone. The grey dots are the checks and their answers. Run the lowest values on the screen: each busy worker that is taken out of rotation overloads the rest, which is a cascading failure.\n\nSuch checks missed the worker that failed every job, and a circuit breaker finds a silent worker only if it counts timeouts, at the cost of clients’ requests. So use both. An Application Load Balancer checks every 30 seconds by default, and marks a target unhealthy after 2 failed checks.',
  ifRunningLate: 'Show the solution after two attempts.',
  replaces: [healthChecks, strictChecks],
  more: [
    {
      label: 'Hangs, restart loops, 503s and Gmail',
      steps: [
        {
          kind: 'run',
          id: 'hung-worker',
          title: 'One worker hangs',
          preset: 'hung-worker',
          say: 'Two workers are just enough for the load, but worker 2 hangs and never recovers. After {unhealthyAfter} failed health checks, one side takes it out of rotation. The other side kills and restarts it.',
          minutes: 3,
        },
        {
          kind: 'run',
          id: 'liveness-kills-busy',
          title: 'A video and liveness probes',
          preset: 'liveness-kills-busy',
          say: 'A liveness probe checks each worker every {healthCheckMs} and restarts any that keeps failing to answer, with no grace period. Job 2 is a video, so its worker can’t answer the checks for 9 seconds.',
          minutes: 3,
        },
        {
          kind: 'run',
          id: 'no-ready-worker',
          title: 'The only worker is busy',
          preset: 'no-ready-worker',
          say: 'Many services run a single replica. Here, job 2 is a video, so the only worker can’t answer health checks for 9 seconds. Like HAProxy, this load balancer doesn’t queue jobs for a worker that it considers unhealthy.',
          minutes: 3,
        },
        {
          kind: 'run',
          id: 'gmail',
          title: 'Gmail, 2009',
          preset: 'gmail-2009',
          say: 'Gmail was down for 100 minutes during a routine upgrade. In this model, jobs get a little slower, but {workers} workers are still enough. A single late health check takes a worker out of rotation.',
          minutes: 3,
        },
      ],
    },
  ],
};

export const circuitBreaker: Step<DistributionPresetId> = {
  kind: 'run',
  id: 'circuit-breaker',
  title: 'Avoid the broken worker',
  preset: 'breaker',
  // The problem's chart and the question say it all, and a phone has no room for more.
  say: '',
  minutes: 5.5,
  sections: ['breaker'],
  choice: avoidABrokenWorker,
  replaces: [brokenWorker],
  notes:
    'In *Broken worker*, a retry saved the jobs, but the broken worker kept getting calls. Before the vote, read the chart: least outstanding requests gives the broken worker more jobs than round robin does.\n\nPolly’s breaker sits in the client and opens at a `FailureRatio`. Behind one address it sees the whole service, so it can’t single out a worker. What Envoy calls `circuit_breakers` are concurrency limits.',
  ifRunningLate: 'After the vote, run only the fix that works.',
  mentions: [
    {
      of: ['build-failures'],
      text: 'In *Broken worker*, a retry saved the jobs, but the broken worker kept getting calls.',
    },
  ],
  more: [
    {
      label: 'Dashboards and health checks',
      steps: [
        {
          kind: 'ask',
          id: 'suspiciously-fast',
          title: 'A very fast server',
          preset: 'broken-worker',
          atMs: 14_000,
          question: 'One server answers ten times faster than the others. Is that good news?',
          answer:
            'Not always, because it may be failing every request. If your average response time includes errors, an outage looks like an improvement. Chart the latency of successful requests, and the error rate of each server.',
          misconception: 'Fast means healthy.',
          minutes: 3,
        },
        tuneChecks,
      ],
    },
  ],
};

export const shortRush: Step<DistributionPresetId> = {
  kind: 'run',
  id: 'short-rush',
  title: 'Autoscaling in a traffic spike',
  preset: 'short-rush',
  say: 'An **autoscaler** adds workers when the load rises. One side starts with 2 workers and may grow to {maxWorkers}, while the other always has {workers}. Then traffic jumps to four times its usual level for {script.set..set}.',
  minutes: 3,
  sections: ['breaker'],
  notes:
    'Ask: *how long does a new instance take at your work, from the alarm to its first request?* Add up the metric’s delay, the start and the warm-up. Autoscaling misses any spike that is shorter than that.',
  more: [
    {
      label: 'Spare workers, and open connections',
      steps: [
        {
          kind: 'ask',
          id: 'spare-workers',
          title: 'Autoscaling and spare workers',
          preset: 'short-rush',
          atMs: 15_000,
          question: 'You have autoscaling. Do you still need a concurrency limit and spare workers?',
          answer:
            'Yes. New workers take a while to start, and until then only the limit and the spare workers protect you. Autoscaling still saves money: with one short spike an hour, as in this run, you pay for roughly half as much worker time.',
          misconception: 'Autoscaling takes care of peaks.',
          minutes: 3,
          sections: ['breaker'],
        },
        {
          kind: 'run',
          id: 'sticky-connections',
          title: 'Connections that stay open',
          preset: 'sticky-connections',
          say: 'So far, the load balancer has picked a worker for each job. A Kubernetes Service picks one for each connection. Here, all jobs travel over {connections} connections (the blue dots). One side keeps them open, and the other reconnects regularly.',
          minutes: 3,
        },
      ],
    },
  ],
};
