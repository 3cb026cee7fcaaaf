// The load-balancing playgrounds beside HAProxy and nginx: four workers, and 60 jobs of one second.
import type { ChildProcess } from 'node:child_process';
import { request } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import type { HttpWorkerOptions } from '../processes/httpWorker.ts';
import { type Balancer, startBalancer } from '../support/balancers.ts';
import type { Difference, Experiment } from '../support/experiment.ts';
import { fork } from '../support/fork.ts';
import { allocatePorts, HOST, isListening } from '../support/ports.ts';
import { range } from '../support/range.ts';
import type { Scope } from '../support/scope.ts';
import { at, type Command, simulate } from '../support/simulate.ts';
import { waitFor } from '../support/wait.ts';

const JOBS = 60;
/** One job for each worker: a few milliseconds can decide where a job goes. */
const TOLERANCE = 4;
const FAULT_MS = 2_100;
const STALL_MS = 4_000;
/** Loopback has almost no delay. */
const DEFAULTS = {
  itemCount: JOBS,
  arrivalRatePerSecond: 2.5,
  clientTimeoutMs: 6_000,
  maxAttempts: 1,
  linkMs: 1,
  submitLinkMs: 1,
};

type Fault = {
  readonly name: string;
  readonly script?: Command[];
  readonly load?: Partial<typeof DEFAULTS>;
  /** What is wrong with worker 2 from the start. */
  readonly defect?: Partial<HttpWorkerOptions>;
  readonly inject?: (processes: { worker: ChildProcess; balancer: ChildProcess }) => unknown;
};

/** One choice, as the simulation's parameters and as the real configuration. */
type Setting = {
  readonly name: string;
  readonly parameters?: object;
  readonly directives?: string[];
  readonly workers?: Partial<HttpWorkerOptions>;
};

const SIGKILL: Fault = {
  name: 'SIGKILL',
  script: [at(FAULT_MS, 'crash', { target: 'worker-2', processOnly: true })],
  inject: ({ worker }) => worker.kill('SIGKILL'),
};
/** Kill is a power cut, and on one machine the nearest silent fault is a freeze. */
const SIGSTOP: Fault = {
  name: 'SIGSTOP',
  script: [at(FAULT_MS, 'crash', { target: 'worker-2' })],
  inject: ({ worker }) => worker.kill('SIGSTOP'),
};
const SLOW: Fault = {
  name: 'slow',
  script: [at(0, 'slow', { target: 'worker-2', factor: 4 })],
  defect: { jobMs: 4_000 },
};
const BROKEN: Fault = {
  name: 'broken',
  script: [at(0, 'set', { parameter: 'brokenWorkers', value: [2] })],
  load: { arrivalRatePerSecond: 4, clientTimeoutMs: 15_000 },
  defect: { jobMs: 200, status: 500 },
};
const OVERLOAD: Fault = { name: 'overload', load: { arrivalRatePerSecond: 6, clientTimeoutMs: 3_000 } };
const STALL: Fault = {
  name: 'stall',
  script: [at(FAULT_MS, 'pause', { target: 'dispatcher', forMs: STALL_MS })],
  load: { arrivalRatePerSecond: 3, clientTimeoutMs: 3_000 },
  async inject({ balancer }) {
    balancer.kill('SIGSTOP');
    await sleep(STALL_MS);
    balancer.kill('SIGCONT');
  },
};

const ROUND_ROBIN: Setting = { name: 'round robin' };
const LEAST: Setting = {
  name: 'least',
  parameters: { dispatchPolicy: 'leastBusy' },
  directives: ['balance leastconn'],
};
const LRU_TIES: Setting = { name: 'ties as in HAProxy', parameters: { tieBreak: 'leastRecentlyUsed' } };
const SHARED: Setting = {
  name: 'shared queue',
  parameters: { dispatchPolicy: 'sharedQueue' },
  directives: ['default-server maxconn 1'],
};
const TCP_CHECKS = {
  name: 'TCP health checks',
  parameters: { healthCheckMs: 1_000 },
  directives: ['timeout check 1500', 'default-server check inter 1s fall 2 rise 2'],
} satisfies Setting;
const CHECKS: Setting = {
  ...TCP_CHECKS,
  name: 'health checks',
  directives: [...TCP_CHECKS.directives, 'option httpchk GET /health'],
};
const BLOCKED_CHECKS: Setting = { ...CHECKS, name: 'checks wait for the job', workers: { checksWaitForJob: true } };
const BREAKER: Setting = {
  name: 'breaker',
  parameters: { breakerFailures: 2 },
  directives: ['default-server check inter 1h downinter 8s rise 1 observe layer7 error-limit 2 on-error mark-down'],
};
const TIMEOUT: Setting = {
  name: 'server timeout 3 s',
  parameters: { breakerTimeoutMs: 3_000 },
  directives: ['timeout server 3s'],
};
const NO_RETRIES: Setting = { name: 'retries 0', directives: ['retries 0'] };
const REDISPATCH: Setting = { name: 'option redispatch', directives: ['option redispatch'] };
const LIMIT: Setting = {
  name: 'limit 8',
  parameters: { openJobsLimit: 8 },
  // The count includes the new request.
  directives: ['http-request deny deny_status 429 if { be_conn gt 8 }'],
};
const THREE_ATTEMPTS: Setting = { name: '3 attempts', parameters: { maxAttempts: 3 } };

