import { describe, expect, it } from 'vitest';
import {
  cancel,
  createKernelHarness,
  leave,
  ms,
  note,
  persist,
  send,
  stubProcess,
  timer,
} from '../../../support/kernelHarness.ts';

/** How crash, restart and pause affect a process. */
describe('a crashed process', () => {
  it('drops incoming messages with a reason, and keeps only its disk', () => {
    const world = createKernelHarness({ processes: { a: stubProcess(), b: stubProcess() } })
      .tell('b', persist('kept'))
      .tell('a', send('b', 'hello'))
      .crash('b')
      .runFor(50);
    expect(world.trace('messageDropped')).toMatchObject([
      { atMs: 10, address: 'b', from: 'a', reason: 'recipientDown', messageId: world.trace('messageSent')[0]!.id },
    ]);
    expect(world.trace('messageDelivered')).toEqual([]);
    const seen = world.getProcess('b');
    expect([seen.status, seen.data, seen.inspect(), seen.disk]).toEqual(['crashed', undefined, null, 'kept']);
    expect(world.inFlight()).toEqual([]);
  });

  it('does not get its timers back after a restart', () => {
    const world = createKernelHarness({ processes: { a: stubProcess() } })
      .tell('a', timer('alarm', 20))
      .crash('a')
      .runFor(5)
      .restart('a')
      .runFor(100);
    expect(world.trace('timerFired')).toEqual([]);
    expect(world.getProcess('a').timers).toEqual([]);
  });

  it('still has its earlier messages delivered', () => {
    const world = createKernelHarness({ processes: { a: stubProcess(), b: stubProcess() } })
      .tell('a', send('b', 'last words'))
      .crash('a')
      .runFor(50);
    expect(world.receivedEvents('b')).toEqual(['message last words from a']);
  });

  it('loses the mailbox that it filled while paused', () => {
    const world = createKernelHarness({ processes: { a: stubProcess(), b: stubProcess() } })
      .tell('b', timer('alarm', 5))
      .tell('a', send('b', 'hello'))
      .pause('b')
      .runFor(20);
    expect(world.getProcess('b').heldCount).toBe(2);
    world.crash('b').runFor(1);
    expect(world.trace('messageDropped')).toMatchObject([{ reason: 'recipientDown', from: 'a', address: 'b' }]);
    expect(world.trace('messageDropped')[0]!.causeId).toBe(world.trace('crashed')[0]!.id);
    world.restart('b').runFor(50);
    expect(world.receivedEvents('b')).toEqual([]);
  });

  it('receives no commands or parameter changes, and the command reports why', () => {
    const world = createKernelHarness({ processes: { a: stubProcess() }, parameterSubscribers: { rate: ['a'] } })
      .crash('a')
      .tell('a', note('never'))
      .set('rate', 5)
      .runFor(10);
    expect(world.misses()).toEqual(['a is down']);
    expect(world.trace('parameterHeard', 'commanded', 'never')).toEqual([]);
  });

  it('boots again on restart, and re-enters its initial state', () => {
    const world = createKernelHarness({ processes: { a: stubProcess({ onBoot: () => [note('booted')] }) } })
      .runFor(5)
      .tell('a', note('spoke'))
      .crash('a')
      .runFor(5)
      .restart('a');
    const entries = world.trace('started', 'restarted', 'stateEntered', 'booted');
    expect(entries.map(({ atMs, kind }) => [atMs, kind])).toEqual([
      [0, 'started'],
      [0, 'stateEntered'],
      [0, 'booted'],
      [10, 'restarted'],
      [10, 'stateEntered'],
      [10, 'booted'],
    ]);
    expect(world.receivedEvents('a')).toEqual([]);
    expect(world.getProcess('a').statusSinceMicros).toBe(ms(10));
  });

  it('rejects commands that do not fit its status, with a reason', () => {
    const world = createKernelHarness({ processes: { a: stubProcess() } })
      .restart('a')
      .crash('a')
      .crash('a')
      .pause('a')
      .resume('a')
      .runFor(1);
    expect(world.misses()).toEqual(['a is not down', 'a is down already', 'a is down', 'a is not paused']);
  });
});

