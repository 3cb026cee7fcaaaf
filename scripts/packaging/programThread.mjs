// Worker thread that does the I/O with a learner's program while the simulation's thread blocks (`src/cli/program.ts`).
import { spawn, spawnSync } from 'node:child_process';
import process from 'node:process';
import { createInterface } from 'node:readline';
import { workerData } from 'node:worker_threads';

/** A program should exit when its stdin closes. Otherwise it is killed after this long. */
const EXIT_TIMEOUT_MS = 1_000;

/** @type {{ command: string | [string, ...string[]], folder: string, stderr?: number, port: import('node:worker_threads').MessagePort, messageCounter: Int32Array }} */
const { command, folder, stderr, port, messageCounter } = workerData;

/** @param {{ line: string } | { ended: string }} message */
function notify(message) {
  port.postMessage(message);
  Atomics.add(messageCounter, 0, 1);
  Atomics.notify(messageCounter, 0);
}

const shell = typeof command === 'string';
const [name, ...args] = shell ? [command] : command;
const child = /** @type {import('node:child_process').ChildProcessWithoutNullStreams} */ (
  spawn(name, args, { shell, cwd: folder, stdio: ['pipe', 'pipe', stderr ?? 'inherit'] })
);
child.on('error', ({ message }) => notify({ ended: message }));
child.on('close', (status, signal) => notify({ ended: signal ?? `status ${status}` }));
// A write error means that the program has exited, which the 'close' event reports.
child.stdin.on('error', () => {});
createInterface({ input: child.stdout, crlfDelay: Number.POSITIVE_INFINITY }).on('line', (line) => notify({ line }));

port.on('message', (question) => child.stdin.write(`${question}\n`));
port.on('close', () => {
  child.stdin.end();
  const timer = setTimeout(() => {
    // On Windows, killing a shell leaves its child processes running.
    if (process.platform === 'win32') spawnSync('taskkill', ['/pid', String(child.pid), '/t', '/f']);
    else child.kill();
  }, EXIT_TIMEOUT_MS);
  child.on('close', () => clearTimeout(timer));
});
