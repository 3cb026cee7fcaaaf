import { describe, expect, test } from 'vitest';
import { COMMAND_TABLE } from '#cli/commandTable.ts';
import { parseCommandArgs } from '#cli/options.ts';
import { parseVaryOption } from '#cli/settingOptions.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { runCli } from '../support/runCli.ts';

const sim = (line: string) => runCli(line.split(' '));

describe('--set with a vendor’s key', () => {
  test.for([
    { preset: 'replay', theirs: 'max.poll.interval.ms=5m', ours: 'maxPollIntervalMs=300000' },
    {
      preset: 'replay',
      theirs: 'MaxPollIntervalMs=20000 max.poll.records=7',
      ours: 'maxPollIntervalMs=20000 maxPollRecords=7',
    },
    { preset: 'replay', theirs: 'spring.kafka.consumer.max-poll-interval=PT1M30S', ours: 'maxPollIntervalMs=90000' },
    { preset: 'replay', theirs: 'spring.kafka.properties.session.timeout.ms=45000', ours: 'sessionTimeoutMs=45000' },
    {
      preset: 'replay',
      theirs: 'partition.assignment.strategy=org.apache.kafka.clients.consumer.CooperativeStickyAssignor',
      ours: 'assignor=cooperativeSticky',
    },
    { preset: 'replay', theirs: 'partition.assignment.strategy=roundrobin,range', ours: 'assignor=roundRobin' },
    {
      preset: 'replay',
      theirs: 'auto.offset.reset=smallest group.instance.id=a',
      ours: 'offsetReset=earliest staticMembers=true',
    },
    { preset: 'lock-convoy', theirs: 'idle_in_transaction_session_timeout=1s', ours: 'idleTimeoutMs=1000' },
    { preset: 'overtaken', theirs: 'retention.ms=-1', ours: 'retentionMs=0' },
    { preset: 'crash-before-commit', theirs: 'enable.auto.commit=false', ours: 'commit=after' },
    { preset: 'replay', theirs: 'enable.auto.commit=true --stack kafka-java', ours: 'commit=auto' },
    { preset: 'replay', theirs: 'enable.auto.commit=true --stack librdkafka', ours: 'commit=background' },
    {
      preset: 'replay',
      theirs: 'enable.auto.offset.store=false enable.auto.commit=true --stack librdkafka',
      ours: 'commit=auto',
    },
    {
      preset: 'crash-before-commit',
      theirs: 'enable.auto.commit=false enable.auto.offset.store=true',
      ours: 'commit=after',
    },
    { preset: 'naive', theirs: 'VisibilityTimeout=30', ours: 'visibilityTimeoutMs=30000' },
    {
      preset: 'naive',
      theirs: 'batch_size=5 visibility_timeout_seconds=2m',
      ours: 'fetchCount=5 visibilityTimeoutMs=120000',
    },
    {
      preset: 'naive',
      theirs: 'LockDuration=PT1M FunctionResponseTypes=[]',
      ours: 'visibilityTimeoutMs=60000 batchFailure=wholeBatch',
    },
    { preset: 'naive', theirs: 'LockDuration=00:01:30', ours: 'visibilityTimeoutMs=90000' },
    {
      preset: 'defaults-event-hubs',
      theirs: 'PartitionOwnershipExpirationInterval=00:00:30 LoadBalancingUpdateInterval=00:00:07.5',
      ours: 'sessionTimeoutMs=30000 heartbeatMs=7500',
    },
    {
      preset: 'defaults-event-hubs',
      theirs: 'PartitionOwnershipExpirationInterval=PT30S LoadBalancingUpdateInterval=10s',
      ours: 'sessionTimeoutMs=30000 heartbeatMs=10000',
    },
    { preset: 'naive', theirs: 'maxDispatchesPerSecond=0.5', ours: 'dispatchRatePerSecond=0.5' },
    { preset: 'naive', theirs: 'maxDispatchesPerSecond=500.0', ours: 'dispatchRatePerSecond=500' },
    { preset: 'whole-batch', theirs: 'FunctionResponseTypes=["ReportBatchItemFailures"]', ours: 'batchFailure=perJob' },
    { preset: 'deploy-mid-job', theirs: 'terminationGracePeriodSeconds=0', ours: 'gracePeriodMs=1' },
    { preset: 'errors-at-deploy', theirs: 'terminationGracePeriodSeconds=0s', ours: 'gracePeriodMs=1' },
    {
      preset: 'defaults-kubernetes',
      theirs: 'leaseDuration=1m ReleaseOnCancel=true',
      ours: 'leaseDurationMs=60000 releasesOnStop=true',
    },
    {
      preset: 'sandbox-raft',
      theirs: 'election-timeout=1000',
      ours: 'electionTimeoutMinMs=1000 electionTimeoutMaxMs=2000',
    },
    {
      preset: 'sandbox-raft',
      theirs: 'election-timeout=100',
      ours: 'electionTimeoutMinMs=100 electionTimeoutMaxMs=200',
    },
    ...['election-timeout=1s electionTimeoutMaxMs=1200', 'electionTimeoutMaxMs=1200 election-timeout=1s'].map(
      (theirs) => ({ preset: 'sandbox-raft', theirs, ours: 'electionTimeoutMinMs=1000 electionTimeoutMaxMs=1200' }),
    ),
    { preset: 'sandbox-leader', theirs: 'SessionTTL=10s', ours: 'sessionTimeoutMs=10000 sessionGraceFactor=2' },
    { preset: 'lease-stolen', theirs: 'failoverTimeMillis=3000', ours: 'sessionTimeoutMs=3000 heartbeatMs=975' },
  ])('$theirs is $ours', async ({ preset, theirs, ours }) => {
    const { stdout } = await sim(`link ${preset} --set ${ours}`);
    expect(stdout).not.toBe((await sim(`link ${preset}`)).stdout);
    expect(await sim(`link ${preset} --set ${theirs}`)).toEqual({ status: 0, stdout, stderr: '' });
  });

  test.for([
    {
      line: 'replay --set enable.auto.commit=true',
      error:
        'enable.auto.commit=true means different things in different clients: expected --stack kafka-java, kafka-spring or librdkafka',
    },
    { line: 'replay --set enable.auto.commit=yes', error: 'enable.auto.commit is "yes": expected true or false' },
    {
      line: 'replay --set auto.offset.reset=constructor',
      error: 'is "constructor": expected latest, earliest or none',
    },
    { line: 'replay --set max.poll.records=0', error: 'max.poll.records is "0": expected a whole number from 1 to' },
    {
      line: 'replay --set max.poll.records=5 --stack librdkafka',
      error: 'max.poll.records is not a key of librdkafka',
    },
    { line: 'replay --set max.pol.records=5', error: 'Did you mean max.poll.records?' },
    {
      line: 'replay --set heartbeatMs=500 heartbeat.interval.ms=600',
      error: 'heartbeatMs and heartbeat.interval.ms both set',
    },
    {
      line: 'replay --stack pub-sub',
      error: 'expected kafka-java, kafka-spring, librdkafka, event-hubs or kcl for streams',
    },
    {
      line: 'naive --set max.poll.records=5',
      error: 'max.poll.records is a key of streams, not of work-queue',
    },
    {
      line: 'naive --set VisibilityTimeout=50000',
      error: 'VisibilityTimeout is "50000": expected 0 s to 12 h (43200 s), in whole seconds or with a unit',
    },
    { line: 'naive --set VisibilityTimeout=1.5', error: 'VisibilityTimeout is "1.5": expected' },
    { line: 'defaults-event-hubs --set LoadBalancingUpdateInterval=30', error: ', as a TimeSpan (00:00:45) or with' },
    { line: 'naive --set VisibilityTimeout=00:00:30', error: 'in whole seconds or with a unit' },
    { line: 'naive --set maxDispatchesPerSecond=500.5', error: 'is "500.5": expected a number from 0 to 500' },
    { line: 'naive --set maxDispatchesPerSecond=2s', error: 'is "2s": expected a number from 0 to 500' },
    { line: 'naive --set bucket_size=1.5', error: 'is "1.5": expected a whole number' },
    { line: 'defaults-kubernetes --set leaseDuration=15', error: ', with a unit (15s, 1m30s)' },
  ])('refuses $line', async ({ line, error }) => {
    expect(await sim(`link ${line}`)).toEqual({ status: 2, stdout: '', stderr: expect.stringContaining(error) });
  });
});

