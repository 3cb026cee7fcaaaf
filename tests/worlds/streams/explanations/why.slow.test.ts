import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { RunHistory } from '#engine/narration/runHistory.ts';
import { answerFromTrace, formatAnswer, type WhySubject } from '#engine/narration/why.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { explain } from '#runs/analysis/explain.ts';
import { recordRun } from '#runs/analysis/record.ts';
import { getExplanations } from '#worlds/registry/explanations.ts';
import { catalogue } from '#worlds/streams/play.ts';
import { askWhy, createScenario } from '../../../support/askWhy.ts';
import { lawOptions } from '../../../support/generatedScenario.ts';
import { arbitraryUserInteraction, playUserInteraction } from '../../../support/userInteractions.ts';
import { runUpTo } from '../../../support/whyParsing.ts';
import { findFalseClaims } from '../../../support/whyVerifiers.ts';

const world = catalogue.worlds[0]!;

const preset = (id: string): Scenario => ({
  ...getSideScenario(catalogue.presets.find((one) => one.preset === id)!, 'first'),
  untilMs: 30_000,
});
const custom = (parameters: Scenario['parameters'], ...script: Scenario['script']): Scenario => ({
  ...getSideScenario(createScenario('streams', parameters, script), 'first'),
  untilMs: 30_000,
});
const photo = (id: number): WhySubject => ({ kind: 'job', id });
const processAt = (id: string): WhySubject => ({ kind: 'address', id });
const crash = (atMs: number, target = 'consumer-1') => ({ atMs, do: 'crash', target }) as const;

const getEntries = (scenario: Scenario, kind: string) =>
  recordRun(scenario, world).entries.filter((entry) => entry.kind === kind);
const getRepeatedIds = (scenario: Scenario) =>
  getEntries(scenario, 'effectApplied')
    .filter(({ data }) => data.times === 2)
    .map(({ data }) => Number(data.itemId));
const firstEntry = (scenario: Scenario, kind: string): WhySubject => ({
  kind: 'entry',
  id: getEntries(scenario, kind)[0]!.id,
});
const tell = (scenario: Scenario, about: WhySubject, atMs = 30_000) => askWhy(scenario, about, atMs).join(' ');

/** The last answer, with its question and its cause. */
function askInFull(scenario: Scenario, about: WhySubject, atMs = 30_000): string {
  const atMicros = atMs * 1_000;
  return formatAnswer([...explain(scenario, world, { about, atMicros, knownMicros: atMicros })].at(-1)!).join(' ');
}

describe('a record that is processed twice', () => {
  it('names who did it, the fault, the missing commit and the next owner', () => {
    const text = askInFull(preset('crash-before-commit'), photo(8));
    expect(text).toMatch(
      /processed twice\? Consumer 1 crashed at 9.5 s.* Record 8 wasn’t committed when consumer 2 got .* consumers 1 and 2 both processed record 8.* the crash of consumer 1/,
    );
  });

  it.each([4_750, 5_650, 9_500, 10_400])(
    'is announced after a kill at %i ms, for just the records that it happens to',
    (atMs) => {
      const scenario = custom({ commit: 'auto' }, crash(atMs));
      const knownMicros = (atMs + 500) * 1_000;
      const run = new RunHistory(recordRun({ ...scenario, untilMs: atMs + 500 }, world));
      const announced = Array.from({ length: 20 }, (_, index) => index + 1).filter((id) =>
        answerFromTrace(
          { about: photo(id), atMicros: knownMicros, knownMicros },
          run,
          getExplanations('streams').reasons,
        )?.answer.question.includes('be processed twice'),
      );
      expect(announced).toEqual(getRepeatedIds(scenario).sort((a, b) => a - b));
    },
  );

  it.each([photo(8), processAt('consumer-1')])('is announced before it happens, by asking about $id', (about) => {
    const text = askInFull(preset('crash-before-commit'), about, 10_000);
    expect(text).toMatch(/The next owner/);
  });

  it('blames a reset, not the stop before it', () => {
    expect(tell(preset('replay'), photo(1))).toMatch(
      /^The offset of partition 0 was reset to 0 at 8 s\. So consumer 1 processed record 1 again\.$/,
    );
  });

  it('blames an unanswered request', () => {
    const scenario = custom({}, { atMs: 2_000, do: 'cut', from: 'result-store', to: 'consumer-1', bothWays: false });
    const text = askInFull({ ...scenario, untilMs: 6_000 }, photo(getRepeatedIds(scenario)[0]!), 6_000);
    expect(text).toMatch(/link from the .* to consumer 1 broke at 2 s.* sent the result of record \d+ again/);
  });
});

