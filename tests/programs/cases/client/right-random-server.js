// Without a hint, it picks a server at random.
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
      server = response.leader ?? servers[Math.floor(Math.random() * 3)];
      await sleep(300);
    }
  }
}
