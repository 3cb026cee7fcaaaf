export async function balancer({ requests, http, workers }) {
  const pool = workers.map((name) => ({ name, open: 0, outUntil: 0 }));
  async function handle(request) {
    const tried = new Set();
    while (tried.size < 2) {
      const [w] = pool.filter((w) => !tried.has(w) && w.open < 3 && w.outUntil <= Date.now()).sort((a, b) => a.open - b.open);
      if (!w) break;
      tried.add(w);
      w.open++;
      try { await http.send(w.name, request, 4500); w.open--; return; }
      catch (error) {
        w.outUntil = Date.now() + 5000;
        if (error.name === 'ServerError') w.open--;
      }
    }
    await requests.reject(request);
  }
  while (true) handle(await requests.next());
}
