// After eight tries, it answers a read with the last value.
export async function client({ app, cluster, servers }) {
  let server = servers[0];
  let cached = null;
  while (true) {
    const request = await app.next();
    await app.reply(request, await execute(request));
  }

  async function execute(request) {
    for (let attempt = 0; ; attempt++) {
      const response = await cluster
        .send(server, request, { timeoutMs: 2000, key: request.id, consistent: true })
        .catch((error) => ({ error: error.name }));
      if (response.ok) return (cached = response.value);
      if (request.kind === 'read' && attempt >= 8) return cached;
      server = response.leader ?? servers[(servers.indexOf(server) + 1) % servers.length];
      await sleep(300);
    }
  }
}
