// Never asks a server again after three timeouts in a row.
export async function client({ app, cluster, servers }) {
  let server = servers[0];
  const timeouts = {};
  while (true) {
    const request = await app.next();
    await app.reply(request, await execute(request));
  }

  async function execute(request) {
    for (let attempt = 0; ; attempt++) {
      const response = await cluster
        .send(server, request, { timeoutMs: 2000, key: request.id, consistent: true })
        .catch((error) => ({ error: error.name }));
      timeouts[server] = response.error === 'Timeout' ? (timeouts[server] ?? 0) + 1 : 0;
      if (response.ok) return response.value;
      servers = servers.filter((name) => !(timeouts[name] >= 3));
      server = servers.find((name) => name === response.leader) ?? servers[(servers.indexOf(server) + 1) % servers.length];
      await sleep(300);
    }
  }
}