describe('a paused process', () => {
  it('handles nothing until it resumes, then everything in the original order', () => {
    const world = createKernelHarness({
      processes: { a: stubProcess(), b: stubProcess() },
      latency: { kind: 'constant', micros: ms(10) },
      parameterSubscribers: { rate: ['b'] },
    })
      .tell('b', timer('early', 3), timer('late', 30), timer('tied', 10), timer('beyond', 90))
      .tell('a', send('b', 'hello'))
      .pause('b')
      .runFor(5)
      .set('rate', 2)
      .runFor(45)
      .tell('b', note('spoke'));
    const before = world.receivedEvents('b');
    expect(before).toEqual(['commanded']);
    expect(world.getProcess('b').heldCount).toBe(6);
    world.resume('b').runFor(0);
    expect(world.receivedEvents('b').slice(before.length)).toEqual([
      'timer early',
      'parameterChanged rate',
      'timer tied',
      'message hello from a',
      'timer late',
      'commanded',
    ]);
    const handled = world.trace('timerFired', 'messageDelivered', 'parameterHeard', 'spoke');
    expect(new Set(handled.map(({ atMs }) => atMs))).toEqual(new Set(world.entryTimesMs('resumed')));
    expect(world.runFor(100).entryTimesMs('timerFired').at(-1)).toBe(90);
  });

  it('handles script entries before other events of the same microsecond', () => {
    const world = createKernelHarness({
      processes: { a: stubProcess() },
      script: [
        [0, { do: 'tell', target: 'a', effects: [{ kind: 'startTimer', name: 'alarm', afterMicros: ms(20) }] }],
        [1, { do: 'pause', target: 'a' }],
        [20, { do: 'tell', target: 'a', effects: [] }],
        [30, { do: 'resume', target: 'a' }],
      ],
    }).runUntil(40);
    expect(world.receivedEvents('a')).toEqual(['commanded', 'commanded', 'timer alarm']);
  });

  it('can still cancel or replace a timer that came due during the pause', () => {
    const a = stubProcess({
      on: (event) => (event.type === 'message' ? [cancel('cancelled'), timer('replaced', 5)] : []),
    });
    const world = createKernelHarness({ processes: { a, b: stubProcess() } })
      .tell('a', timer('cancelled', 20), timer('replaced', 20))
      .tell('b', send('a', 'stop'))
      .pause('a')
      .runFor(40)
      .resume('a')
      .runFor(40);
    expect(world.trace('timerFired')).toMatchObject([{ atMs: 45, name: 'replaced' }]);
  });

  it('resumes after forMs or on command, and ignores the scheduled resume of an earlier pause', () => {
    // The other process's timer keeps the stale resume event from being discarded early.
    const world = createKernelHarness({ processes: { a: stubProcess(), b: stubProcess() } })
      .tell('b', timer('alarm', 15))
      .pause('a', 20)
      .runFor(5);
    expect(world.getProcess('a').pausedUntilMicros).toBe(ms(20));
    world.resume('a').runFor(5).pause('a', 50).runUntil(200);
    expect(world.entryTimesMs('paused')).toEqual([0, 10]);
    expect(world.entryTimesMs('resumed')).toEqual([5, 60]);
    const crashed = createKernelHarness({ processes: { a: stubProcess() } })
      .pause('a', 20)
      .crash('a')
      .restart('a')
      .pause('a')
      .runFor(100);
    expect(crashed.trace('resumed')).toEqual([]);
    expect(crashed.getProcess('a').pausedUntilMicros).toBeUndefined();
  });

  it('keeps its messages in flight, marked as held, until it handles them', () => {
    const world = createKernelHarness({ processes: { a: stubProcess(), b: stubProcess() } })
      .tell('a', send('b', 'hello'))
      .pause('b')
      .runFor(5);
    expect(world.inFlight().map(({ held }) => held)).toEqual([false]);
    expect(
      world
        .runFor(50)
        .inFlight()
        .map(({ held, dueMicros }) => [held, dueMicros]),
    ).toEqual([[true, ms(10)]]);
    expect(world.resume('b').runFor(1).inFlight()).toEqual([]);
  });

  it('sees the length of the pause on its clock when it resumes', () => {
    const world = createKernelHarness({ processes: { a: stubProcess() } })
      .tell('a', timer('alarm', 10))
      .pause('a')
      .runFor(300)
      .resume('a')
      .runFor(1);
    expect((world.getProcess('a').data as { localTimesMs: number[] }).localTimesMs.at(-1)).toBe(300);
  });
});

