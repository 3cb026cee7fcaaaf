import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { allocatePorts, HOST, isListening } from './ports.ts';
import { readVersion } from './programs.ts';
import type { Scope } from './scope.ts';
import { waitFor } from './wait.ts';

const getHaproxyConfig = (port: number, workerPorts: number[], directives: string[]) => `
global
  nbthread 1
  maxconn 500
defaults
  mode http
  balance roundrobin
  timeout connect 5s
  timeout client 60s
  timeout server 60s
frontend jobs
  bind ${HOST}:${port}
  default_backend workers
backend workers
  ${directives.join('\n  ')}
  ${workerPorts.map((workerPort, index) => `server worker-${index + 1} ${HOST}:${workerPort}`).join('\n  ')}
`;

const getNginxConfig = (port: number, workerPorts: number[], directives: string[]) => `
daemon off;
master_process off;
pid pid;
events {}
http {
  access_log off;
  ${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${name};`).join(' ')}
  upstream workers {
    ${directives.join(' ')}
    ${workerPorts.map((workerPort) => `server ${HOST}:${workerPort};`).join(' ')}
  }
  server {
    listen ${HOST}:${port};
    location / { proxy_pass http://workers; }
  }
}
`;

const BALANCERS = {
  haproxy: { getConfig: getHaproxyConfig, args: ['-f', 'balancer.conf'] },
  nginx: { getConfig: getNginxConfig, args: ['-p', '.', '-e', 'stderr', '-c', 'balancer.conf'] },
};

export type Balancer = keyof typeof BALANCERS;

/** The directives go into HAProxy's `backend`, or nginx's `upstream`. */
export async function startBalancer(scope: Scope, program: Balancer, workerPorts: number[], directives: string[]) {
  scope.versions[program] = await readVersion(program, '-v');
  const { getConfig, args } = BALANCERS[program];
  const port = await allocatePorts();
  writeFileSync(join(scope.folder, 'balancer.conf'), getConfig(port, workerPorts, directives));
  const child = scope.start(program, args);
  await waitFor(program, () => isListening(port));
  return { port, child };
}
