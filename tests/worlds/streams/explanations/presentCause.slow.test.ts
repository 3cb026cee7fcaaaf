import { describe, expect, it } from 'vitest';
import type { RunHistory } from '#engine/narration/runHistory.ts';
import { formatAnswer, type WhySubject } from '#engine/narration/why.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { catalogue } from '#worlds/streams/play.ts';
import { askAtEnd, recordHistory } from '../../../support/overlappingJobFaults.ts';
import { runUpTo } from '../../../support/whyParsing.ts';
import { findFalseClaims } from '../../../support/whyVerifiers.ts';

/* In the playground, two consumers share three partitions and 2 records a second. A record takes 650 ms with its round trips. */

type Script = Scenario['script'];

const base = catalogue.presets.find(({ preset }) => preset === 'sandbox-stream')!;
const LOAD = 'arrivalRatePerSecond';

const set = (seconds: number, parameter: string, value: number | string | number[]) => ({
  atMs: seconds * 1_000,
  do: 'set',
  parameter,
  value,
});
const crash = (seconds: number, target: string) => ({ atMs: seconds * 1_000, do: 'crash', target });
const outage = (from: number, to: number, target: string) => [
  crash(from, target),
  { atMs: to * 1_000, do: 'restart', target },
];

function oldestWaiting(run: RunHistory): WhySubject {
  const done = new Set([...run.all('effectApplied'), ...run.all('recordForwarded')].map(({ data }) => data.itemId));
  return { kind: 'job', id: Number(run.first('recordAppended', ({ data }) => !done.has(data.itemId))!.data.itemId) };
}

const latest =
  (kind: string) =>
  (run: RunHistory): WhySubject => ({ kind: 'entry', id: run.last(kind, ({ data }) => data.times !== 1)!.id });

function ask(seconds: number, script: Script, getSubject = oldestWaiting): string {
  const scenario = { ...base, script, untilMs: seconds * 1_000 };
  const run = recordHistory(scenario);
  const answer = askAtEnd(getSubject(run), run)!;
  expect(findFalseClaims(answer, runUpTo(scenario, run.recorded.world, seconds * 1_000_000))).toEqual([]);
  return formatAnswer(answer).join(' ');
}

it.each<[string, number, Script, RegExp, RegExp]>([
  [
    'the load, not a repaired crash',
    60,
    [...outage(10, 12, 'consumer-1'), set(50, LOAD, 6)],
    /load was set to 6 per second at 50 s.* can’t keep up/,
    /crashed/,
  ],
  [
    'the load, not a brief crash during the wait',
    70,
    [set(10, LOAD, 8), ...outage(50, 51, 'consumer-1')],
    /load was set to 8/,
    /crashed/,
  ],
  [
    'the load, not an absorbed crash',
    50,
    [set(7, LOAD, 1), crash(10, 'consumer-1'), set(40, LOAD, 8)],
    /load was set to 8/,
    /crashed/,
  ],
  [
    'a crash, not a load that the complete group could take',
    60,
    [set(7, LOAD, 1), crash(10, 'consumer-1'), set(30, LOAD, 2)],
    /Consumer 1 crashed at 10 s.* can’t keep up with partitions 0, 1 and 2/,
    /load was/,
  ],
  [
    'the job time, not a load that was taken back',
    60,
    [set(7, LOAD, 4), set(9, LOAD, 2), set(40, 'processingMs', 1_750)],
    /job time was set to 1.75 s at 40 s.* can’t keep up/,
    /load was/,
  ],
  [
    'a scale-in, not a repaired crash',
    90,
    [...outage(10, 12, 'consumer-1'), set(50, 'consumers', 1)],
    /lowered at 50 s.* can’t keep up with partitions 0, 1 and 2/,
    /crashed/,
  ],
  [
    'a past overload, by its own settings',
    40,
    [set(10, LOAD, 6), set(30, LOAD, 1)],
    /set to 6 per second .* could not keep up .* left a backlog/,
    /can’t keep up/,
  ],
  ['an outage whose backlog remains', 50, outage(10, 40, 'broker'), /broker crashed at 10 s/, /per second/],
  [
    'a poison message, not a crash',
    50,
    [set(7, 'poisonItems', [20]), ...outage(20, 40, 'broker')],
    /poison message/,
    /crashed/,
  ],
  [
    'a dead-lettered poison message, not a brief crash',
    75,
    [set(7, 'poisonItems', [20]), ...outage(30, 32, 'consumer-1'), set(70, 'onFailure', 'deadLetter')],
    /Record 20, a poison message, blocked partition 1/,
    /crashed/,
  ],
  [
    'the load, not a scale-in a moment ago',
    60,
    [set(10, LOAD, 8), set(59.5, 'consumers', 1)],
    /load was set to 8/,
    /lowered/,
  ],
])('a wait is blamed on %s', (_, seconds, script, cause, bystander) => {
  const text = ask(seconds, script);
  expect(text).toMatch(cause);
  expect(text).not.toMatch(bystander);
});

it('a batch that takes exactly the max poll interval is explained by the job time then in force', () => {
  const script = [set(7, 'processingMs', 2_300), set(50, 'processingMs', 400)];
  const text = ask(60, script, (run) => ({ kind: 'entry', id: run.first('pollIntervalExceeded')!.id }));
  expect(text).toContain('4 × 2.5 s uses up 10 s');
});

describe('a cooperative group whose full batches outlast the session', () => {
  const script = [set(9.5, 'assignor', 'cooperativeSticky'), ...outage(9.7, 12.5, 'consumer-2')];
  const LOOP =
    /Batches outlasted the session timeout in one cooperative rebalance after another\. Each removed member rejoins/;

  it.each(['effectApplied', 'rebalanceStarted', 'memberRemoved'])('explains the latest %s by its loop', (kind) => {
    const text = ask(48.6, script, latest(kind));
    expect(text).toMatch(/no heartbeats.* after a session timeout/);
    expect(text).toMatch(LOOP);
    expect(text).not.toContain('crashed');
  });

  it('blames the lag on the loop', () => {
    const text = ask(48.6, script);
    expect(text).toMatch(LOOP);
    expect(text).not.toMatch(/crashed|per second/);
  });

  it('doesn’t call one removal a loop', () => {
    expect(ask(17, script, latest('memberRemoved'))).not.toContain('Each removed member');
  });

  it('doesn’t blame a later overload on a loop that has ended', () => {
    const later = [set(25, 'assignor', 'range'), set(25, LOAD, 1), set(60, LOAD, 8)];
    expect(ask(70, [...script, ...later])).not.toContain('cooperative');
  });
});
