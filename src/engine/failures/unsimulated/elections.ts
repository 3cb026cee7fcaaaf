import type { UnsimulatedFailures } from '../failureTexts.ts';

export const elections: UnsimulatedFailures = {
  'leader-election/never-campaigns-again': {
    name: 'Former leader never campaigns again',
    symptoms: [
      'Every replica is running and looks healthy, but none leads until we restart one',
      'The controller silently stopped reconciling after an API server outage, and did not recover',
      'A pod that lost its leadership once never tries to reacquire the lease',
      'The lease expired long ago, and no new leader is elected',
      'After ZooKeeper reconnects, the instances stay on standby and don’t rejoin the election',
    ],
    page: {
      group: 'leader',
      cause:
        'Many election libraries campaign only once: the call returns when the lease is lost. If the process neither exits nor repeats the call, it keeps running but is no longer a candidate. Each lost lease removes one more instance, until nobody is left to lead.',
      confirm: [
        'The lock service answers and the lease has expired, but no instance tries to take it.',
        'In Kubernetes, `renewTime` in `kubectl get lease NAME -o yaml` has stopped changing. Each pod has logged a line with `to renew lease`, and none with `to acquire leader lease` after it.',
        'After client-go’s `RunOrDie` returns, your code neither exits nor calls it again. Despite its name, that function doesn’t exit when the lease is lost. Curator’s `LeaderSelector` also campaigns only once by default.',
      ],
      confirmSources: [
        'https://kubernetes.io/docs/reference/kubernetes-api/cluster-resources/lease-v1',
        'https://github.com/kubernetes/client-go/blob/32ce75a7d/tools/leaderelection/leaderelection.go',
        'https://github.com/apache/curator/blob/88dee99a85/curator-recipes/src/main/java/org/apache/curator/framework/recipes/leader/LeaderSelector.java',
      ],
      confusedWith: [
        'leader-election/lock-service-unreachable',
        'leader-election/leader-cannot-work',
        'leader-election/renewal-too-slow',
      ],
      fixes: ['exit-on-loss', 'campaign-again'],
    },
    nearest: 'no-standby',
  },
  'leader-election/advisory-lock-lost': {
    name: 'Advisory lock ends with its connection',
    symptoms: [
      'Two instances both act as the leader after a database failover or restart, although we use an advisory lock',
      'The connection dropped and silently reconnected, and a second scheduler took the Postgres lock',
      'Since we added PgBouncer with transaction pooling, an advisory lock is held twice or never released',
      'A lock from sp_getapplock in SQL Server or GET_LOCK in MySQL disappears while the job is still running',
    ],
    page: {
      group: 'leader',
      names: ['advisory lock', 'pg_advisory_lock', 'pg_try_advisory_lock', 'sp_getapplock', 'GET_LOCK'],
      cause:
        'A session-level advisory lock belongs to one connection to one database server. PostgreSQL doesn’t replicate it, so a failover loses it, as does a restart or a dropped connection. The holder notices nothing until it uses that connection again, and keeps working while another instance takes the lock.',
      confirm: [
        'An instance still acts as the leader, but the database session in which it took the lock has ended or is no longer its own.',
        "In PostgreSQL, run `SELECT pid, (classid::bigint << 32) | objid::bigint AS key, classid::int, objid::int, objsubid, granted FROM pg_locks WHERE locktype = 'advisory'` on the primary. `key` is your 64-bit key. If `objsubid` is 2, you passed two keys, which are `classid` and `objid`. Compare `pid` with `pg_backend_pid()` on each leader’s connection. A standby grants the same lock independently, so check where each instance connects.",
        'PgBouncer doesn’t support session-level locks with `pool_mode = transaction`. The lock stays on a server connection that other clients then use, and your unlock may reach a different one.',
      ],
      confirmSources: [
        'https://www.postgresql.org/docs/current/functions-admin.html',
        'https://www.postgresql.org/docs/current/view-pg-locks.html',
        'https://github.com/postgres/postgres/blob/00c5f55061/doc/src/sgml/high-availability.sgml',
        'https://github.com/pgbouncer/pgbouncer.github.io/blob/885bac9e53/features.md',
        'https://github.com/goauthentik/authentik/issues/23876',
      ],
      confusedWith: ['leader-election/lock-state-lost', 'leader-election/zombie-leader', 'leader-election/split-brain'],
      fixes: ['pin-lock-connection', 'write-under-lock', 'fencing-token', 'idempotent'],
      productNotes: [
        {
          product: 'SQL Server',
          check:
            "If `sp_getapplock` returns a negative number, you never got the lock, so check that your code reads the result. The lock ends with its transaction by default. With `@LockOwner = 'Session'`, it ends when the session logs out or the server shuts down.",
          sources: [
            'https://learn.microsoft.com/sql/relational-databases/system-stored-procedures/sp-getapplock-transact-sql',
          ],
        },
        {
          product: 'MySQL',
          check:
            'You have the lock only if `GET_LOCK` returns 1. It is released when its session ends, even abnormally. `IS_USED_LOCK` returns the id of the connection that holds it.',
          sources: ['https://dev.mysql.com/doc/refman/9.7/en/locking-functions.html'],
        },
      ],
    },
    nearest: 'paused-zombie',
  },
};
