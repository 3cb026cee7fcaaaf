import { describe, expect, test } from 'vitest';
import type { Address, TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { ProcessReport } from '#runs/playback/processReport.ts';
import { openFirstSide } from '../../support/openLink.ts';
import { getColumn, getFacts, listTexts, startWithReports } from '../../support/processReports.ts';

/** Plays a link, and offers its cards beside its trace. */
async function play(link: string, untilMs: number) {
  const trace: TraceEntry[] = [];
  const { run, read } = await startWithReports(openFirstSide(link), { onEntry: (entry) => trace.push(entry) });
  run.runUntil(untilMs * 1_000);
  const find = (kind: string, address?: Address) =>
    trace.filter((entry) => entry.kind === kind && (address === undefined || entry.address === address));
  return {
    run,
    read,
    find,
    facts: (address: Address) => getFacts(read(address)),
    count: (kind: string, address?: Address) => find(kind, address).length,
    last: (kind: string, address?: Address) => find(kind, address).at(-1)!.data,
  };
}

const toName = (address: unknown): string => String(address).replace('-', ' ');
const toText = (report: ProcessReport): string => listTexts(report).join('\n');

describe('a card agrees with the trace', () => {
  test('work queue', async () => {
    const { facts, count, last } = await play('sandbox-retries&r=3&do=outage@6000,recover@9000', 12_345);
    expect(count('callRefused')).toBeGreaterThan(0);
    expect(facts('producer-1')).toMatchObject({ Created: count('itemCreated'), Confirmed: count('itemAcknowledged') });
    expect(facts('broker')).toMatchObject({
      'Jobs held': count('itemEnqueued') - count('itemDeleted') - count('itemDeadLettered'),
      Deleted: count('itemDeleted'),
    });
    expect(facts('worker-1')).toMatchObject({
      Job: last('workStarted', 'worker-1').itemId,
      'Jobs done': count('workFinished', 'worker-1'),
      'Failed attempts': count('workFailed', 'worker-1'),
    });
    expect(facts('photo-store')).toMatchObject({ 'Calls so far': count('callArrived'), Refused: count('callRefused') });
    expect(facts('dead-letter-queue')['Jobs held']).toBe(count('letterArrived'));
    expect(facts('result-store')['Jobs saved']).toBe(count('effectApplied'));
  });

  test('load balancing, where the load balancer still counts a crashed worker’s jobs', async () => {
    const { read, facts, find, count, last } = await play('sandbox-uneven&r=7&do=crash:worker-2@5000', 12_345);
    const sent = find('jobDispatched').filter(({ data }) => data.to === 'worker-2').length;
    expect(getColumn(read('dispatcher'), 'In flight')['worker 2']).toBe(
      String(sent - count('workFinished', 'worker-2')),
    );
    expect(facts('dispatcher')['Last picked']).toBe(toName(last('jobDispatched').to));
    expect(facts('clients')['Jobs sent']).toBe(count('itemCreated'));
    expect(facts('worker-1')['Jobs done']).toBe(count('workFinished', 'worker-1'));
    expect(facts('results')['Jobs saved']).toBe(count('effectApplied'));
  });

  test('leader election, where a frozen leader still claims its lease', async () => {
    const { read, facts, find, count } = await play('sandbox-leader&r=7&do=pause:leader@5000', 16_123);
    const [first, second] = find('leaseGranted').map(({ data }) => data);
    for (const { holder, token } of [first!, second!])
      expect(facts(String(holder))).toMatchObject({ Leader: 'itself', 'Fencing token': token });
    expect(read(String(first!.holder)).state).toBe('frozen');
    expect(facts(String(first!.holder))['Renew deadline']).toMatch(/ago$/);
    expect(facts(String(second!.holder))['Renew deadline']).toMatch(/^in /);
    expect(facts('lock-service')).toMatchObject({ Holder: toName(second!.holder), 'Fencing token': second!.token });
    expect(facts('storage')).toMatchObject({
      'Highest fencing token': second!.token,
      'Writes accepted': count('writeAccepted'),
    });
    expect(facts('broker').Waiting).toBe(count('jobAdded') - count('jobAssigned'));
  });

  test('Raft, where a crashed leader’s disk keeps its term and vote', async () => {
    const { read, facts, find, count, last } = await play('sandbox-raft&r=7&do=crash:leader@1000', 1_600);
    const [old, current] = find('leaderElected');
    const [oldName, name] = [old!, current!].map(({ address }) => `S${address.at(-1)}`);
    expect(facts(current!.address)).toMatchObject({
      Term: current!.data.term,
      'Voted for': name,
      'Commit index': last('committed', current!.address).to,
      'Last entry': last('entryAppended', current!.address).index,
    });
    expect(getColumn(read(current!.address), oldName!)['Match index (confirmed)']).toBe('0');
    expect(read(old!.address).source).toBe('disk');
    expect(facts(old!.address)).toEqual({
      Term: old!.data.term,
      'Voted for': oldName,
      'Last entry': expect.any(Number),
    });
    expect(facts('client-1')).toMatchObject({ 'Asks first': name, Answered: count('operationReturned', 'client-1') });
  });

  test('streams, where a frozen consumer still claims its partitions', async () => {
    const { read, facts, find, last } = await play('sandbox-stream&r=7&do=pause:consumer-1@8000', 30_123);
    type Offsets = readonly { partition: number; offset: number }[];
    const toColumn = (offsets: Offsets) =>
      Object.fromEntries(offsets.map(({ partition, offset }) => [partition, String(offset)]));
    const assigned = last('partitionsAssigned', 'consumer-1');
    expect(facts('consumer-1').Generation).toBe(assigned.generation);
    expect(Object.keys(getColumn(read('consumer-1'), 'Next to fetch'))).toEqual(
      Object.keys(toColumn(assigned.offsets as Offsets)),
    );
    expect(facts('coordinator').Generation).toBe(last('rebalanceCompleted').generation);
    expect(Object.values(getColumn(read('coordinator'), 'Owner'))).not.toContain('consumer 1');
    const commits = find('offsetsCommitted').flatMap(({ data }) => data.offsets as Offsets);
    expect(getColumn(read('coordinator'), 'Committed offset')).toEqual(toColumn(commits));
    const ends = find('recordAppended').map(({ data }) => ({
      partition: Number(data.partition),
      offset: Number(data.offset) + 1,
    }));
    expect(getColumn(read('broker'), 'Next offset')).toEqual(toColumn(ends));
  });

  test('shared state, where an app waits for another’s lock', async () => {
    const { run, read, facts, find, last } = await play('sandbox-counter&r=7&do=set:apps=2@0', 0);
    const findBlocked = () => ['app-1', 'app-2'].find((app) => facts(app)['Blocked by']);
    while (!findBlocked() && run.nowMicros < 30_000_000) run.runUntil(run.nowMicros + 10_000);
    const app = findBlocked()!;
    const [select, update] = find('statementExecuted')
      .filter(({ data }) => data.by === app)
      .slice(-2)
      .map(({ data }) => data.result as { row?: { likes: number }; holder?: string });
    expect(facts(app)).toMatchObject({ 'Likes it read': select!.row!.likes, 'Blocked by': toName(update!.holder) });
    expect(Object.values(getColumn(read('database'), 'Held by'))).toEqual([toName(update!.holder)]);
    run.runUntil(12_345_000);
    expect(last('rowCommitted').row).toMatchObject({ likes: facts('database')['Committed likes'] });
  });
});

test('a cut-off coordinator can only try to renew', async () => {
  const { read } = await play('sandbox-leader&r=7&do=partition:coordinator-1/rest@7666', 14_926);
  const { conditions, now } = read('coordinator-1');
  expect(conditions).toHaveLength(1);
  expect(now.join(' ')).toMatch(/tries to renew/);
});

test('a crashed process shows no value that its restart would lose', async () => {
  const readToken = async (isSaved: boolean) =>
    (await play(`sandbox-leader&do=set:storageRemembersToken=${isSaved}@1,crash:storage@8000`, 8_100)).facts('storage')[
      'Highest fencing token'
    ];
  expect([await readToken(true), await readToken(false)]).toEqual([33, undefined]);

  const raft = await play('sandbox-raft&r=7&do=set:voteSurvivesRestart=false@1,crash:leader@1000', 1_010);
  expect(raft.facts(raft.find('crashed')[0]!.address)['Voted for']).not.toMatch(/^S\d/);

  const { facts } = await play('sandbox-retries&do=crash:worker-1@5000', 5_100);
  expect(Object.values(facts('worker-1'))).toEqual([undefined]);
});

test('a worker’s card doesn’t reveal that its work is going to fail', async () => {
  const cards: string[] = [];
  for (const probability of [0, 1]) {
    const { run, read, find } = await play(
      `sandbox-retries&r=3&do=set:failureProbability=${probability}@0,set:failAfterMs=50@0`,
      0,
    );
    while (find('workStarted').length === 0) run.runUntil(run.nowMicros + 10_000);
    cards.push(toText(read(find('workStarted')[0]!.address)));
  }
  expect(cards[1]).toBe(cards[0]);
});

test('the load balancer’s next turn is the worker that gets the next job, also while one is out of rotation', async () => {
  const { run, facts, find } = await play('sandbox-uneven&r=7&do=set:healthCheckMs=500@1,crash:worker-2@1000', 12_000);
  for (let turn = 0; turn < 6; turn++) {
    const next = facts('dispatcher')['Next turn'];
    const count = find('jobDispatched').length;
    run.runUntil(run.nowMicros + 2_000_000);
    expect(toName(find('jobDispatched')[count]!.data.to)).toBe(next);
  }
});

test('the load balancer has no column for health that it never checks, and counts the rows that don’t fit', async () => {
  const { table } = (await play('sandbox-uneven&do=set:workers=12@1', 3_000)).read('dispatcher');
  expect(table!.columns).toHaveLength(1);
  expect(table!.rows.length - 1 + Number(/\d+/.exec(table!.rows.at(-1)!.label))).toBe(12);
});

test('a leader whose deadline a learner’s rule replaces shows no deadline', async () => {
  const { run, read } = await startWithReports(openFirstSide('sandbox-leader'), {
    decider: { rule: 'mayStillAct', decide: () => true },
  });
  run.runUntil(5_000_000);
  expect(read('coordinator-1').state).toBe('leader');
  expect(getFacts(read('coordinator-1'))).not.toHaveProperty('Renew deadline');
});

test('there is no report of a process that doesn’t exist', async () => {
  expect((await play('sandbox-raft', 0)).read('server-99')).toBeUndefined();
});
