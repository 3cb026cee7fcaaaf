import { describe, expect, test } from 'vitest';
import type { Json, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { type EvidenceQuery, listCalls } from '#runs/grader/programs/evidence.ts';
import {
  findDecisiveCard,
  formatCard,
  getCardAt,
  getEvidence,
  getResultMicros,
} from '#runs/grader/programs/evidenceCards.ts';

type CallOptions = { by?: string; args?: Json[]; subject?: string; gets?: string; value?: Json; throws?: string };

const entry = (kind: string, ms: number, data = {}, address = 'A') =>
  ({ kind, address, atMicros: ms * 1_000, data }) as TraceEntry;

let lastId = 0;

/** A call in line 5. Without `tookMs`, it never returns. */
function call(name: string, ms: number, tookMs?: number, options: CallOptions = {}): TraceEntry[] {
  const { by, args = [], subject, gets = subject, value, throws } = options;
  const made = { id: ++lastId, name, args, line: 5, subject };
  const called = entry('programCalled', ms, made, by);
  if (tookMs === undefined) return [called];
  const error = throws && { name: throws, message: 'why' };
  return [called, entry('programResumed', ms + tookMs, { ...made, subject: gets, value, error }, by)];
}

const repeat = (count: number, create: (index: number) => TraceEntry[]) =>
  Array.from({ length: count }, (_, index) => create(index)).flat();

type Trace = (TraceEntry | TraceEntry[])[];

const toRows = (trace: Trace) => listCalls(trace.flat().sort((a, b) => a.atMicros - b.atMicros));

function explain(trace: Trace, query: Partial<EvidenceQuery> = {}, code = '') {
  const calls = toRows(trace);
  const { crash, cards } = getEvidence(calls, { atMicros: Number.POSITIVE_INFINITY, ...query }, (name) => name, code);
  return { crash, cards: cards.map(formatCard), processes: cards.map(({ process }) => process).join('') };
}

describe('a card', () => {
  test.each<[string, CallOptions]>([
    ['send returned, took 0.2 s', {}],
    ['send(6000) → null, took 0.2 s', { args: [{ id: 1 }, 6_000.4], value: null }],
    ['send("a", 0.123) → 0, took 0.2 s', { args: ['a', 0.1234], value: 0 }],
    ['send → { ok: false, leader: "s" }, took 0.2 s, refused', { value: { ok: false, leader: 's' } }],
    ['send(key: 7) returned, took 0.2 s', { args: [{ timeoutMs: 500, key: 7 }] }],
    ['send → { a: 1, b: 2, … }, took 0.2 s', { value: { a: 1, b: 2, c: 3 }, gets: 'job 1' }],
    ['send threw Timeout, took 0.2 s', { throws: 'Timeout' }],
  ])('reads: %s', (text, options) => {
    expect(explain([call('http.send', 1_000, 200, options)]).cards).toEqual([text]);
  });

  test.each<[string, string, CallOptions, string?]>([
    ['TryAcquireAsync(6 s) → { Token: 2 }, took 0.2 s', 'lock.acquire', { args: [6_000], value: { token: 2 } }],
    ['WriteAsync(2) threw TimeoutException, took 0.2 s', 'storage.write', { args: [{}, 2], throws: 'Timeout' }],
    ['SendAsync → { Ok: false }, took 0.2 s, refused', 'cluster.send', { value: { ok: false } }],
    ['Task.Delay(200 ms) returned, took 0.2 s', 'sleep', { args: [200] }, 'await Task.Delay(delay, time);'],
    [
      'WaitAsync(1 s) cancelled, took 0.2 s',
      'sleep',
      { args: [1_000], value: null },
      'await task.WaitAsync(limit, time);',
    ],
  ])('reads in C#: %s', (text, name, options, line = '') => {
    const code = `class Worker\n{\npublic async Task RunAsync()\n{\n${line}\n}\n}`;
    expect(explain([call(name, 1_000, 200, options)], {}, code).cards).toEqual([text]);
  });

  test('names an exit as C# does', () => {
    const exit = entry('programExited', 0, { error: 'exit(1)', line: 5 });
    expect(explain([exit], {}, 'public async Task RunAsync() {}').crash).toBe(
      'A crashed in line 5: Environment.Exit(1).',
    );
  });

  test.each<[string, Trace, string[]]>([
    [
      'ends a wait at the kill',
      [call('save', 0), entry('crashed', 700), entry('restarted', 5_700)],
      ['save never returned, waited 0.7 s', 'killed'],
    ],
    [
      'measures a freeze',
      [call('save', 0, 14_100), entry('paused', 100), entry('resumed', 14_100)],
      ['save returned, took 14.1 s', 'frozen for 14.0 s'],
    ],
    ['has the logged text', [call('log', 0, undefined, { args: ['<b>hi</b>'] })], ['log <b>hi</b>']],
    [
      'folds a long poll, and the renewals between',
      [
        repeat(30_000, (n) => call('sleep', n * 50, 50, { args: [50] })),
        repeat(750, (n) => call('renew', n * 2_000, 200)),
      ],
      ['sleep(50) ×30,000 returned, 50 ms each', 'renew ×750 returned, 0.2 s each'],
    ],
    [
      'folds sleeps of any length',
      [repeat(3, (n) => call('sleep', n * 5_000, 1_000 * 2 ** n, { args: [1_000 * 2 ** n] }))],
      ['sleep(…) ×3 returned, 1.0 s to 4.0 s each'],
    ],
    [
      'does not fold across another outcome',
      [repeat(5, (n) => call('acquire', n * 1_000, 200, { value: n === 2 ? { token: 1 } : null }))],
      ['acquire ×2 → null, 0.2 s each', 'acquire → { token: 1 }, took 0.2 s', 'acquire ×2 → null, 0.2 s each'],
    ],
    [
      'does not fold across kills',
      [repeat(2, (n) => [...call('save', n * 1_000, 200), entry('crashed', n * 1_000 + 500)])],
      ['save returned, took 0.2 s', 'killed', 'save returned, took 0.2 s', 'killed'],
    ],
    [
      'does not fold two processes',
      [call('save', 0, 200), call('save', 500, 200, { by: 'B' })],
      ['save returned, took 0.2 s', 'save returned, took 0.2 s'],
    ],
  ])('%s', (_, trace, cards) => {
    expect(explain(trace).cards).toEqual(cards);
  });
});

describe('the playhead', () => {
  const untilMicros = 2_200_000;
  const rows = toRows([repeat(2, (n) => call('save', 1_000 + n * 1_000, 500, { throws: 'Timeout' }))]);
  const card = getEvidence(rows, { atMicros: untilMicros }, String).cards[0]!;

  test.each([
    { ms: 999, expected: { kind: 'upcoming', result: '', duration: '' } },
    { ms: 1_499, expected: { kind: 'pending', result: expect.not.stringContaining('Timeout') } },
    { ms: 2_499, expected: { kind: 'threw', rows: [rows[0]] } },
    { ms: 2_500, expected: { kind: 'threw', rows } },
  ])('at $ms ms hides later results', ({ ms, expected }) => {
    expect(getCardAt(card, ms * 1_000, untilMicros)).toMatchObject(expected);
  });

  test('hides a later event, and what a failed call turned out to do', () => {
    const event = { ...card, title: 'job 1 assigned', rows: [{ ...rows[0]!, kind: 'event' as const }] };
    expect(getCardAt(event, 0, untilMicros).title).not.toContain('assigned');
    const noted = { ...card, note: 'took effect' };
    expect(getCardAt(noted, 3_000_000, 4_000_000).note).toBe('');
    expect(getCardAt(noted, 4_000_000, 4_000_000).note).toBe(noted.note);
  });

  test('goes to a step’s result, unless that comes after the harm', () => {
    expect(getResultMicros(card, 9_000_000)).toBe(2_500_000);
    expect(getResultMicros(card, untilMicros)).toBe(2_000_000);
  });
});

test.each([
  { query: { atMicros: 9_000_000, causeMicros: 0 }, title: 'write' },
  { query: { atMicros: 9_000_000 }, title: 'renew' },
  { query: { atMicros: 2_500_000 }, title: 'plan' },
])('the decisive step of $query is $title', ({ query, title }) => {
  const trace = [call('write', 0, 200), call('renew', 1_000, 3_000, { throws: 'Timeout' }), call('plan', 2_000, 200)];
  expect(findDecisiveCard(getEvidence(toRows(trace), query, String).cards, query)?.title).toBe(title);
});

test('a kill shows the call that it interrupted, and who takes over', () => {
  const rows = toRows([
    call('earlier', 0, 200, { subject: 'job 1' }),
    call('interrupted', 500, undefined, { subject: 'job 1' }),
    entry('crashed', 1_000),
    call('unrelated', 2_000, 200, { by: 'B', subject: 'job 2' }),
    call('acquire', 3_000, 200, { by: 'B' }),
    call('repeated', 4_000, 200, { by: 'B', subject: 'job 1' }),
  ]);
  const query = { atMicros: 9_000_000, fromMicros: 1_000_000, fault: rows.find(({ kind }) => kind === 'killed') };
  const { cards } = getEvidence(rows, query, String);
  expect(cards.map(({ title }) => title)).toEqual(['interrupted', 'killed', 'acquire', 'repeated']);
  expect(findDecisiveCard(cards, query)?.kind).toBe('killed');
});

describe('a crash', () => {
  const trace = [
    call('save', 0, 200, { subject: 'job 1' }),
    call('resize', 1_000, 500, { subject: 'job 2', throws: 'ResizeFailed' }),
    entry('programExited', 1_500, { error: 'ResizeFailed: why', line: 5 }),
    entry('crashed', 1_500),
  ];

  test.each([
    ['its job', 'job 2'],
    ['a job that no call has touched', 'job 3'],
  ])('is named for %s', (_, subject) => {
    expect(explain(trace, { subject })).toMatchObject({
      crash: 'A crashed in line 5: uncaught ResizeFailed.',
      cards: ['resize threw ResizeFailed, took 0.5 s', 'crashed uncaught ResizeFailed'],
    });
  });

  test.each([
    ['another job', { subject: 'job 1' }],
    ['an earlier harm', { atMicros: 1_400_000 }],
    ['a harm that an earlier call caused', { causeMicros: 1_000_000 }],
    ['a harm that its last step caused', { causeMicros: 1_500_000 }],
  ])('is not blamed for %s', (_, query) => {
    expect(explain(trace, query).crash).toBeUndefined();
  });

  test.each([
    [{}, 'A exited, with nothing left to wait for.'],
    [{ error: 'Error: no lease.', line: 2 }, 'A crashed in line 2 — uncaught Error: no lease.'],
  ])('before any call is reported: %j', (exit, sentence) => {
    expect(explain([entry('programExited', 0, exit)]).crash).toBe(sentence);
  });
});

test('a job that is assigned twice shows both leases, and nothing else', () => {
  const trace = [
    call('lock.acquire', 0, 200, { value: null }),
    call('lock.acquire', 900, 200, { value: { token: 1 } }),
    call('write', 1_500, 200, { subject: 'job 1' }),
    call('lock.renew', 2_000, 30_000, { throws: 'Timeout' }),
    call('lock.acquire', 7_500, 200, { by: 'B', value: { token: 2 } }),
    call('lock.acquire', 7_600, 200, { by: 'C', value: null }),
    call('write', 8_000, 200, { by: 'B', subject: 'job 2' }),
    call('write', 8_500, 200, { subject: 'job 2' }),
  ];
  const { cards, processes } = explain(trace, {
    subject: 'job 2',
    processes: ['A', 'B'],
    related: { names: ['lock.acquire', 'lock.renew'], fromMicros: 1_000_000 },
    events: [{ atMicros: 7_000_000, process: 'A', text: 'lease expired' }],
  });
  expect(processes).toBe('AAABBA');
  expect(cards).toEqual([
    'acquire → { token: 1 }, took 0.2 s',
    'renew threw Timeout, took 30.0 s',
    'lease expired',
    'acquire → { token: 2 }, took 0.2 s',
    'write returned, took 0.2 s',
    'write returned, took 0.2 s',
  ]);
});
