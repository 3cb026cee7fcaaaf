// Bug: a retry goes to the back of the queue with a fresh timestamp, so its client can time out in a rush.
export async function balancer({ requests, http, workers }) {
  const queue = [];
  for (const worker of workers) serve(worker);
  setInterval(expire, 100);
  while (true) {
    const request = await requests.next();
    queue.push({ request, since: Date.now() });
  }

  function expire() {
    for (let i = queue.length - 1; i >= 0; i--) {
      if (Date.now() - queue[i].since > 7000) requests.reject(queue.splice(i, 1)[0].request);
    }
  }

  async function serve(worker) {
    while (true) {
      expire();
      const job = queue.shift();
      if (!job) {
        await sleep(50);
        continue;
      }
      try {
        await http.send(worker, job.request, 2000);
      } catch (error) {
        queue.push({ request: job.request, since: Date.now() });
        await sleep(error.name === "Timeout" ? 7000 : 3000);
      }
    }
  }
}
