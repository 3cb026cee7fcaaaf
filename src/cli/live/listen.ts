import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Checked } from '../../simulation/scenarios/types.ts';
import { accept, refuse } from '../../simulation/scenarios/validation.ts';

/**
 * Starts listening and resolves with the port. The error handler stays, so later server errors don't crash the process.
 */
export function listen(server: Server, port: number, host: string): Promise<Checked<number>> {
  return new Promise((resolve) => {
    server.on('error', ({ code, message }: NodeJS.ErrnoException) => {
      const isTaken = code === 'EADDRINUSE';
      resolve(refuse('--port', isTaken ? `Port ${port} is taken: choose another one with --port` : message));
    });
    server.listen(port, host, () => resolve(accept((server.address() as AddressInfo).port)));
  });
}
