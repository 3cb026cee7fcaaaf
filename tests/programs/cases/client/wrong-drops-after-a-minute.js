// Gives up on a request after a minute, and tells nobody.
export async function client({ app, cluster, servers }) {
  let server = servers[0];
  while (true) {
    const request = await app.next();
    await execute(request).then((value) => app.reply(request, value), console.warn);
  }

  async function execute(request) {
    const deadline = Date.now() + 60_000;
    for (let attempt = 0; ; attempt++) {
      const response = await cluster
        .send(server, request, { timeoutMs: 2000, key: request.id, consistent: true })
        .catch((error) => ({ error: error.name }));
      if (response.ok) return response.value;
      if (Date.now() > deadline) throw new Error('deadline');
      server = response.leader ?? servers[(servers.indexOf(server) + 1) % servers.length];
      await sleep(300);
    }
  }
}
