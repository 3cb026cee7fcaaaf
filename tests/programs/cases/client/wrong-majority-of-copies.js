// Reads two copies, but a follower learns late what is committed.
export async function client({ app, cluster, servers }) {
  let server = servers[0];
  while (true) {
    const request = await app.next();
    await app.reply(request, await execute(request));
  }

  async function execute(request) {
    while (request.kind === 'read') {
      const values = [];
      const ask = async (name) => values.push((await cluster.send(name, request, { timeoutMs: 1000 })).value);
      await Promise.allSettled(servers.map(ask));
      if (values.length >= 2) return Math.max(values[0], values[1]) || null;
    }
    for (let attempt = 0; ; attempt++) {
      const response = await cluster
        .send(server, request, { timeoutMs: 2000, key: request.id, consistent: true })
        .catch((error) => ({ error: error.name }));
      if (response.ok) return response.value;
      server = response.leader ?? servers[(servers.indexOf(server) + 1) % servers.length];
      await sleep(300);
    }
  }
}
