// Asks another server every 700 ms, and takes the first success.
export async function client({ app, cluster, servers }) {
  for (let turn = 0; ; ) {
    const request = await app.next();
    const timer = setInterval(async () => {
      const options = { key: request.id, consistent: true };
      const response = await cluster.send(servers[turn++ % 3], request, options).catch(() => undefined);
      if (!response?.ok) return;
      clearInterval(timer);
      app.reply(request, response.value);
    }, 700);
  }
}
