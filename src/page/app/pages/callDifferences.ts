const ETCD = 'https://etcd.io/docs';
const SQS = 'https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference';
const ETCD_LOCKS = {
  label: 'etcd: locks and leases',
  url: `${ETCD}/v3.5/learning/why/#notes-on-the-usage-of-lock-and-lease`,
};
const ETCD_LEASES = { label: 'etcd: Lease API', url: `${ETCD}/v3.4/learning/api/#lease-api` };
const SQS_DELETE = { label: 'SQS: DeleteMessage', url: `${SQS}/API_DeleteMessage.html` };

/** Where the calls of a learner's program differ from a real service's. */
export const CALL_DIFFERENCES = [
  {
    what: 'The worker’s queue.delete throws ReceiptExpired if the job is no longer yours.',
    real: 'SQS accepts a delete with an old receipt, but it may keep the job. So a successful delete doesn’t prove that the job was still yours.',
    sources: [SQS_DELETE],
  },
  {
    what: 'The worker’s queue.deadLetter is one step, and queue.receive never throws. Delays are in milliseconds, and a deleted job is gone.',
    real: 'SQS has no call that dead-letters a job. You send a copy and delete the original, so a crash in between leaves both. A receive can fail, and delays are whole seconds. On a standard queue, a deleted job can occasionally come back.',
    sources: [{ label: 'SQS: all actions', url: `${SQS}/API_Operations.html` }, SQS_DELETE],
  },
  {
    what: 'After the load balancer’s http.send times out, the worker can still answer the client.',
    real: 'A proxy such as nginx closes its connection to the worker. The worker may still do the job, but its answer reaches nobody.',
    sources: [
      {
        label: 'nginx: proxy_read_timeout',
        url: 'https://nginx.org/en/docs/http/ngx_http_proxy_module.html#proxy_read_timeout',
      },
    ],
  },
  {
    what: 'The coordinator’s lease ends on time unless you renew it.',
    real: 'When etcd elects a new leader, it extends every lease, so your failover can take longer. Leases also last whole seconds, and etcd may grant a longer one than you asked for.',
    measured: 'In one run on etcd 3.4.16, a 9 s lease lasted 19 s across an election.',
    sources: [{ label: 'etcd: failure modes', url: `${ETCD}/v3.4/op-guide/failures/` }, ETCD_LEASES],
  },
  {
    what: 'If the coordinator’s lock.renew succeeds, it still had the lock.',
    real: 'In etcd, the lock is a key that’s attached to a lease. A renewal only refreshes the lease, so you have to check the key too.',
    measured: 'etcd 3.4.16 renewed a lease after its key had been deleted.',
    sources: [ETCD_LEASES, ETCD_LOCKS],
  },
  {
    what: 'A follower refuses the client’s write and names the leader.',
    real: 'An etcd follower forwards the write to the leader, so an etcd client doesn’t need to find the leader.',
    sources: [{ label: 'etcd: FAQ', url: `${ETCD}/v3.4/faq/` }],
  },
  {
    what: 'A crashed server stays silent, so the client’s call has to time out.',
    real: 'That happens when the machine is down or unreachable. If only the process has crashed, the operating system refuses new connections immediately.',
    sources: [{ label: 'Linux: connect(2)', url: 'https://man7.org/linux/man-pages/man2/connect.2.html' }],
  },
  {
    what: 'The client has to ask for a consistent read. The cluster checks idempotency keys, and the coordinator’s storage checks fencing tokens.',
    real: 'etcd’s reads are consistent by default. Its writes take neither an idempotency key nor a fencing token, so you build both checks from transactions. A revision number can serve as the token.',
    sources: [{ label: 'etcd: API guarantees', url: `${ETCD}/v3.5/learning/api_guarantees/` }, ETCD_LOCKS],
  },
  {
    what: 'After a freeze, your program gets its replies and timeouts in the order in which they were due.',
    real: 'Node.js doesn’t guarantee when a timer’s callback runs, or in which order. After a freeze, a call can time out even though its reply arrived in time.',
    measured: 'After SIGSTOP, Node.js 26 ran an overdue timeout before it read the waiting reply.',
    sources: [{ label: 'Node.js: timers', url: 'https://nodejs.org/docs/latest/api/timers.html' }],
  },
];
