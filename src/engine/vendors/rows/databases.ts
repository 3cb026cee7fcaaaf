import type { VendorRow } from '../row.ts';

const POSTGRESQL = 'PostgreSQL 15 manual, 20.11.1, “Statement Behavior”';

export const databaseRows: readonly VendorRow[] = [
  {
    stacks: ['postgresql'],
    setting: 'isolation',
    keys: ['default_transaction_isolation'],
    unit: 'word',
    default: 'readCommitted',
    // PostgreSQL runs read uncommitted as read committed (13.2). Serializable is not modelled.
    values: {
      'read committed': 'readCommitted',
      'read uncommitted': 'readCommitted',
      'repeatable read': 'repeatableRead',
    },
    caveat: 'Npgsql’s BeginTransaction() overrides it, so pass the level there',
    source: POSTGRESQL,
  },
  {
    stacks: ['postgresql'],
    setting: 'idleTimeoutMs',
    keys: ['idle_in_transaction_session_timeout'],
    unit: 'ms',
    default: 0,
    // 0 means “never” there too.
    values: { 0: 0 },
    source: POSTGRESQL,
  },
];
