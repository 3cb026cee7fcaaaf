import type { App, Clients, Cluster, Options, Request, Response } from './lockstep-client.js';

export async function client(clients: Clients) {
  const app: App = clients.app;
  const cluster: Cluster = clients.cluster;
  const { servers } = clients;
  let server = servers[0];
  while (true) {
    const request = await app.next();
    await app.reply(request, await execute(request));
  }

  async function execute(request: Request) {
    const options: Options = { timeoutMs: 1500, consistent: request.kind === 'read' };
    if (request.kind === 'submit') options.key = request.id;
    for (let attempt = 0; ; attempt++) {
      const response: Response | undefined = await cluster.send(server, request, options).catch(() => undefined);
      if (response?.ok) return response.value;
      server = response?.leader ?? servers[(servers.indexOf(server) + 1) % servers.length];
      await sleep(Math.min(100 * 2 ** attempt, 2000));
    }
  }
}
