import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import type { Server, Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { allocatePorts, HOST } from './ports.ts';
import { type Program, requireProgram } from './programs.ts';

const MAX_LOG_LENGTH = 1_000;

/** Runs a shell command when its input closes. That also happens if this process is interrupted or killed. */
const startWatchdog = (command: string, argument: string) =>
  spawn('/bin/sh', ['-c', `read -r _; ${command}`, 'watchdog', argument], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  });

export const hasExited = (child: ChildProcess) => child.exitCode !== null || child.signalCode !== null;

/** Sends SIGKILL to the process and its children. */
export async function kill(child: ChildProcess): Promise<void> {
  if (child.pid === undefined || hasExited(child)) return;
  process.kill(-child.pid, 'SIGKILL');
  await once(child, 'exit');
}

/** Owns the processes, servers and temporary folder of one test. */
export class Scope {
  readonly folder = mkdtempSync(join(tmpdir(), 'lockstep-real-'));
  /** By program, for the stored results. */
  readonly versions: { [program: string]: string } = {};
  readonly #cleanups: (() => unknown)[] = [];
  readonly #logs = new Map<ChildProcess, string>();

  /** The parent outlives this scope, and owns what several tests share. */
  constructor(readonly parent?: Scope) {
    // The delay lets the other watchdogs stop the programs that write there.
    const watchdog = startWatchdog('sleep 1; rm -rf "$1"', this.folder);
    this.defer(() => {
      rmSync(this.folder, { recursive: true, maxRetries: 5 });
      return kill(watchdog);
    });
  }

  /** Cleanups run in reverse order. */
  defer(cleanup: () => unknown): void {
    this.#cleanups.push(cleanup);
  }

  /** The program inherits only the PATH, so no variable or dotfile can point it at the user's own servers. */
  start(program: Program | 'node', args: readonly string[], options: SpawnOptions = {}): ChildProcess {
    const child = spawn(program === 'node' ? process.execPath : requireProgram(program), args, {
      cwd: this.folder,
      stdio: ['ignore', 'pipe', 'pipe'],
      ...options,
      env: { PATH: process.env.PATH, HOME: this.folder, TMPDIR: this.folder, ...options.env },
      detached: true,
    });
    const watchdog = startWatchdog('kill -s KILL -- "-$1"', String(child.pid));
    child.on('exit', () => watchdog.stdin.end());
    for (const stream of [child.stdout, child.stderr]) {
      stream?.on('data', (chunk) =>
        this.#logs.set(child, `${this.#logs.get(child) ?? ''}${chunk}`.slice(-MAX_LOG_LENGTH)),
      );
      this.defer(() => stream?.destroy());
    }
    this.defer(() => kill(child));
    return child;
  }

  /** Returns the server's port. */
  async listen(server: Server): Promise<number> {
    const sockets = new Set<Socket>();
    server.on('connection', (socket) => sockets.add(socket.on('close', () => sockets.delete(socket))));
    const port = await allocatePorts();
    await once(server.listen(port, HOST), 'listening');
    this.defer(() => {
      for (const socket of sockets) socket.destroy();
      return once(server.close(), 'close');
    });
    return port;
  }

  printLogs(): void {
    this.parent?.printLogs();
    for (const [child, log] of this.#logs) console.error(`The last output of ${basename(child.spawnfile)}:\n${log}`);
  }

  async close(): Promise<void> {
    try {
      await this.#cleanups.pop()?.();
    } finally {
      if (this.#cleanups.length > 0) await this.close();
    }
  }
}

/** Stops everything that `run` has started, however it ends. */
export async function withScope<T>(run: (scope: Scope) => Promise<T>, parent?: Scope): Promise<T> {
  const scope = new Scope(parent);
  try {
    return await run(scope);
  } catch (error) {
    scope.printLogs();
    throw error;
  } finally {
    await scope.close();
  }
}
