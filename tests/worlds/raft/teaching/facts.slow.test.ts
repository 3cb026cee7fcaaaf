import { describe, expect, it } from 'vitest';
import { formatDuration } from '#common/format/duration.ts';
import { sumBy } from '#common/utils/math.ts';
import { drawResult } from '#engine/scene/result/drawResult.ts';
import type { ResultFact } from '#engine/scene/result/fact.ts';
import { isFactEntry, readFacts } from '#engine/scene/result/readFacts.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { facts as raftFacts } from '#worlds/raft/explanations/result/index.ts';
import { world } from '#worlds/raft/world.ts';
import { catalogue } from '#worlds/registry/library.ts';
import type { MetricId } from '#worlds/registry/metricIds.ts';
import { randomClusterParameters } from '../../../support/raftChaos.ts';
import { getPreset, getStill } from '../../../support/stills.ts';

function run(scenario: Scenario) {
  const entries: TraceEntry[] = [];
  const onEntry = (entry: TraceEntry) => void (isFactEntry(raftFacts, entry) && entries.push(entry));
  const { measures, promises } = runScenario(scenario, world, { onEntry });
  const untilMicros = scenario.untilMs * 1_000;
  const facts = readFacts(raftFacts, entries, untilMicros, scenario.parameters);
  const ofKind = (kind: string) => facts.filter((fact) => fact.kind === kind);
  const getFigure = (id: MetricId) => Number(measures[id]);
  return { facts, untilMicros, ofKind, getFigure, promises };
}

function getFactsAtVerdict(preset: string) {
  const { still, moment } = getStill(raftFacts, { scenario: getPreset(preset), evidence: undefined });
  const ofKind = (kind: string): ResultFact[] => still.runs[0]!.facts.filter((fact) => fact.kind === kind);
  return { ofKind, getMetric: (id: MetricId) => Number(moment.metrics!.get(id)!.value) };
}

const library = catalogue.presets.filter((preset) => preset.world === world.id);
const chaos = getPreset('chaos-raft');
const randomRuns = [1, 2, 3, 4, 5, 6].map((seed) => ({
  ...chaos,
  preset: `random cluster ${seed}`,
  seed,
  untilMs: 2_500,
  parameters: { ...chaos.parameters, ...randomClusterParameters(seed) } as Scenario['parameters'],
}));

describe('Raft’s facts', () => {
  it.each([...library, ...randomRuns])('agree with the metrics and invariants of $preset', (scenario) => {
    const { facts, untilMicros, ofKind, getFigure, promises } = run({
      ...scenario,
      untilMs: Math.min(scenario.untilMs, 3_000),
    });
    expect(ofKind('leader')).toHaveLength(getFigure('termsLed'));
    expect(ofKind('candidate')).toHaveLength(getFigure('elections'));
    const twoLeaders = ofKind('twoLeaders').filter(({ toMicros }) => toMicros === untilMicros);
    expect(twoLeaders.length > 0).toBe(getFigure('leadersNow') > 1);
    expect(ofKind('stepDown')).toHaveLength(getFigure('stepDowns'));
    expect(Number(/\d+/.exec(ofKind('lostTerms')[0]?.label ?? '0'))).toBe(getFigure('termsWithoutLeader'));
    const truncated = sumBy(ofKind('truncation'), ({ label }) => Number(/(\d+) entr/.exec(label)?.[1] ?? 1));
    expect(truncated).toBe(getFigure('discardedEntries'));
    if (ofKind('staleRead').length > 0) expect(promises.find(({ id }) => id === 'linearizable')!.kept).toBe(false);
    expect(
      facts.filter(({ fromMicros, toMicros = fromMicros }) => toMicros < fromMicros || toMicros > untilMicros),
    ).toEqual([]);
    const runs = [{ facts, untilMicros }];
    const stage = { size: { width: 366, height: 280 }, minFontPx: 12 };
    expect(drawResult({ world: raftFacts, evidence: undefined, runs, isDecided: false, ...stage }).lines).not.toEqual(
      [],
    );
  });

  it.each(['at-most-once', 'at-least-once', 'exactly-once', 'lost-reply'])(
    'count the jobs of %s like the queue',
    (preset) => {
      const { ofKind, getFigure } = run(getPreset(preset));
      expect(ofKind('repeat')).toHaveLength(getFigure('jobsDoneTwice'));
      expect(ofKind('outcome')).toHaveLength(getFigure('jobsDone'));
      expect(ofKind('lostJob')).toHaveLength(getFigure('jobsSubmitted') - getFigure('jobsDone'));
    },
  );

  it('recognise only the retry whose first attempt had arrived', () => {
    expect(
      run(getPreset('exactly-once'))
        .ofKind('recognised')
        .map(({ job }) => job),
    ).toEqual([3]);
    expect(run(getPreset('at-least-once')).ofKind('recognised')).toEqual([]);
  });

  it('state the same time without a leader as the verdict', () => {
    const { ofKind, getMetric } = getFactsAtVerdict('kill-the-leader-scripted');
    const duration = formatDuration(getMetric('leaderlessLastMs') * 1_000);
    expect(ofKind('leaderless')[0]!.sentence).toBe(
      `Server 1 crashed. Server ${getMetric('leader')} was elected ${duration} later.`,
    );
  });

  it('state the same commit latency as the verdict', () => {
    const { ofKind, getMetric } = getFactsAtVerdict('three-continents');
    const commit = ofKind('roundTripPart').findLast(({ shape }) => shape === 'solid')!;
    expect(commit.result).toBe(`${Math.round(getMetric('commitLatencyLastMs'))} ms`);
  });

  it('name the entry that both servers of the minority truncate', () => {
    const truncations = getFactsAtVerdict('minority-writes').ofKind('truncation');
    expect(truncations.map(({ process, label, column }) => `${column}: ${process} ${label}`).sort()).toEqual([
      'Minority side: server-1 truncates x=1',
      'Minority side: server-5 truncates x=1',
    ]);
  });

  it('list a read before the write whose OK it did not wait for, and do not call it stale', () => {
    const preset = getPreset('stale-read');
    const script = preset.script.map((entry) => (entry.do === 'read' ? { ...entry, atMs: 965 } : entry));
    const { facts, promises } = run({ ...preset, script });
    const lines = facts.filter(({ kind }) => ['write', 'read', 'staleRead'].includes(kind));
    expect(promises.find(({ id }) => id === 'linearizable')!.kept).toBe(true);
    expect(lines.map(({ kind, result }) => `${kind} ${result}`)).toEqual(['write OK', 'read gets x=1', 'write OK']);
  });
});
