import { describe, expect, it } from 'vitest';
import { DAY_MS } from '#engine/simulation/scenarios/commands.ts';
import { checkChange } from '#engine/simulation/scenarios/scriptValidation.ts';
import type { Scenario, ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { editSpan } from '#page/features/details/Actions/editSpan.ts';
import { listFields, parseField } from '#page/features/details/Actions/spanFields.ts';
import { listSpans } from '#page/features/details/Actions/spans.ts';
import { selectPlayground } from '#runs/playback/selectPlayground.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getPlaygrounds } from '#worlds/registry/setups.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { requestLink } from '../../../runs/stories/support.ts';

const toRun = (scenario: Scenario) => ({
  scenario,
  world: getWorld(scenario.world)!,
  playground: selectPlayground(getPlaygrounds(scenario.world), scenario),
});
const open = (actions: string, setup = 'retries') =>
  toRun(requestLink(`#/play?s=sandbox-${setup}&until=120000&do=${actions}`).scenario);

/** Types into a field of the first row. */
function type(run: ReturnType<typeof toRun>, label: string, text: string) {
  const span = listSpans(run)[0]!;
  const change = parseField(listFields(run, span).find((field) => field.label === label)!, text);
  return change.ok ? editSpan(run, span, change.value, () => 'server-2') : change;
}

describe('a row', () => {
  it.each([
    ['a kill and its restart', 'crash:worker-1@8000,crash:worker-2@9000,restart:worker-1@12000', [[8, 4], [9]]],
    ['a freeze that is cut short', 'pause:worker-1;forMs=9000@8000,resume:worker-1@10000', [[8, 2]]],
    ['two outages', 'outage@8000,recover@9000,outage@20000', [[8, 1], [20]]],
    [
      'a drag up and a drag down',
      'set:processingMs=750@8000,set:processingMs=900@8300,set:processingMs=600@20000,set:processingMs=500@20300',
      [[8, 12]],
    ],
    ['a brief setting', 'set:failureProbability=0.5@8000,set:failureProbability=0@9000', [[8, 1]]],
    [
      'a setting above another',
      'set:processingMs=750@8000,set:processingMs=900@12000,set:processingMs=750@16000,set:processingMs=500@20000',
      [
        [8, 12],
        [12, 4],
      ],
    ],
    ['a fix that is switched off again', 'set:idempotent=true@8000,set:idempotent=false@18000', [[8, 10]]],
    [
      'a partition that is narrowed just before it heals',
      'partition:worker-1~worker-2/rest@8000,partition:worker-1/rest;id=partition-1@14000,heal@14500',
      [[8, 6.5]],
    ],
    ['a cut and its repair', 'cut:worker-1;broker@8000,mend:broker;worker-1@11000', [[8, 3]]],
    ['a restart of another process', 'crash:worker-1@8000,restart:worker-2@12000', [[8], [12]]],
  ])('has the time and duration of %s', (_, actions, seconds) => {
    const spans = listSpans(open(actions));
    expect(
      spans.map(({ atMs, durationMs }) => (durationMs ? [atMs, durationMs] : [atMs]).map((ms) => ms / 1_000)),
    ).toEqual(seconds);
  });
});

describe('a field', () => {
  const store = { do: 'slow', target: 'photo-store' };
  const rate = { do: 'set', parameter: 'failureProbability' };
  it.each<[string, string, string, readonly ScenarioEntry[]]>([
    ['slow:photo-store;4@7000', 'Times slower', '12x', [{ atMs: 7_000, ...store, factor: 12 }]],
    ['slow:photo-store;4@7000', 'Duration', '40', [{ atMs: 7_000, ...store, factor: 4, forMs: 40_000 }]],
    ['slow:photo-store;4@7000,slow:photo-store;1@12000', 'Duration', '', [{ atMs: 7_000, ...store, factor: 4 }]],
    [
      'outage@7000,recover@9000',
      'Time',
      '1m',
      [
        { atMs: 60_000, do: 'outage' },
        { atMs: 62_000, do: 'recover' },
      ],
    ],
    [
      'set:failureProbability=0.5@7000',
      'Duration',
      '2,5 s',
      [
        { atMs: 7_000, ...rate, value: 0.5 },
        { atMs: 9_500, ...rate, value: 0 },
      ],
    ],
    ['set:failureProbability=0.5@7000', 'Failure rate', '35%', [{ atMs: 7_000, ...rate, value: 0.35 }]],
    ['set:idempotent=true@7000', 'Time', '0', [{ atMs: 0, do: 'set', parameter: 'idempotent', value: true }]],
  ])('of %s, %s, takes “%s”', (actions, label, text, value) => {
    expect(type(open(actions), label, text)).toEqual({ ok: true, value });
  });

  it.each([
    ['0:00.900', 900],
    ['0:00,900', 900],
    ['1:05', 65_000],
    ['1:00:02.5', 3_602_500],
    ['0,750', 750],
    ['0,750 s', 750],
    ['1,5 min', 90_000],
  ])('reads the time “%s”', (text, atMs) => {
    expect(type(open('slow:photo-store;4@7000'), 'Time', text)).toMatchObject({ value: [{ atMs }] });
  });

  it('changes how long a cache restart takes, which needs a duration of at most an hour', () => {
    const run = open('restartCache:8000@7000', 'web-app');
    expect(type(run, 'Duration', '2 min')).toEqual({
      ok: true,
      value: [{ atMs: 7_000, do: 'restartCache', forMs: 120_000 }],
    });
    expect(['', '0', '2 h'].filter((text) => type(run, 'Duration', text).ok)).toEqual([]);
  });

  it('changes a number that a fix also sets', () => {
    expect(type(open('set:workers=8@7000'), 'Workers', '12')).toMatchObject({ value: [{ value: 12 }] });
  });

  it('aims a fault and its new end at the process that a role stood for', () => {
    expect(type(open('crash:leader@3000', 'raft'), 'Duration', '500ms')).toMatchObject({
      value: [
        { atMs: 3_000, do: 'crash', target: 'server-2' },
        { atMs: 3_500, do: 'restart', target: 'server-2' },
      ],
    });
  });

  it.each([
    ['slow:photo-store;4@7000', 'Times slower', ['', 'abc', '0', '1', '1001', '1,000']],
    ['slow:photo-store;4@7000', 'Time', ['', '-1', '25h', '0:75', '1:', '1,500']],
    ['slow:photo-store;4@7000', 'Duration', ['0', '24h']],
    ['set:failureProbability=0.5@7000', 'Failure rate', ['0', '101']],
    ['outage@7000,recover@9000,outage@20000,recover@30000', 'Duration', ['15']],
  ])('of %s, %s, refuses %j', (actions, label, texts) => {
    expect(texts.filter((text) => type(open(actions), label, text).ok)).toEqual([]);
  });
});

it('lists every entry of the library once, and gives a valid run whichever field changes', () => {
  for (const scenario of catalogue.presets) {
    const run = toRun(scenario);
    const spans = listSpans(run);
    expect(spans.flatMap(({ entries }) => entries).length, scenario.preset).toBe(scenario.script.length);
    for (const span of spans.slice(0, 5))
      for (const field of listFields(run, span)) {
        const value = Math.min(field.max, (field.value ?? 0) + (field.isInteger ? 1 : field.scale));
        const edit = editSpan(run, span, field.toChange(value), () => undefined);
        if (!edit.ok) continue;
        const others = scenario.script.filter((entry) => !span.entries.includes(entry));
        const script = [...others, ...edit.value].sort((a, b) => a.atMs - b.atMs);
        expect(checkChange(run.world, { ...scenario, script, untilMs: DAY_MS }), scenario.preset).toMatchObject({
          ok: true,
        });
      }
  }
});