describe('a lost record', () => {
  it.each([
    [
      'a commit before the work',
      custom({ commit: 'before' }, crash(5_800)),
      0,
      /committed past record .* before it was processed.* crashed at 5.8 s/,
    ],
    ['a skip', custom({ poisonItems: [3], onFailure: 'skip' }), 0, /poison message.* skipped it/],
    ['the retention', preset('overtaken'), 0, /keeps a record for only 8 s, so it deleted/],
    ['the jump to the end', preset('overtaken'), -1, /“Latest”, so it jumped to the log’s end/],
  ])('is explained by %s', (_, scenario, index, expected) => {
    const text = askInFull(scenario, photo(Number(getEntries(scenario, 'jobLost').at(index)!.data.itemId)));
    expect(text).toMatch(expected);
  });
});

it('blames a wiped log for the records that were in it', () => {
  const scenario = custom({}, crash(2_000), crash(5_000, 'broker'), { atMs: 5_500, do: 'wipeDisk', target: 'broker' });
  expect(tell(scenario, { kind: 'promise', id: 'noJobLost' })).toMatch(
    /^The disk of the broker was wiped at 5.5 s\. Record \d+ was waiting/,
  );
});

it('blames a long wait on the rebalance that stopped its partition, whoever held that up', () => {
  const parameters = {
    sessionTimeoutMs: 25_000,
    maxPollIntervalMs: 25_000,
    itemCount: 3,
    arrivalRatePerSecond: 0.5,
    partitions: 1,
  };
  const scenario = custom(parameters, crash(1_000, 'consumer-2'), {
    atMs: 1_100,
    do: 'set',
    parameter: 'consumers',
    value: 3,
  });
  expect(tell(scenario, { kind: 'promise', id: 'noLongWait' })).toMatch(
    /Consumer 3 joined .* waited for consumer 2.* Consumer 2 crashed at 1 s/,
  );
});

it('has verifiers that notice a wrong sum, time, record or owner', () => {
  const scenario = preset('rebalance-loop');
  const atMicros = 30_000_000;
  const [answer] = explain(scenario, world, {
    about: { kind: 'promise', id: 'eachJobTakesEffectOnce' },
    atMicros,
    knownMicros: atMicros,
  });
  const now = runUpTo(scenario, world, atMicros);
  const check = (right: string | RegExp, wrong: string) =>
    findFalseClaims(
      { ...answer!, steps: answer!.steps.map((step) => ({ ...step, text: step.text.replace(right, wrong) })) },
      now,
    );
  expect(check('', '')).toEqual([]);
  expect(check('4 × 1.4', '4 × 1.5')).not.toEqual([]);
  expect(check(/\{\d+\}/, '{0}')).not.toEqual([]);
  expect(check('Record 7 wasn’t', 'Record 1 wasn’t')).not.toEqual([]);
  expect(check(/So consumer \d/, 'So consumer 4')).not.toEqual([]);
});

