const HEAD = 'export async function client({ app, cluster, servers }) {';

export const STARTER = `${HEAD}
  while (true) {
    const request = await app.next();
    const response = await cluster.send(servers[0], request);
    await app.reply(request, response.value);
  }
}
`;

const withRetry = (send: string): string => `${HEAD}
  let server = servers[0];
  while (true) {
    const request = await app.next();
    await app.reply(request, await execute(request));
  }

  async function execute(request) {
    while (true) {${send}
      if (response.ok) return response.value;
      const next = servers[(servers.indexOf(server) + 1) % servers.length];
      server = response.leader ?? next;
      await sleep(200);
    }
  }
}
`;

const withOptions = (options: string): string =>
  withRetry(`
      const response = await cluster
        .send(server, request, { ${options} })
        .catch(() => ({ ok: false }));`);

export const FOLLOW_HINT = withRetry('\n      const response = await cluster.send(server, request);');
export const TIME_OUT = withOptions('timeoutMs: 1500');
export const IDEMPOTENT = withOptions('timeoutMs: 1500, key: request.id');
export const CONSISTENT = withOptions('timeoutMs: 1500, key: request.id, consistent: true');
