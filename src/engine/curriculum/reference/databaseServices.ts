import { formatVendorDefault } from '../../vendors/formatDefault.ts';
import { getVendorRow } from '../../vendors/lookup.ts';
import type { SystemDefault } from './cloud.ts';
import type { ComparisonRow } from './comparisonRow.ts';

export const SQL_DATABASES = ['RDS for PostgreSQL', 'Azure SQL Database', 'Google Spanner'] as const;
export const NOSQL_DATABASES = ['Amazon DynamoDB', 'Azure Cosmos DB', 'Google Firestore'] as const;
type DatabaseService = (typeof SQL_DATABASES | typeof NOSQL_DATABASES)[number];

/** The vendors' documents, by name. */
export const databaseSources: { readonly [Service in DatabaseService]: string } = {
  'RDS for PostgreSQL':
    'PostgreSQL 15 manual, “Transactions” and “Transaction Isolation”; Amazon RDS User Guide, “Working with DB instance read replicas” and “Multi-AZ DB instance deployments”',
  'Azure SQL Database':
    'Microsoft Learn, “rowversion”, “SET TRANSACTION ISOLATION LEVEL”, “MSSQL_ENG002627”, “Read queries on replicas” and EF Core’s “Handling Concurrency Conflicts”',
  'Google Spanner': 'Spanner API, “TransactionOptions”, “TransactionSelector” and “Mutation”',
  'Amazon DynamoDB':
    'Amazon DynamoDB Developer Guide, “Working with items and attributes” and “Condition expressions”; API Reference, “PutItem” and “TransactWriteItems”',
  'Azure Cosmos DB':
    'Microsoft Learn, “Transactions and optimistic concurrency control”, “PatchOperation.Increment”, “Create documents”, “TransactionalBatch”, “Implement the Transactional Outbox pattern by using Azure Cosmos DB” and “Utilize session tokens”',
  'Google Firestore':
    'Firestore API, “Precondition” and “FieldTransform”; Firestore documentation, “Understand reads and writes at scale”',
};

/** How each database spells the fixes of the shared-state world. */
export const databaseFixes: readonly ComparisonRow<DatabaseService>[] = [
  {
    ours: 'Conditional write',
    preset: 'version-check',
    theirs: {
      'RDS for PostgreSQL': 'UPDATE … WHERE version = 1, and raise the version. A conflict is a row count of 0.',
      'Azure SQL Database':
        'A rowversion column in WHERE. The database changes it with each write. After a conflict, EF Core throws DbUpdateConcurrencyException.',
      'Google Spanner':
        'Read and write in one read-write transaction, which is serializable by default. Repeat it if it is aborted.',
      'Amazon DynamoDB': 'A ConditionExpression on your version attribute. If it is false, the write fails.',
      'Azure Cosmos DB': 'Send the _etag that you have read as If-Match. A conflict is status 412.',
      'Google Firestore': 'The precondition update_time, with the time that you have read.',
    },
  },
  {
    ours: 'Atomic update',
    preset: 'atomic-update',
    theirs: {
      'RDS for PostgreSQL': 'SET likes = likes + 1. In repeatable read, it can still fail with error 40001.',
      'Azure SQL Database': 'SET likes = likes + 1.',
      'Google Spanner': 'Add one inside a read-write transaction.',
      'Amazon DynamoDB': 'UpdateItem with SET likes = likes + :one, or with ADD. A retry adds again.',
      'Azure Cosmos DB': 'A patch with PatchOperation.Increment.',
      'Google Firestore': 'The field transform increment.',
    },
  },
  {
    ours: 'Insert once',
    preset: 'unique-key',
    theirs: {
      'RDS for PostgreSQL': 'A unique key and ON CONFLICT DO NOTHING. The second insert has a row count of 0.',
      'Azure SQL Database':
        'A primary key or a unique constraint. The second insert fails with error 2627, or with 2601 for a unique index, which EF Core creates.',
      'Google Spanner': 'The mutation insert. The second one fails with ALREADY_EXISTS.',
      'Amazon DynamoDB':
        'PutItem with attribute_not_exists on the partition key. Without it, the second put replaces the first.',
      'Azure Cosmos DB': 'Create, not upsert. A second create with the same id and partition key gets status 409.',
      'Google Firestore': 'The precondition exists: false.',
    },
  },
  {
    ours: 'Row and outbox row together',
    preset: 'outbox',
    theirs: {
      'RDS for PostgreSQL': 'One transaction.',
      'Azure SQL Database': 'One transaction.',
      'Google Spanner': 'One read-write transaction.',
      'Amazon DynamoDB': 'TransactWriteItems, within one account and region.',
      'Azure Cosmos DB':
        'A transactional batch. Both need the same container and partition key. The relay reads the change feed.',
      'Google Firestore': 'One transaction.',
    },
  },
  {
    ours: 'Fresh read',
    preset: 'dynamodb-read',
    theirs: {
      'RDS for PostgreSQL':
        'Read from the primary, because read replicas are asynchronous. The standby of a Multi-AZ instance is synchronous, but serves no reads.',
      'Azure SQL Database': 'The default. With ApplicationIntent=ReadOnly, you can reach a replica that is behind.',
      'Google Spanner': 'A strong read, which is the default.',
      'Amazon DynamoDB': 'Set ConsistentRead. By default, a read can miss the latest write.',
      'Azure Cosmos DB':
        'By default, a client is sure to see only its own writes. Pass the writer’s session token to the reader.',
      'Google Firestore': 'The default, for reads from the server.',
    },
  },
];

const isolation = getVendorRow('postgresql', 'isolation');
const idleTimeout = getVendorRow('postgresql', 'idleTimeoutMs');

/** How systems isolate transactions, hold locks and refuse a second job. */
export const databaseRules: readonly SystemDefault[] = [
  {
    system: 'PostgreSQL: isolation',
    byDefault: `${isolation.keys[0]} is ${formatVendorDefault(isolation)}, which allows lost updates.`,
    ends: 'Ours applies only after BEGIN, not to single statements. PostgreSQL also has serializable isolation.',
    source: isolation.source,
    preset: 'repeatable-read',
    setting: 'Isolation level',
  },
  {
    system: 'PostgreSQL: idle transactions',
    byDefault: `${idleTimeout.keys[0]} is ${formatVendorDefault(idleTimeout)}. A silent client keeps its locks as long as its connection is open.`,
    ends: 'Ours is 5 s, so that you can watch it.',
    source: idleTimeout.source,
    preset: 'lock-convoy',
    setting: 'Idle transaction timeout',
  },
  {
    system: 'Azure SQL Database',
    byDefault: 'A plain read sees the latest commits without locking rows, because READ_COMMITTED_SNAPSHOT is on.',
    ends: 'Table hints replace our clauses: UPDLOCK for FOR UPDATE, and READPAST for SKIP LOCKED. READPAST needs a read that takes locks. With this default, the manual says to add READCOMMITTEDLOCK.',
    source: 'Microsoft Learn, “Table hints” and “SET TRANSACTION ISOLATION LEVEL”',
    preset: 'skip-locked',
    setting: 'Claiming a job',
  },
  {
    system: 'Google Cloud Tasks',
    byDefault:
      'Each task gets a random name. If you name it after its time slot instead, the second app gets ALREADY_EXISTS.',
    ends: 'Our row stays for ever. A task’s name is free again some time after the task is done or deleted.',
    source: 'Google Cloud Tasks API, “CreateTaskRequest”',
    preset: 'unique-key',
    setting: 'Starting a cron job',
  },
];