describe('the max poll interval', () => {
  const loop = preset('rebalance-loop');
  const SUM = '4 × 1.4 s is over 5 s';

  it('is in the answer about every broken promise, consumer and the coordinator of the loop', () => {
    const promises = recordRun(loop, world).broken.map(({ id }): WhySubject => ({ kind: 'promise', id }));
    expect(promises.length).toBeGreaterThan(1);
    for (const about of [
      ...promises,
      processAt('consumer-2'),
      processAt('coordinator'),
      firstEntry(loop, 'commitRefused'),
    ])
      expect(tell(loop, about)).toContain(SUM);
  });

  it('adds up the real times when the work changes during a batch', () => {
    const fetched = getEntries(loop, 'batchFetched').find(({ atMicros }) => atMicros > 11_000_000)!;
    const slower = {
      atMs: fetched.atMicros / 1_000 + 2_000,
      do: 'set',
      parameter: 'processingMs',
      value: 2_000,
    } as const;
    const scenario = { ...loop, script: [...loop.script, slower] };
    expect(tell(scenario, firstEntry(scenario, 'pollIntervalExceeded'))).toContain('2 × 1.4 s + 2 × 2.2 s is over 5 s');
  });

  it('counts the commit if the work alone fits', () => {
    const scenario = { ...loop, parameters: { ...loop.parameters, maxPollIntervalMs: 5_700 } };
    expect(tell(scenario, firstEntry(scenario, 'pollIntervalExceeded'))).toContain(
      '4 × 1.4 s + 200 ms for the commit is over 5.7 s',
    );
  });
});

it.each([
  ['six-consumers', processAt('consumer-5'), 20_000, /6 members, but the topic only 3 partitions/],
  ['hot-key', processAt('consumer-2'), 25_000, /Partition 0 has a lag of \d+, but belongs to consumer 1/],
  ['hot-key', photo(66), 25_000, /can’t keep up with partition 0.* Record 66 waits for consumer 1/],
  ['hot-key', photo(1), 5_000, /The hash of its key, “Ada”, picks partition 0/],
  ['one-more-joins', processAt('coordinator'), 20_000, /Consumer 3 joined .* waited for consumer \d/],
  ['rolling-deploy', processAt('coordinator'), 30_000, /After a restart, it counts as a new member/],
  ['poison-record', photo(11), 20_000, /Record 8 is a poison message/],
  ['retry-topic', photo(14), 20_000, /overtake record 8\? .* retry topic/],
  ['zombie', photo(8), 30_000, /frozen at .* session timeout.* wasn’t committed/],
])('explains %s', (id, about, atMs, expected) => {
  const text = askInFull(preset(id), about, atMs);
  expect(text).toMatch(expected);
});