describe('timers', () => {
  it('fire once, on time, caused by the entry that started them', () => {
    const world = createKernelHarness({ processes: { a: stubProcess() } })
      .tell('a', timer('alarm', 7))
      .runFor(100);
    expect(world.entryTimesMs('timerFired')).toEqual([7]);
    expect(world.trace('timerFired')[0]!.causeId).toBe(world.trace('commanded')[0]!.id);
  });

  it('are replaced when restarted under the same name, and removed when cancelled', () => {
    const world = createKernelHarness({ processes: { a: stubProcess() } })
      .tell('a', timer('alarm', 7), timer('gone', 8), timer('alarm', 9), cancel('gone'))
      .runFor(100);
    expect(world.trace('timerFired').map(({ atMs, name }) => [atMs, name])).toEqual([[9, 'alarm']]);
  });

  it('that are due at the same time fire in start order', () => {
    const world = createKernelHarness({ processes: { a: stubProcess() } })
      .tell('a', timer('b', 5), timer('c', 5), timer('a', 5), timer('b', 5))
      .runFor(10);
    expect(world.receivedEvents('a').slice(1)).toEqual(['timer c', 'timer a', 'timer b']);
  });

  it('may have zero duration, but not a fractional one', () => {
    const world = createKernelHarness({ processes: { a: stubProcess() } })
      .tell('a', timer('now', 0))
      .runFor(1);
    expect(world.entryTimesMs('timerFired')).toEqual([0]);
    expect(() =>
      createKernelHarness({ processes: { a: stubProcess() } })
        .tell('a', { kind: 'startTimer', name: 'alarm', afterMicros: 0.5 })
        .runFor(1),
    ).toThrow(/whole number of microseconds/);
  });

  it('survive compaction of an event queue with thousands of cancelled timers', () => {
    const restless = stubProcess({
      on: (event) =>
        event.type === 'commanded'
          ? [
              timer('steady', 50),
              ...Array.from({ length: 3_000 }, () => [cancel('restless'), timer('restless', 60)]).flat(),
            ]
          : [],
    });
    const world = createKernelHarness({ processes: { a: restless, b: stubProcess() } })
      .tell('b', timer('other', 55), send('a', 'hello'))
      .tell('a')
      .runFor(100);
    expect(world.receivedEvents('a')).toEqual(['commanded', 'message hello from b', 'timer steady', 'timer restless']);
    expect(world.receivedEvents('b')).toEqual(['commanded', 'timer other']);
    expect(world.snapshot().eventQueue).toEqual([]);
  });
});

