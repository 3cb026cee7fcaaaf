// A worker’s loop ends at its first timeout.
export async function balancer({ requests, http, workers }) {
  const queue = [];
  const idle = [];
  async function pull(worker) {
    while (true) {
      while (queue.length === 0) await new Promise((wake) => idle.push(wake));
      const request = queue.shift();
      try {
        await http.send(worker, request, 2500);
      } catch (error) {
        queue.unshift(request);
        idle.shift()?.();
        if (error.name === 'Timeout') return;
        await sleep(5000);
      }
    }
  }
  workers.forEach(pull);
  while (true) {
    const request = await requests.next();
    if (queue.length >= 10) await requests.reject(request);
    else { queue.push(request); idle.shift()?.(); }
  }
}
