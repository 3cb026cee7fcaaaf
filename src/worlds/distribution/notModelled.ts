import type { World } from '../../simulation/scenarios/types.ts';

/** What the distribution world leaves out, and what real services do instead. */
export const notModelled: World['notModelled'] = [
  {
    what: 'There is one dispatcher, and it counts correctly.',
    real: 'Usually there are many load balancers, and each one knows only its own jobs.',
  },
  {
    what: 'A worker does one job at a time.',
    real: 'A server handles dozens of requests at once. A broken one then attracts even more of them.',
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
    what: 'When all workers have failed their health checks, jobs wait.',
    real: 'AWS load balancers then send requests to all of them. Envoy does so when fewer than half are healthy.',
  },
  {
    what: 'No message gets lost.',
    real: 'A job or its answer can get lost. Then you need timeouts and retries; Workshop 1 is about them.',
  },
  {
    what: 'Each setting holds for all processes of a kind.',
    real: 'In a rolling upgrade, old and new versions run side by side for a while, each with its own settings.',
  },
];
