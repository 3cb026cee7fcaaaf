import { randomInt } from 'node:crypto';
import { connect, createServer } from 'node:net';

export const HOST = '127.0.0.1';

/** Below the ephemeral ports, so that no outgoing connection takes the port of a server that is down. */
let nextPort = randomInt(10_000, 30_000);

const isFree = (port: number) =>
  new Promise<boolean>((resolve) => {
    const server = createServer().on('error', () => resolve(false));
    server.listen(port, HOST, () => server.close(() => resolve(true)));
  });

/** Returns the first of `count` consecutive free ports. No port is returned twice. */
export async function allocatePorts(count = 1): Promise<number> {
  const ports = Array.from({ length: count }, () => nextPort++);
  const areFree = await Promise.all(ports.map(isFree));
  return areFree.every(Boolean) ? ports[0]! : allocatePorts(count);
}

export const isListening = (port: number) =>
  new Promise<boolean>((resolve) => {
    const socket = connect(port, HOST).on('error', () => resolve(false));
    socket.on('connect', () => {
      socket.destroy();
      resolve(true);
    });
  });