describe('--vary with a vendor’s key', () => {
  function vary(line: string) {
    const args = parseCommandArgs(line.split(' '), 'sweep', COMMAND_TABLE.sweep.options);
    if (!args.ok) throw new Error(args.problem.sentence);
    const parsed = parseVaryOption(args.value, catalogue.worlds.find(({ id }) => id === 'streams')!, () => {});
    return parsed.ok ? parsed.value : parsed.problem.sentence;
  }

  test('converts each value', () => {
    expect(vary('--vary session.timeout.ms=6000,45s')).toEqual([{ name: 'sessionTimeoutMs', values: [6_000, 45_000] }]);
  });

  test('combines the key with one in --set', () => {
    expect(
      vary('--stack librdkafka --set enable.auto.offset.store=false --vary enable.auto.commit=true,false'),
    ).toEqual([{ name: 'commit', values: ['auto', 'after'] }]);
  });

  test.for([
    { more: '', maxima: [1_000, 2_000] },
    { more: ' electionTimeoutMaxMs=3000', maxima: [3_000, 3_000] },
    { more: ' --set electionTimeoutMaxMs=3000', maxima: [undefined, undefined] },
  ])('varies a derived setting with its key, unless it is explicit:$more', async ({ more, maxima }) => {
    const { stdout } = await sim(`sweep sandbox-raft --until-ms 1s --vary election-timeout=500,1000${more}`);
    const lines = stdout.trim().split('\n');
    expect(lines.map((line) => JSON.parse(line).vary.electionTimeoutMaxMs)).toEqual(maxima);
  });

  test('refuses a value or a setting that is given twice', () => {
    expect(vary('--vary session.timeout.ms=6000,6s')).toContain('sets sessionTimeoutMs to 6000 twice');
    expect(vary('--vary partitions=1,2 num.partitions=3')).toContain('partitions and num.partitions both set');
  });
});

describe('settings', () => {
  test('lists every setting of every world within 120 columns', async () => {
    const lines = (await sim('settings')).stdout.split('\n');
    expect(lines.filter((line) => line.length > 120)).toEqual([]);
    const names = catalogue.worlds.flatMap(({ parameters }) => parameters.map(({ name }) => name));
    expect(lines.map((line) => /^[a-z]\w*(?= {2})/.exec(line)?.[0]).filter(Boolean)).toEqual(names);
  });

  test('shows one world’s vendor keys, ranges with units, and defaults', async () => {
    const { stdout } = await sim('settings streams');
    expect(stdout).toMatch(/^sessionTimeoutMs +session\.timeout\.ms \(45 s\) +1 s to 1 h +6 s$/m);
    expect(stdout).toContain('enable.auto.commit (true; false in kafka-spring)');
    expect(stdout).not.toContain('VisibilityTimeout');
  });

  test('refuses an unknown world', async () => {
    expect(await sim('settings stream')).toMatchObject({ status: 2, stderr: expect.stringContaining('streams') });
  });
});