describe('the process list', () => {
  const workers = (n: number) => ({
    processes: Object.fromEntries(
      Array.from({ length: n }, (_, i) => [
        `worker-${i + 1}`,
        stubProcess({ on: (event) => (event.type === 'timer' && event.name === 'done' ? [leave] : []) }),
      ]),
    ),
    present: (address: string, { workers }: { readonly [name: string]: unknown }) =>
      Number(address.slice('worker-'.length)) <= Number(workers),
    parameters: { workers: 3 },
  });

  it('boots in natural address order at time 0, without a cause', () => {
    const world = createKernelHarness({ ...workers(12), parameters: { workers: 11 } });
    expect(world.trace('started').map(({ address, causeId, atMs }) => [address, causeId, atMs])).toEqual(
      Array.from({ length: 11 }, (_, i) => [`worker-${i + 1}`, 0, 0]),
    );
    expect(world.present().at(-1)).toBe('worker-11');
  });

  it('grows with its parameter, and the change is the cause of the new starts', () => {
    const world = createKernelHarness(workers(5)).set('workers', 5).runFor(1);
    expect(world.present()).toEqual(['worker-1', 'worker-2', 'worker-3', 'worker-4', 'worker-5']);
    const [change] = world.trace('parameterChanged');
    expect(
      world
        .trace('started')
        .slice(3)
        .map(({ causeId }) => causeId),
    ).toEqual([change!.id, change!.id]);
  });

  it('asks the highest-numbered surplus processes to leave, and waits until they finish', () => {
    const world = createKernelHarness(workers(3)).set('workers', 1).runFor(1);
    expect(world.trace('leaveRequested').map(({ address }) => address)).toEqual(['worker-2', 'worker-3']);
    expect(world.present()).toHaveLength(3);
    world.tell('worker-3', timer('done', 5)).runFor(10);
    expect(world.present()).toEqual(['worker-1', 'worker-2']);
    expect(world.trace('left')).toMatchObject([{ atMs: 6, address: 'worker-3' }]);
    // A process is asked only once, even if the count changes again.
    expect(world.set('workers', 0).runFor(1).trace('leaveRequested')).toHaveLength(3);
  });

  it('grows when a process sets the parameter, and performs the remaining effects of that process', () => {
    const more = { kind: 'set', parameter: 'workers', value: 4 } as const;
    const world = createKernelHarness(workers(5)).tell('worker-1', more, note('ordered')).runFor(1);
    expect(world.present()).toEqual(['worker-1', 'worker-2', 'worker-3', 'worker-4']);
    expect(world.trace('parameterChanged').map(({ address }) => address)).toEqual(['worker-1']);
    expect(world.trace('ordered')).toHaveLength(1);
  });

  it('removes a surplus process immediately if it is crashed, or when it crashes', () => {
    const world = createKernelHarness(workers(3)).crash('worker-3').set('workers', 1).runFor(1);
    expect(world.present()).toEqual(['worker-1', 'worker-2']);
    expect(world.crash('worker-2').runFor(1).present()).toEqual(['worker-1']);
    expect(world.restart('worker-2').runFor(1).misses()).toEqual(['nobody is worker-2 at this moment']);
  });

  it('asks a paused process to leave when it resumes', () => {
    const world = createKernelHarness(workers(2)).pause('worker-2').set('workers', 1).runFor(20);
    expect(world.trace('leaveRequested')).toEqual([]);
    expect(world.resume('worker-2').runFor(1).receivedEvents('worker-2')).toEqual(['leaveRequested']);
  });

  it('restarts a leaving process that is needed again, with an empty disk and a fresh state', () => {
    const world = createKernelHarness(workers(2)).tell('worker-2', persist('old'), timer('done', 20));
    world.set('workers', 1).runFor(5).set('workers', 3).runFor(50);
    expect(world.present()).toEqual(['worker-1', 'worker-2']);
    const again = world.trace('started').filter(({ address }) => address === 'worker-2');
    expect(again.map(({ atMs }) => atMs)).toEqual([0, 20]);
    expect(again[1]!.causeId).toBe(world.trace('left')[0]!.id);
    expect(world.disk('worker-2')).toBeUndefined();
  });

  it('drops the mailbox of a process that has left, and later messages to it', () => {
    const world = createKernelHarness({ ...workers(2), parameters: { workers: 2 } })
      .tell('worker-1', send('worker-2', 'first'), send('worker-2', 'second'))
      .tell('worker-2', timer('done', 5))
      .pause('worker-2')
      .set('workers', 1)
      .runFor(20)
      .tell('worker-1', send('worker-2', 'third'))
      .resume('worker-2')
      .runFor(20);
    expect(world.present()).toEqual(['worker-1']);
    expect(world.trace('messageDropped').map(({ reason }) => reason)).toEqual([
      'recipientDown',
      'recipientDown',
      'noSuchRecipient',
    ]);
    expect(world.inFlight()).toEqual([]);
  });
});
