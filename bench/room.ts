import { type ChildProcess, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { Agent, request } from 'node:http';
import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { deriveSessionName } from '#cli/live/guards.ts';
import type { ResourceUsage } from './roomServer.ts';

export { runBenchServer } from './roomServer.ts';

/** How often a presenter sends its playback position while playing. */
const CLOCK_INTERVAL_MS = 500;
const SECONDS = 15;

const createKey = () => randomBytes(16).toString('base64url');

/** Simulates presenters and participants as plain HTTP clients of one server. */
class Clients {
  readonly delaysMs: number[] = [];
  /** Number of clients that have received an update. */
  heard = 0;
  private readonly sockets = new Set<Socket>();
  private readonly agent = new Agent({ keepAlive: true, maxSockets: Number.POSITIVE_INFINITY });

  constructor(private readonly port: number) {}

  get bytesRead(): number {
    return [...this.sockets].reduce((sum, { bytesRead }) => sum + bytesRead, 0);
  }

  listen(name: string, key: string): void {
    let isFirst = true;
    this.ask(`/live/${name}/news?heard=`, key, undefined, (text) => {
      if (isFirst && text.includes('{')) {
        isFirst = false;
        this.heard += 1;
      }
      for (const [, atMs] of text.matchAll(/"atMs":(\d+)/g)) this.delaysMs.push(Date.now() - Number(atMs));
    });
  }

  post(name: string, verb: string, key: string, message: object): Promise<void> {
    return new Promise((resolve) => this.ask(`/live/${name}/${verb}`, key, message, () => {}, resolve));
  }

  private ask(path: string, key: string, message?: object, onData = (_: string) => {}, onEnd = () => {}): void {
    const method = message ? 'POST' : 'GET';
    const options = { host: '127.0.0.1', port: this.port, agent: this.agent, method, path };
    const outgoing = request({ ...options, headers: { 'x-lockstep': key } }, (response) => {
      response.setEncoding('utf8').on('data', onData).on('end', onEnd);
    });
    outgoing.on('socket', (socket) => this.sockets.add(socket));
    outgoing.end(message && JSON.stringify(message));
  }
}

/** Runs the server in a separate process, because the bundler in this one uses more memory than the server. */
function startServer(): ChildProcess {
  const code = `import(${JSON.stringify(import.meta.url)}).then(({ runBenchServer }) => runBenchServer())`;
  return spawn(process.execPath, ['-e', code], { stdio: ['ignore', 'inherit', 'inherit', 'ipc'] });
}

async function getUsage(server: ChildProcess): Promise<ResourceUsage> {
  server.send('used');
  const [used] = await once(server, 'message');
  return used;
}

async function measure(sessionCount: number, participantsPerSession: number): Promise<void> {
  const server = startServer();
  const [port] = await once(server, 'message');
  const clients = new Clients(port);
  const presenters = Array.from({ length: sessionCount }, () => {
    const key = createKey();
    return { key, name: deriveSessionName(key) };
  });
  const sendUpdate = (message: object) => (presenter: (typeof presenters)[number]) =>
    clients.post(presenter.name, 'lead', presenter.key, { sinceMs: 1, tab: 'screen', ...message });
  const clock = () => ({ viewMicros: 1_000_000, atMs: Date.now(), speed: 0.5, speedSetting: 0.5 });
  await Promise.all(presenters.map(sendUpdate({ run: { opened: '#/play?s=naive' }, ask: 'naive' })));

  const participants = presenters.flatMap(({ name }) =>
    Array.from({ length: participantsPerSession }, () => ({ name, key: createKey() })),
  );
  for (const { name, key } of participants) clients.listen(name, key);
  while (clients.heard < participants.length) await sleep(50);
  const update = { name: '', bets: { naive: 1 }, sentences: {}, results: [] };
  await Promise.all(participants.map(({ name, key }) => clients.post(name, 'say', key, update)));
  await sleep(1000);

  clients.delaysMs.length = 0;
  const [before, bytesBefore, fromMs] = [await getUsage(server), clients.bytesRead, performance.now()];
  // Stagger the presenters' updates.
  await Promise.all(
    presenters.map(async (presenter, place) => {
      await sleep((place / sessionCount) * CLOCK_INTERVAL_MS);
      for (let tick = 0; tick < (SECONDS * 1000) / CLOCK_INTERVAL_MS; tick++)
        await Promise.all([sendUpdate({ clock: clock() })(presenter), sleep(CLOCK_INTERVAL_MS)]);
    }),
  );
  const [after, bytesAfter, passedMs] = [await getUsage(server), clients.bytesRead, performance.now() - fromMs];
  server.kill();

  const delays = clients.delaysMs.sort((a, b) => a - b);
  const percentile = (share: number) => delays[Math.floor(delays.length * share)];
  console.log(
    `${sessionCount} × ${participantsPerSession}: ${Math.round((bytesAfter - bytesBefore) / passedMs)} kB/s · ` +
      `news after ${percentile(0.5)} ms (p95 ${percentile(0.95)}) · ${(((after.cpuMs - before.cpuMs) / passedMs) * 100).toFixed(1)} % of a core · ` +
      `${Math.round(after.memoryMB)} MB · ${delays.length} clocks heard`,
  );
}

/** Measures the live server's resource use for one large session and for many small ones. */
export async function main(): Promise<void> {
  await measure(1, 300);
  await measure(200, 20);
  process.exit();
}