const post = (port: number, timeoutMs: number) =>
  new Promise<boolean>((resolve) => {
    request({ host: HOST, port, path: '/job', method: 'POST', agent: false, signal: AbortSignal.timeout(timeoutMs) })
      .on('response', (response) => resolve(response.resume().statusCode === 200))
      .on('error', () => resolve(false))
      .end();
  });

async function countUnserved(port: number, { arrivalRatePerSecond, maxAttempts, clientTimeoutMs }: typeof DEFAULTS) {
  async function submit(job: number) {
    await sleep((1_000 * job) / arrivalRatePerSecond);
    for (const _ of range(maxAttempts)) if (await post(port, clientTimeoutMs)) return true;
    return false;
  }
  const areServed = await Promise.all(range(JOBS).map(submit));
  return areServed.filter((isServed) => !isServed).length;
}

async function startWorker(scope: Scope, options: Partial<HttpWorkerOptions>) {
  const port = await allocatePorts();
  const child = await fork(scope, 'httpWorker', { port, ...options });
  await waitFor('a worker', () => isListening(port));
  return { port, child };
}

function experiment(program: Balancer, fault: Fault, settings: Setting[], difference?: Difference): Experiment {
  const parameters = Object.assign({}, DEFAULTS, fault.load, ...settings.map((setting) => setting.parameters));
  const workerOptions = Object.assign({}, ...settings.map((setting) => setting.workers));
  const directives = settings.flatMap((setting) => setting.directives ?? []);
  return {
    name: [fault.name, ...settings.map(({ name }) => name), program].join(', '),
    tolerance: TOLERANCE,
    difference,
    async observe(scope) {
      const workers = [];
      for (const number of range(4))
        workers.push(await startWorker(scope, { ...workerOptions, ...(number === 2 && fault.defect) }));
      const { port, child } = await startBalancer(
        scope,
        program,
        workers.map((worker) => worker.port),
        directives,
      );
      const processes = { worker: workers[1]!.child, balancer: child };
      const injection = sleep(FAULT_MS).then(() => fault.inject?.(processes));
      const [unserved] = await Promise.all([countUnserved(port, parameters), injection]);
      return { unserved };
    },
    async simulate() {
      const run = await simulate({ preset: 'sandbox-uneven', parameters, script: fault.script, untilMs: 60_000 });
      return { unserved: JOBS - run.inTime };
    },
  };
}

const differs = (reason: Difference['reason'], unserved: number): Difference => ({ reason, simulated: { unserved } });

export const balancer: Experiment[] = [
  experiment('haproxy', SIGKILL, [ROUND_ROBIN]),
  experiment('haproxy', SIGKILL, [CHECKS]),
  experiment('nginx', SIGKILL, [ROUND_ROBIN], differs('nextWorker', 14)),
  experiment('haproxy', SIGKILL, [REDISPATCH], differs('nextWorker', 14)),
  experiment('haproxy', SIGKILL, [LEAST], differs('connectRetries', 14)),
  experiment('haproxy', SIGKILL, [LEAST, NO_RETRIES], differs('tieBreak', 14)),
  experiment('haproxy', SIGKILL, [LEAST, NO_RETRIES, LRU_TIES]),
  experiment('haproxy', SIGKILL, [SHARED], differs('connectRetries', 14)),
  experiment('haproxy', SIGKILL, [SHARED, NO_RETRIES]),
  experiment('haproxy', SIGKILL, [BREAKER]),
  experiment('haproxy', SIGSTOP, [ROUND_ROBIN]),
  experiment('nginx', SIGSTOP, [ROUND_ROBIN]),
  experiment('haproxy', SIGSTOP, [CHECKS]),
  experiment('haproxy', SIGSTOP, [TCP_CHECKS], differs('tcpChecks', 2)),
  experiment('haproxy', SIGSTOP, [LEAST]),
  experiment('haproxy', SIGSTOP, [BREAKER, TIMEOUT]),
  experiment('haproxy', SLOW, [ROUND_ROBIN]),
  experiment('haproxy', SLOW, [LEAST]),
  experiment('haproxy', SLOW, [SHARED]),
  experiment('haproxy', SLOW, [BLOCKED_CHECKS], differs('slowWorkerChecks', 3)),
  experiment('haproxy', SLOW, [CHECKS], differs('slowWorkerChecks', 3)),
  experiment('haproxy', BROKEN, [ROUND_ROBIN]),
  experiment('nginx', BROKEN, [{ ...LEAST, directives: ['least_conn;'] }], differs('tieBreak', 24)),
  experiment('haproxy', BROKEN, [LEAST, LRU_TIES]),
  experiment('haproxy', BROKEN, [LEAST, LRU_TIES, CHECKS]),
  experiment('haproxy', BROKEN, [LEAST, BREAKER]),
  experiment('haproxy', OVERLOAD, [LEAST]),
  experiment('haproxy', OVERLOAD, [LEAST, LIMIT]),
  experiment('haproxy', STALL, [LEAST]),
  experiment('haproxy', STALL, [LEAST, THREE_ATTEMPTS]),
  experiment('haproxy', STALL, [LEAST, THREE_ATTEMPTS, LIMIT]),
];
