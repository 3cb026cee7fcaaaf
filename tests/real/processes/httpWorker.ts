// Does one job at a time, and doesn't notice that a client has given up.
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { HOST } from '../support/ports.ts';

export type HttpWorkerOptions = { port: number; jobMs?: number; status?: number; checksWaitForJob?: boolean };

const { port, jobMs = 1_000, status = 200, checksWaitForJob }: HttpWorkerOptions = JSON.parse(process.argv[2]!);
let lastJob = Promise.resolve();
let currentJob = lastJob;

function runJob() {
  currentJob = sleep(jobMs);
  return currentJob;
}

createServer(async (request, response) => {
  if (request.url === '/job') {
    lastJob = lastJob.then(runJob);
    await lastJob;
    response.statusCode = status;
  } else if (checksWaitForJob) await currentJob;
  response.end();
}).listen(port, HOST);
