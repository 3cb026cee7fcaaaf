// Races each send against a timer, and starts every request at the first server.
export async function client({ app, cluster, servers }) {
  async function execute(request, turn) {
    const options = request.kind === 'read' ? { consistent: true } : { key: request };
    const sent = cluster.send(servers[turn % 3], request, options).catch(() => undefined);
    const response = await Promise.race([sent, sleep(3000)]);
    return response?.ok ? response.value : execute(request, turn + 1);
  }
  while (true) {
    const request = await app.next();
    app.reply(request, await execute(request, 0));
  }
}
