import type { RunStep, Step } from '../../../../curriculum/step.ts';
import { avoidABrokenWorker } from '../choices.ts';
import { tuneTheChecks } from '../goals.ts';

const brokenWorker: RunStep = {
  kind: 'run',
  id: 'broken-worker',
  title: 'One worker fails everything',
  preset: 'broken-worker',
  say: 'So far, it has paid to look at how busy the workers are. Now worker 2 breaks: it answers every job with an error, within {failAfterMs}. Watch how many jobs it gets.',
  minutes: 3,
  sections: ['broken-worker'],
  notes: 'Ask: *does your dashboard count errors as fast responses?* Google’s SRE book calls this “sinkholing”.',
};

const healthChecks: RunStep = {
  kind: 'run',
  id: 'health-checks',
  title: 'One worker crashes',
  preset: 'dead-worker',
  say: 'A machine that is down doesn’t even send errors. So the load balancer on the second side asks: the grey dots are [health checks](health-checks) and their answers. Both sides use round robin.',
  minutes: 2.5,
  sections: ['breaker'],
  notes:
    'These checks missed the worker that failed every job, and a breaker finds a silent one only if it counts timeouts, at the cost of clients’ requests. So use both. An Application Load Balancer checks every 30 seconds by default, and 2 failures count.',
};

const strictChecks: RunStep = {
  kind: 'run',
  id: 'strict-checks',
  title: 'Stricter health checks',
  preset: 'busy-or-dead',
  say: 'To lose fewer jobs, why not take a worker out after a single failed check? An answer counts as failed after {healthTimeoutMs}. Nothing crashes in this run, but the load rises.',
  minutes: 2.5,
  sections: ['breaker'],
};

export const failureSteps: readonly Step[] = [
  {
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
      'Before the vote, read the chart: least outstanding requests gives the broken worker more jobs than round robin does. Google’s SRE book calls this “sinkholing”. Ask: *does your dashboard count errors as fast responses?*\n\nPolly’s breaker sits in the client and opens at a `FailureRatio`. Behind one address it sees the whole service, so it can’t single out a worker. What Envoy calls `circuit_breakers` are concurrency limits.',
    more: [
      {
        label: 'Would your dashboard show it?',
        steps: [
          {
            kind: 'ask',
            id: 'suspiciously-fast',
            title: 'A very fast server',
            preset: 'broken-worker',
            atMs: 14_000,
            question: 'One server answers ten times faster than the others. Is that good news?',
            answer:
              'It may be failing everything. If your average response time includes errors, an outage looks like an improvement. Chart the latency of successful requests, and the error rate of each server.',
            misconception: 'Fast means healthy.',
            minutes: 3,
          },
        ],
      },
    ],
  },
  {
    kind: 'run',
    id: 'tune-checks',
    title: 'Busy, or crashed?',
    preset: 'tune-checks',
    say: 'One worker’s machine will crash, and lose the jobs sent to it. [Health checks](health-checks) ask each worker, and take out one that keeps failing to answer. But a busy worker answers late.',
    minutes: 6,
    goal: tuneTheChecks,
    notes:
      'Everyone tries it on their own phone. The grey dots are the checks and their answers. Run the lowest values on the screen: each busy worker that is taken out overloads the rest, which is a cascading failure.\n\nSuch checks missed the worker that failed every job, and a breaker finds a silent one only if it counts timeouts, at the cost of clients’ requests. So use both. An Application Load Balancer checks every 30 seconds by default, and 2 failures count.',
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
            say: 'Two workers are just enough for the load, and worker 2 hangs for good. After {unhealthyAfter} failed checks, one side takes it out. The other side kills it and starts it again.',
            minutes: 3,
          },
          {
            kind: 'run',
            id: 'liveness-kills-busy',
            title: 'A video and liveness probes',
            preset: 'liveness-kills-busy',
            say: 'Here a liveness probe restarts a worker that fails its checks, without a grace period. There is a check every {healthCheckMs}. Job 2 is a video, which keeps its worker from answering for 9 seconds.',
            minutes: 3,
          },
          {
            kind: 'run',
            id: 'no-ready-worker',
            title: 'The only worker is busy',
            preset: 'no-ready-worker',
            say: 'Many services run a single replica. This load balancer behaves like HAProxy: it keeps no jobs for a worker that is out. Job 2 is a video, which blocks the checks for 9 seconds.',
            minutes: 3,
          },
          {
            kind: 'run',
            id: 'gmail',
            title: 'Gmail, 2009',
            preset: 'gmail-2009',
            say: 'Gmail was down for 100 minutes during a routine upgrade. In this model of it, jobs become a little slower, but {workers} workers are still enough for them. One late health check takes a worker out.',
            minutes: 3,
          },
        ],
      },
    ],
  },
];

export const shortRush: Step = {
  kind: 'run',
  id: 'short-rush',
  title: 'Autoscaling in a rush',
  preset: 'short-rush',
  say: 'Why not add workers? An **autoscaler** does that when the load rises. One side starts with 2 workers, and may grow to {maxWorkers}. The other always has {workers}. Four times as many jobs arrive for {script.set..set}.',
  minutes: 3,
  sections: ['breaker'],
  notes: 'Ask: *how long does a new instance take at your work, from the alarm to its first request?*',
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
          question: 'You have autoscaling. Do you still need a limit and spare workers?',
          answer:
            'Yes. They cover every peak that is shorter than the time from the alarm to a new instance’s first request. Autoscaling still saves money: with one such rush an hour, it about halves the worker hours.',
          misconception: 'Autoscaling takes care of peaks.',
          minutes: 3,
          sections: ['breaker'],
        },
        {
          kind: 'run',
          id: 'sticky-connections',
          title: 'Connections that stay open',
          preset: 'sticky-connections',
          say: 'So far, the load balancer has picked a worker for each job. A Kubernetes Service picks one for each connection. Here {connections} connections, the blue dots at the queues, carry all jobs, and one side renews them.',
          minutes: 3,
        },
      ],
    },
  ],
};
