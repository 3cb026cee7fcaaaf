import { describe, expect, test } from 'vitest';
import { isKernelEntry, isKind } from '#engine/simulation/kernel/trace.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { narrate } from '#runs/analysis/narrate.ts';
import { recordRunCached } from '#runs/analysis/recordRunCached.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { formatStreamsMessage } from '#worlds/streams/explanations/messageSummaries.ts';
import type { StreamsMessage } from '#worlds/streams/model/protocol/messages.ts';
import { findFalseCaptions } from '../../laws/claims/findFalseCaptions.ts';
import { getNarration } from '../../support/sharedRuns.ts';

const world = getWorld('streams')!;
const presets = catalogue.presets.filter((preset) => preset.world === world.id);

function getScenario(id: string, parameters: Scenario['parameters'] = {}, changes: Partial<Scenario> = {}): Scenario {
  const preset = presets.find((one) => one.preset === id)!;
  const untilMs = Math.min(preset.untilMs, 40_000);
  return { ...preset, untilMs, ...changes, parameters: { ...preset.parameters, ...parameters } };
}

/** The longest text that the scheduler makes by joining two sentences. */
const MAX_LENGTH = 120;

test.each<[string, Scenario['parameters'], string[]]>([
  [
    'crash-before-commit',
    {},
    ['not committed yet', 'will be processed again', 'Nobody has noticed', 'was removed', 'takes over', 'second time'],
  ],
  ['replay', {}, ['no members', 'finished records again', 'second time']],
  ['replay', { idempotent: true }, ['finished records again', 'ignored the result']],
  ['six-consumers', {}, ['Consumers 4, 5 and 6 have nothing to read']],
  ['hot-key', {}, ['Ada’s records all go to partition 0']],
  ['one-more-joins', {}, ['All must give up', 'to finish its batch', 'The rebalance is over']],
  [
    'one-more-joins',
    { assignor: 'cooperativeSticky' },
    ['keep working', 'must stop and move', 'Consumer 3 takes over'],
  ],
  [
    'one-more-joins',
    { assignor: 'cooperativeSticky', processingMs: 1_800, arrivalRatePerSecond: 10 },
    ['sends no heartbeats', 'was removed'],
  ],
  ['rebalance-loop', {}, ['exceeded the max poll interval', 'was refused', 'takes 5.6 s', 'counts as not processed']],
  ['zombie', {}, ['Nobody has noticed', 'was removed', 'now belongs to consumer 2', 'was refused']],
  ['rolling-deploy', {}, ['consumer 1 left', 'The sixth rebalance']],
  ['rolling-deploy', { staticMembers: true }, ['back without a rebalance']],
  ['poison-record', {}, ['will be retried', 'Cleo’s']],
  ['poison-record', { onFailure: 'skip' }, ['Record 8 is lost: it was skipped']],
  ['retry-topic', {}, ['copied to the retry topic', 'Ben’s record 14 has overtaken record 8']],
  [
    'overtaken',
    {},
    [
      'deleted by the retention',
      'to the end of the log',
      '12 more records are lost: they were skipped by the jump',
      'The lag is small again',
    ],
  ],
])('the captions of %s with %o report its events, truthfully and in order', (id, parameters, beats) => {
  const scenario = getScenario(id, parameters);
  const { captions } = getNarration(scenario);
  expect(captions.map(({ text }) => text).join('\n')).toMatch(new RegExp(beats.join('.*'), 's'));
  expect(captions.filter(({ text }) => text.length > MAX_LENGTH || /\b(job|worker)/i.test(text))).toEqual([]);
  expect(findFalseCaptions(scenario, captions)).toEqual([]);
});

describe.each(['auto', 'after', 'before', 'background'])('a crash with commit %s', (commit) => {
  test.each([5_300, 7_150, 8_480, 9_050, 9_620])(
    'at %i ms is told with exactly the records that are processed again',
    (atMs) => {
      const script = [{ atMs, do: 'crash', target: 'consumer-1' }];
      const scenario = getScenario('crash-before-commit', { commit, itemCount: 15 }, { script, untilMs: 22_000 });
      const { text } = getNarration(scenario).captions.find((caption) => caption.atMs === atMs)!;
      const foretold = /Records? (.*) will be processed again/.exec(text)?.[1]?.match(/\d+/g) ?? [];
      const repeated = recordRunCached(scenario, world).entries.flatMap(({ kind, data }) =>
        kind === 'effectApplied' && data.times === 2 ? [String(data.itemId)] : [],
      );
      expect(foretold.toSorted()).toEqual(repeated.toSorted());
    },
  );
});

test('a crash before any work says why no record is repeated', () => {
  const script = [{ atMs: 0.001, do: 'crash', target: 'consumer-1' }];
  const scenario = getScenario('crash-before-commit', {}, { script, untilMs: 5_000 });
  const { captions } = getNarration(scenario);
  expect(captions.map(({ text }) => text)).toContain(
    'Consumer 1 crashes. It had not worked on any record, so it leaves nothing to repeat.',
  );
  expect(findFalseCaptions(scenario, captions)).toEqual([]);
});

test('the caption of a crash offers Why? for a record that will be processed again', () => {
  const { captions } = narrate(getScenario('crash-before-commit'), world);
  expect(captions.find(({ text }) => text.includes('crashes'))?.about).toEqual({ kind: 'job', id: 8 });
});

test('the timeline shows that nobody notices a crash until the removal, and then the rebalance', () => {
  const { bands, entries } = recordRunCached(getScenario('crash-before-commit'), world);
  const [crashed, removed, completed] = ['crashed', 'memberRemoved', 'rebalanceCompleted'].map(
    (kind) => entries.findLast((entry) => entry.kind === kind)!.atMicros,
  );
  expect(bands.filter(({ kind }) => kind !== 'down')).toMatchObject([
    { words: 'nobody notices', fromMicros: crashed, toMicros: removed },
    { kind: 'rebalance', because: 'consumer 1 was removed', fromMicros: removed, toMicros: completed },
  ]);
});

test('a clean stop is noticed at once, unless the member is static', () => {
  const count = (staticMembers: boolean, kind: string) =>
    recordRunCached(getScenario('rolling-deploy', { staticMembers }), world).bands.filter((band) => band.kind === kind)
      .length;
  expect([count(false, 'unnoticed'), count(false, 'rebalance')]).toEqual([0, 6]);
  expect([count(true, 'unnoticed'), count(true, 'rebalance')]).toEqual([3, 0]);
});

test('every fact and message of the library is put into plain words', () => {
  const texts = presets
    .flatMap(({ preset }) => recordRunCached(getScenario(preset!), world).entries)
    .flatMap((entry) => {
      if (isKind(entry, 'messageSent')) return formatStreamsMessage(entry.data.message as StreamsMessage);
      return world.describeEntry(entry)?.text ?? (isKernelEntry(entry) ? [] : `undefined for ${entry.kind}`);
    });
  expect([...new Set(texts)].filter((text) => /undefined|[a-z][A-Z]|\w-\d|\b(job|worker)|the the/.test(text))).toEqual(
    [],
  );
});
