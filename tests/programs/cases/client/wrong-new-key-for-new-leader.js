// Takes LeaderChanged for a sure failure, and starts afresh.
export async function client({ app, cluster, servers }) {
  let server = servers[0];
  while (true) {
    const request = await app.next();
    await app.reply(request, await execute(request));
  }

  async function execute(request) {
    let key = request.id;
    for (let attempt = 0; ; attempt++) {
      const response = await cluster
        .send(server, request, { timeoutMs: 2000, key, consistent: true })
        .catch((error) => ({ error: error.name }));
      if (response.ok) return response.value;
      if (response.error === 'LeaderChanged') key = Math.random();
      server = response.leader ?? servers[(servers.indexOf(server) + 1) % servers.length];
      await sleep(300);
    }
  }
}