describe('an incident', () => {
  const WAIT: WhySubject = { kind: 'promise', id: 'noLongWait' };
  const set = (atMs: number, parameter: string, value: number) => ({ atMs, do: 'set', parameter, value });
  const restart = (atMs: number, target = 'consumer-1') => ({ atMs, do: 'restart', target });

  it('a long wait is not blamed on a commit that was refused after it', () => {
    const text = tell({ ...custom({}, set(6_000, 'processingMs', 3_000)), untilMs: 35_000 }, WAIT, 35_000);
    expect(text).toContain('Only one consumer reads a partition');
    expect(text).not.toContain('refused');
  });

  it('a quick restart costs the whole session timeout', () => {
    const scenario = custom({ sessionTimeoutMs: 45_000, maxPollIntervalMs: 300_000 }, crash(9_000), restart(11_000));
    expect(tell(scenario, WAIT)).toContain('stays in the group for the session timeout of 45 s');
    expect(tell(scenario, photo(20))).toContain('crashed at 9 s. It is back as a new member, but its old session');
  });

  it('without the coordinator, the consumers wait for their commits', () => {
    const scenario = custom({}, crash(6_000, 'coordinator'), restart(22_000, 'coordinator'));
    expect(tell(scenario, WAIT)).toMatch(
      /^The coordinator crashed at 6 s\. That lasted 16 s\..* Consumer 1 sent a commit at 6\.3 s/,
    );
    expect(tell(scenario, photo(12), 12_000)).toContain('consumer 2, which waits for its commit');
  });

  it('a cooperative member is removed for a batch that outlasts its session', () => {
    const parameters = { assignor: 'cooperativeSticky', processingMs: 1_800, arrivalRatePerSecond: 100, itemCount: 90 };
    const scenario = custom({ ...parameters, consumers: 1, maxPollIntervalMs: 30_000 }, set(5_000, 'consumers', 2));
    const removal = firstEntry(scenario, 'memberRemoved');
    expect(tell(scenario, removal)).toMatch(/was in a batch when the answer to its join came .* no heartbeats/);
    expect(tell(scenario, firstEntry(scenario, 'assignmentDeferred'))).toContain('until its next poll');
    expect(tell(scenario, firstEntry(scenario, 'commitFailed'))).toContain('its join was pending');
    expect(tell(scenario, photo(getRepeatedIds(scenario)[0]!))).toContain('no heartbeats');
  });

  it('the last member’s leaving begins a rebalance', () => {
    const scenario = custom({ consumers: 1 }, { atMs: 3_000, do: 'terminate', target: 'consumer-1' });
    const { id } = getEntries(scenario, 'rebalanceCompleted')[1]!;
    expect(tell(scenario, { kind: 'entry', id })).toMatch(/left the group .* began a rebalance/);
  });

  it('static members don’t end the loop of a slow batch', () => {
    const loop = preset('rebalance-loop');
    const scenario = { ...loop, parameters: { ...loop.parameters, staticMembers: true } };
    expect(tell(scenario, firstEntry(scenario, 'commitRefused'))).toMatch(
      /4 × 1.4 s is over 5 s.*given up its generation/,
    );
  });

  it('the coordinator doesn’t hear of a static member’s scale-in', () => {
    const scenario = custom({ staticMembers: true, consumers: 3 }, set(5_000, 'consumers', 2));
    expect(tell(scenario, processAt('coordinator'), 9_000)).toMatch(/lowered at 5 s.* the session times out/);
  });

  it('a dead letter is not blamed on a crash that only repeated it', () => {
    const scenario = custom({ onFailure: 'deadLetter', poisonItems: [8], commit: 'auto' }, crash(9_000));
    const text = askInFull(scenario, photo(8));
    expect(text).toContain('Record 8 is a poison message. It went to the dead-letter topic');
    expect(text).not.toContain('crash');
  });

  it('without an offset reset, the losses go on', () => {
    const script = [
      { atMs: 4_000, do: 'stopAll' },
      { atMs: 14_000, do: 'startAll' },
    ];
    const scenario = custom({ retentionMs: 6_000, offsetReset: 'none' }, ...script);
    expect(tell(scenario, { kind: 'promise', id: 'noJobLost' })).toContain('The offset reset is “None”');
  });
});

it('answers truly about the first and last entry of each kind, and about every record, under random user actions', async () => {
  const problems = (await fc.sample(arbitraryUserInteraction(catalogue.presets), lawOptions(8, 402))).flatMap(
    (interaction) => {
      const untilMs = Math.round(Math.min(40_000, interaction.scenario.untilMs * interaction.asked));
      const [scenario, atMicros] = [{ ...playUserInteraction(interaction, world), untilMs }, untilMs * 1_000];
      const [run, now] = [new RunHistory(recordRun(scenario, world)), runUpTo(scenario, world, atMicros)];
      const getKind = ({ kind, data }: TraceEntry) =>
        kind === 'messageSent' ? JSON.stringify(data.message).split(',')[0] : kind;
      const noted = run.recorded.entries.filter(({ kind }) => kind in getExplanations('streams').reasons.entry);
      const samples = [noted, noted.toReversed()].flatMap((entries) => [
        ...new Map(entries.map((entry) => [getKind(entry), entry.id])).values(),
      ]);
      const subjects = [
        ...samples.map((id): WhySubject => ({ kind: 'entry', id })),
        ...run
          .all('itemCreated')
          .slice(0, 60)
          .map(({ data }) => photo(Number(data.itemId))),
      ];
      return subjects.flatMap((about) => {
        const traced = answerFromTrace(
          { about, atMicros, knownMicros: atMicros },
          run,
          getExplanations('streams').reasons,
        );
        if (traced === undefined) return [`no answer about ${JSON.stringify(about)}`];
        // Without a reason of its own, an entry is explained in the log's words.
        return about.kind === 'entry' && traced.entry === undefined ? [] : findFalseClaims(traced.answer, now);
      });
    },
  );
  expect(problems).toEqual([]);
});
