// Crashes after ten tries, so that its app repeats the request.
export async function client({ app, cluster, servers }) {
  let server = servers[0];
  while (true) {
    const request = await app.next();
    await app.reply(request, await execute(request));
  }

  async function execute(request) {
    for (let attempt = 0; ; attempt++) {
      const response = await cluster
        .send(server, request, { timeoutMs: 2000, key: request.id, consistent: true })
        .catch((error) => ({ error: error.name }));
      if (response.ok) return response.value;
      if (attempt === 9) throw new Error('unavailable');
      server = response.leader ?? servers[(servers.indexOf(server) + 1) % servers.length];
      await sleep(300);
    }
  }
}
