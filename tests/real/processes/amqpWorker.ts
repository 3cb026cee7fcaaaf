// Does one job at a time, and reports each step to the test.
import { setTimeout as sleep } from 'node:timers/promises';
import { connect, type Message } from 'amqplib';

export type Progress = { step: 'started' | 'done'; job: number };

export type AmqpWorkerOptions = {
  url: string;
  queue: string;
  ack?: 'auto' | 'before' | 'after';
  prefetch?: number;
  heartbeatSeconds?: number;
  jobMs?: number;
  poisonJob?: number;
  fault?: Progress & { signal: 'SIGKILL' | 'SIGSTOP' };
};

const options: AmqpWorkerOptions = JSON.parse(process.argv[2]!);
const { url, queue, ack = 'after', prefetch = 1, heartbeatSeconds = 60, jobMs = 200, poisonJob, fault } = options;
const connection = await connect(`${url}?heartbeat=${heartbeatSeconds}`);
// A worker that wakes up without a connection still finishes its job, and exits when its acknowledgement throws.
connection.on('error', console.error);
const channel = await connection.createChannel();
await channel.prefetch(prefetch);

async function report(progress: Progress) {
  await new Promise((resolve) => process.send!(progress, resolve));
  if (fault?.job !== progress.job || fault.step !== progress.step) return;
  // Let earlier acknowledgements and deliveries arrive.
  await sleep(1_000);
  process.kill(process.pid, fault.signal);
}

async function handle(message: Message) {
  const job = Number(message.content);
  if (ack === 'before') channel.ack(message);
  await report({ step: 'started', job });
  await sleep(jobMs);
  if (job === poisonJob) return channel.reject(message, true);
  await report({ step: 'done', job });
  if (ack === 'after') channel.ack(message);
}

let lastJob = Promise.resolve();
function enqueue(message: Message | null) {
  if (message !== null) lastJob = lastJob.then(() => handle(message));
}
await channel.consume(queue, enqueue, { noAck: ack === 'auto' });
