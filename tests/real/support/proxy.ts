import { connect, createServer, type Socket } from 'node:net';
import { HOST } from './ports.ts';
import type { Scope } from './scope.ts';

type Packet = { readonly data: Buffer; readonly client: Socket; readonly isReply: boolean };

/** Starts a TCP proxy, and returns its port. `decide` returns a fault, or a delay in milliseconds. */
export function startProxy(scope: Scope, targetPort: number, decide: (packet: Packet) => 'drop' | 'close' | number) {
  function forward(from: Socket, to: Socket, client: Socket) {
    // `close` follows every error.
    from.on('error', () => {}).on('close', () => setTimeout(() => to.end()));
    from.on('data', (data: Buffer) => {
      const decision = decide({ data, client, isReply: to === client });
      if (decision === 'close') from.destroy();
      else if (decision !== 'drop') setTimeout(() => to.write(data), decision);
    });
  }
  return scope.listen(
    createServer({ noDelay: true }, (client) => {
      const target = connect({ port: targetPort, host: HOST, noDelay: true });
      forward(client, target, client);
      forward(target, client, client);
    }),
  );
}
