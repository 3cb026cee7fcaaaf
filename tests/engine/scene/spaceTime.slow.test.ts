import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { overlap } from '#engine/scene/parts/box.ts';
import { estimateTextWidth } from '#engine/scene/parts/text.ts';
import type { SceneDescription } from '#engine/scene/sceneDescription.ts';
import { getBandLabelBoxes, getLaneBands } from '#engine/scene/spaceTime/bands.ts';
import { buildCausalChain, getChainTimeSpan, placeChainLabels } from '#engine/scene/spaceTime/causalChain.ts';
import {
  createTimeScale,
  getTimeAxis,
  type LaneLayout,
  layoutLanes,
  sortByProcessKind,
  toDiagramPoint,
} from '#engine/scene/spaceTime/lanes.ts';
import type { LaneDescription, LaneWorld } from '#engine/scene/spaceTime/laneWorld.ts';
import { type DrawingOptions, layoutMessageLines, SYMBOL_SIZES } from '#engine/scene/spaceTime/messageLines.ts';
import { findOtherEnd, hitTestDiagram, nearestStop, nextStop } from '#engine/scene/spaceTime/navigation.ts';
import { placeDiagramOverlay } from '#engine/scene/spaceTime/placeDiagramOverlay.ts';
import {
  createTimeWindow,
  getTimeTicks,
  getWindowWidth,
  revealRange,
  scrollToPlayhead,
  type TimeWindow,
  windowAround,
  zoomWindow,
} from '#engine/scene/spaceTime/timeWindow.ts';
import { getLastPartition, TraceSegment } from '#engine/scene/spaceTime/traceSegment.ts';
import {
  createAddress,
  createSimulation,
  type Simulation,
  type TraceEntry,
  type WorldView,
} from '#engine/simulation/kernel/index.ts';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import { toKernelScript } from '#engine/simulation/scenarios/scenario.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { worldLoaders } from '#worlds/registry/loaders.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { stages } from '../../support/stages.ts';

const viewport = fc
  .record({
    size: fc.record({ width: fc.integer({ min: 320, max: 2000 }), height: fc.integer({ min: 320, max: 1100 }) }),
    unit: fc.constantFrom(1, 1.3, 1.8),
    insets: fc.record({ top: fc.integer({ min: 0, max: 90 }), bottom: fc.integer({ min: 0, max: 90 }) }),
  })
  .map((one) => ({ ...one, axis: one.size.width > one.size.height ? ('x' as const) : ('y' as const) }));

const processes = fc
  .record({ workers: fc.integer({ min: 1, max: 60 }), others: fc.subarray(['broker', 'result-store', 'photo-store']) })
  .map(({ workers, others }) => [
    ...others,
    ...Array.from({ length: workers }, (_, k) => createAddress('worker', k + 1)),
  ]);

describe('lanes', () => {
  it('stay inside the diagram, without overlapping lanes or names', async () => {
    await fc.assert(
      fc.property(viewport, processes, (given, addresses) => {
        const { size, insets, axis } = given;
        const lanes = layoutLanes(addresses, given, axis, { getName: laneDescriptions['work-queue']!.shortName });
        const [long, broad] = axis === 'x' ? [size.width, size.height] : [size.height, size.width];
        expect(lanes.start).toBeGreaterThan(0);
        expect(lanes.end).toBeGreaterThan(lanes.start);
        expect(lanes.end).toBeLessThanOrEqual(long);
        expect(lanes.lanes.map(({ address }) => address)).toEqual(addresses);
        expect(lanes.bandPx).toBeLessThan(lanes.step);
        expect(lanes.lanes[0]!.at - lanes.bandPx / 2).toBeGreaterThanOrEqual(axis === 'x' ? insets.top : 0);
        expect(lanes.lanes.at(-1)!.at + lanes.bandPx / 2).toBeLessThanOrEqual(
          broad - (axis === 'x' ? insets.bottom : 0),
        );
        const named = lanes.lanes.filter(({ name }) => name !== undefined);
        expect(named.length).toBeGreaterThan(0);
        for (const [k, { at }] of named.slice(1).entries())
          expect(at - named[k]!.at).toBeGreaterThanOrEqual(axis === 'x' ? lanes.fontPx : 20);
        if (axis === 'x')
          for (const { name } of named) expect(estimateTextWidth(name!, lanes.fontPx, true)).toBeLessThan(lanes.start);
      }),
    );
  });

  it.each(catalogue.presets.filter(isPlaygroundPreset))(
    'of $preset have whole names and symbols on a phone',
    ({ world, preset }) => {
      const run = runPreset(stages[world]!, preset!, 700);
      const addresses = [...new Set(run.told.flatMap(({ participants }) => [...participants]))];
      const getName = (address: string) => laneDescriptions[world]!.shortName(address, run.simulation.view);
      for (const [width, height] of [
        [390, 410],
        [390, 260],
        [360, 360],
        [360, 240],
        [345, 290],
        [508, 300],
        [430, 560],
      ] as const) {
        const phone = { ...PHONE, size: { width, height }, isPhone: true };
        const lanes = layoutLanes(addresses, phone, getTimeAxis(phone), { getName });
        expect(lanes.lanes.map(({ name }) => name)).toEqual(addresses.map(getName));
        expect(Math.min(lanes.fontPx, lanes.labelFontPx)).toBeGreaterThanOrEqual(12);
        const window = { fromMicros: 0.8 * run.untilMicros, toMicros: run.untilMicros };
        for (const { x, appearance } of draw(run, lanes, window).crossing.symbols)
          expect(Math.min(x - lanes.start, lanes.end - x)).toBeGreaterThanOrEqual(
            SYMBOL_SIZES[appearance.form].width / 2,
          );
      }
    },
  );

  it('are in pipeline order, then by number', () => {
    const addresses = ['result-store', 'worker-10', 'worker-2', 'broker', 'producer-1'];
    const order = ['producer-1', 'broker', 'worker-2', 'worker-10', 'result-store'];
    expect(sortByProcessKind(addresses, getWorld('work-queue')!.processes)).toEqual(order);
  });

  it('are grouped by side while a partition is in the window', () => {
    const { told: segments, entries, untilMicros } = runPreset(stages['replicated-queue']!, 'partition-3-2', 700);
    const { atMicros, data } = entries.find(({ kind }) => kind === 'partitioned')!;
    expect(getLastPartition(segments, { fromMicros: 0, toMicros: atMicros - 1 })).toEqual([]);
    const sides = getLastPartition(segments, { fromMicros: 0, toMicros: untilMicros });
    expect(sides).toEqual(data.sides);
    const all = sides.flat().toSorted();
    const { lanes, step } = layoutLanes(all, LAPTOP, 'x', { getName: String, sides });
    const sideOf = (address: string) => sides.findIndex((side) => side.includes(address));
    const shores = lanes.filter(({ at }, k) => k > 0 && at - lanes[k - 1]!.at > 1.5 * step);
    expect(shores).toHaveLength(1);
    const [shore] = shores;
    const first = sideOf(lanes[0]!.address);
    for (const { address, at } of lanes) expect(sideOf(address) === first).toBe(at < shore!.at);
  });
});

describe('a time window', () => {
  const untilMicros = 20_000_000;
  const window = fc
    .record({ from: fc.integer({ min: -1e6, max: untilMicros }), width: fc.integer({ min: 0, max: 2 * untilMicros }) })
    .map(({ from, width }) => createTimeWindow(from, width, untilMicros));
  const isWithin = ({ fromMicros, toMicros }: TimeWindow) => {
    expect(fromMicros).toBeGreaterThanOrEqual(0);
    expect(toMicros).toBeLessThanOrEqual(untilMicros + 1e-6);
    expect(toMicros).toBeGreaterThan(fromMicros);
  };

  it('stays within the run, and zooms around the pointer', async () => {
    await fc.assert(
      fc.property(
        window,
        fc.double({ min: 0.1, max: 8, noNaN: true }),
        fc.double({ min: 0, max: 1, noNaN: true }),
        (one, factor, share) => {
          isWithin(one);
          const at = one.fromMicros + share * getWindowWidth(one);
          const next = zoomWindow(one, factor, at, untilMicros);
          isWithin(next);
          const isFree = next.fromMicros > 0 && next.toMicros < untilMicros;
          if (isFree) expect((at - next.fromMicros) / getWindowWidth(next)).toBeCloseTo(share, 6);
        },
      ),
    );
  });

  it('moves to a range only if it is not already clearly visible', () => {
    const usual = untilMicros / 100;
    const [from, to] = [0.5 * untilMicros, 0.5 * untilMicros + usual / 10];
    const near = createTimeWindow(from - usual / 2, usual, untilMicros);
    expect(revealRange(near, from, to, usual, untilMicros)).toBe(near);
    const whole = { fromMicros: 0, toMicros: untilMicros };
    for (const window of [whole, createTimeWindow(0, usual, untilMicros)]) {
      const next = revealRange(window, from, to, usual, untilMicros);
      expect(getWindowWidth(next)).toBeCloseTo(usual, 3);
      expect(next.fromMicros).toBeLessThan(from);
      expect(next.toMicros).toBeGreaterThan(to);
    }
  });

  it('follows the playhead, and has distinct tick labels', async () => {
    await fc.assert(
      fc.property(window, fc.integer({ min: 0, max: untilMicros }), fc.boolean(), (one, view, follows) => {
        const next = scrollToPlayhead(one, view, untilMicros, { follows });
        isWithin(next);
        expect(getWindowWidth(next)).toBeCloseTo(getWindowWidth(one), 3);
        expect(view).toBeGreaterThanOrEqual(next.fromMicros - 1e-6);
        expect(view).toBeLessThanOrEqual(next.toMicros + 1e-6);
        const ticks = getTimeTicks(next, 8);
        expect(new Set(ticks.map(({ label: words }) => words)).size).toBe(ticks.length);
      }),
    );
  });

  it.each([
    [6_000_000, 14_000_000, '10 s'],
    [310_000, 690_000, '0.5'],
  ])('labels the only tick between %i and %i µs without needless digits', (fromMicros, toMicros, label) => {
    expect(getTimeTicks({ fromMicros, toMicros }, 1).map((tick) => tick.label)).toEqual([label]);
  });
});

// ————— Simulated runs —————

type SegmentedRun = {
  readonly told: readonly TraceSegment[];
  readonly simulation: Simulation;
  readonly entries: readonly TraceEntry[];
  readonly untilMicros: number;
};

const laneDescriptions: { readonly [world: string]: LaneDescription } = Object.fromEntries(
  await Promise.all(Object.entries(worldLoaders).map(async ([id, { play }]) => [id, (await play()).lanes])),
);
const toLaneWorld = (world: SceneDescription): LaneWorld => ({ ...world, ...laneDescriptions[world.id]! });

/** Runs a preset, and splits its trace into segments of `segmentSize` entries. */
function runPreset(world: SceneDescription, preset: string, segmentSize: number): SegmentedRun {
  const whole = catalogue.presets.find((one) => one.preset === preset)!;
  const described = getWorld(whole.world)!;
  const scenario = getSideScenario(whole, 'first');
  const segments: TraceSegment[] = [];
  const entries: TraceEntry[] = [];
  const onEntry = (entry: TraceEntry, view: WorldView) => {
    if (entries.length % segmentSize === 0) segments.push(new TraceSegment(toLaneWorld(world)));
    entries.push(entry);
    segments.at(-1)!.addEntry(entry, view);
  };
  const parameters = { ...getDefaultParameters(described), ...scenario.parameters };
  const script = toKernelScript({ ...scenario, parameters }, described);
  const { seed, start } = scenario;
  const simulation = createSimulation({ world: described.kernel, parameters, seed, script, start, onEntry });
  const untilMicros = 1_000 * Math.min(scenario.untilMs, 15_000);
  simulation.runUntil(untilMicros);
  return { told: segments, simulation, entries, untilMicros };
}

const LAPTOP = { size: { width: 1310, height: 546 }, unit: 1, insets: { top: 52, bottom: 74 } };
const PHONE = { size: { width: 390, height: 460 }, unit: 1, insets: { top: 0, bottom: 48 } };

function draw({ told: segments, simulation, untilMicros }: SegmentedRun, lanes: LaneLayout, window: TimeWindow) {
  const dues = new Map(simulation.view.inFlight().map(({ id, dueMicros }) => [id, dueMicros]));
  const bands = getLaneBands(lanes, segments, window, untilMicros);
  const options: DrawingOptions = {
    knownMicros: untilMicros,
    getDueMicros: (id) => dues.get(id),
    getLatencyMicros: () => 10_000,
    labelBoxes: getBandLabelBoxes(lanes, bands),
  };
  return { bands, options, crossing: layoutMessageLines(lanes, segments, window, options) };
}

const layoutFor = (
  { simulation }: SegmentedRun,
  world: SceneDescription,
  where: typeof LAPTOP,
  axis: 'x' | 'y',
): LaneLayout =>
  layoutLanes(sortByProcessKind(simulation.view.addresses(), getWorld(world.id)!.processes), where, axis, {
    getName: toLaneWorld(world).shortName,
  });

describe.each([
  ['visibility-too-short', stages['work-queue']!],
  ['worker-dies', stages['work-queue']!],
  ['one-slow-worker', stages.distribution!],
  ['paused-zombie-fenced', stages['leader-election']!],
  ['kill-the-leader-scripted', stages['replicated-queue']!],
  ['minority-writes', stages['replicated-queue']!],
  ['lose-a-like-scripted', stages['shared-state']!],
] as const)('the messages of %s', (preset, world) => {
  const run = runPreset(world, preset, 700);
  const { untilMicros } = run;
  const windows = [0, 0.3, 0.62].flatMap((from) =>
    [0.02, 0.2, 1].map((width) => createTimeWindow(from * untilMicros, width * untilMicros, untilMicros)),
  );

  it('stay within the lanes, with symbols overlapping neither each other nor labels', () => {
    for (const [where, axis] of [
      [LAPTOP, 'x'],
      [PHONE, 'y'],
    ] as const) {
      const lanes = layoutFor(run, world, where, axis);
      for (const window of windows) {
        const { bands, options, crossing } = draw(run, lanes, window);
        for (const { lines } of crossing.strokes)
          for (let k = 1; k < lines.length; k += 2) {
            expect(lines[k]).toBeGreaterThanOrEqual(lanes.top);
            expect(lines[k]).toBeLessThanOrEqual(lanes.bottom);
          }
        for (const { from, to } of bands) {
          expect(from).toBeGreaterThanOrEqual(lanes.start);
          expect(to).toBeLessThanOrEqual(lanes.end);
        }
        const boxes = crossing.symbols.map(({ appearance, x, y }) => {
          const { width, height } = SYMBOL_SIZES[appearance.form];
          return { x: x - width / 2, y: y - height / 2, width, height };
        });
        const taken = [...boxes, ...options.labelBoxes];
        for (const box of boxes) expect(taken.filter((other) => overlap(other, box))).toEqual([box]);
      }
    }
  });

  it('are all drawn, each from its send time to its arrival time', () => {
    const lanes = layoutFor(run, world, LAPTOP, 'x');
    const all = draw(run, lanes, { fromMicros: 0, toMicros: untilMicros }).crossing;
    const sent = run.entries.filter(({ kind }) => kind === 'messageSent' || kind === 'messageDuplicated');
    expect(all.count).toBe(sent.length);
    const delivered = run.entries.find(({ kind }) => kind === 'messageDelivered')!;
    const { atMicros } = run.entries.find(({ id }) => id === delivered.causeId)!;
    const window = windowAround(atMicros, delivered.atMicros, untilMicros);
    const { at } = createTimeScale(lanes, window);
    const from = lanes.positions.get(String(delivered.data.from));
    const line = [at(atMicros), from, at(delivered.atMicros), lanes.positions.get(delivered.address)];
    const lines = draw(run, lanes, window).crossing.strokes.flatMap(({ lines }) =>
      Array.from({ length: lines.length / 4 }, (_, k) => lines.slice(4 * k, 4 * k + 4)),
    );
    expect(lines).toContainEqual(line);
  });

  it('look the same however the trace is segmented', () => {
    const other = runPreset(world, preset, 113);
    const lanes = layoutFor(run, world, LAPTOP, 'x');
    for (const window of windows) {
      const [one, two] = [draw(run, lanes, window), draw(other, lanes, window)];
      expect(two.bands).toEqual(one.bands);
      expect(getLastPartition(other.told, window)).toEqual(getLastPartition(run.told, window));
      expect(two.crossing).toEqual(one.crossing);
    }
  });

  it('can be hit where they are drawn', () => {
    const lanes = layoutFor(run, world, LAPTOP, 'x');
    const sent = run.entries.find(({ kind }) => kind === 'messageDelivered')!;
    const { atMicros } = run.entries.find(({ id }) => id === sent.causeId)!;
    const window = windowAround(atMicros, sent.atMicros, untilMicros);
    const { bands, options, crossing } = draw(run, lanes, window);
    const { at } = createTimeScale(lanes, window);
    const middle = toDiagramPoint(
      lanes,
      (at(atMicros) + at(sent.atMicros)) / 2,
      (lanes.positions.get(String(sent.data.from))! + lanes.positions.get(sent.address)!) / 2,
    );
    const found = hitTestDiagram(middle, 6, lanes, run.told, window, bands, {
      ...options,
      leaderless: [],
      minRank: crossing.minRank,
    });
    expect(found).toEqual({ kind: 'entry', id: sent.causeId, isMessage: true });
  });

  it('leave even a very narrow leaderless period tappable', () => {
    const lanes = layoutFor(run, world, LAPTOP, 'x');
    const window = { fromMicros: 0, toMicros: untilMicros };
    const { options, crossing } = draw(run, lanes, window);
    const fromMicros = untilMicros / 2;
    const x = createTimeScale(lanes, window).at(fromMicros);
    const leaderless = [{ fromMicros, toMicros: fromMicros + 1 }];
    const foundAt = (along: number) =>
      hitTestDiagram(toDiagramPoint(lanes, along, lanes.positions.values().next().value!), 20, lanes, [], window, [], {
        ...options,
        leaderless,
        minRank: crossing.minRank,
      });
    for (const along of [x - 15, x + 15]) expect(foundAt(along)).toEqual({ kind: 'noLeader', atMicros: fromMicros });
    for (const along of [x - 25, x + 25]) expect(foundAt(along)).toBeUndefined();
  });

  it('support keyboard navigation along a lane and to the other end of a message', () => {
    const { told: segments, entries } = run;
    const sent = entries.find(({ kind }) => kind === 'messageSent')!;
    const arrived = findOtherEnd(segments, sent.id)!;
    expect(entries.find(({ id }) => id === arrived.id)!.causeId).toBe(sent.id);
    expect(findOtherEnd(segments, arrived.id)?.id).toBe(sent.id);
    const first = nearestStop(segments, sent.address, sent.atMicros)!;
    const next = nextStop(segments, sent.address, first.id, 1)!;
    expect(next.id).toBeGreaterThan(first.id);
    expect(next.address).toBe(sent.address);
    expect(nextStop(segments, sent.address, next.id, -1)).toEqual(first);
  });
});

describe('a causal chain', () => {
  const run = runPreset(stages['replicated-queue']!, 'kill-the-leader-scripted', 700);
  const { entries, told: segments, untilMicros } = run;
  const crash = entries.find(({ kind }) => kind === 'crashed')!;
  const asked = entries.find(({ kind, id }) => kind === 'electionStarted' && id > crash.id)!;
  const elected = entries.find(({ kind, id }) => kind === 'leaderElected' && id > crash.id)!;
  const heartbeat = entries.findLast(
    ({ kind, id, address, data }) =>
      kind === 'messageDelivered' && id < asked.id && address === asked.address && data.from === crash.address,
  )!;
  const silence = { address: asked.address, sinceMicros: heartbeat.atMicros, untilMicros: asked.atMicros };
  const chain = buildCausalChain(
    [{ entryIds: [crash.id] }, { entryIds: [asked.id], silence }, { entryIds: [elected.id] }],
    segments,
  );

  it('numbers its steps at their entries, and includes the last message before the silence', () => {
    expect(chain.numbers.map(({ step, address, atMicros }) => [step, address, atMicros])).toEqual(
      [crash, asked, elected].map(({ address, atMicros }, step) => [step, address, atMicros]),
    );
    expect(chain.intervals).toEqual([
      { address: asked.address, fromMicros: silence.sinceMicros, toMicros: silence.untilMicros, isSilence: true },
    ]);
    expect(chain.links.map(({ id }) => id)).toContain(heartbeat.causeId);
  });

  it('connects its steps with a contiguous sequence of messages', () => {
    const way = chain.links.filter(({ sentMicros }) => sentMicros >= asked.atMicros).sort((a, b) => a.id - b.id);
    expect(way.length).toBeGreaterThan(1);
    expect(way[0]!.from).toBe(asked.address);
    expect(way.at(-1)!.to).toBe(elected.address);
    for (const [k, link] of way.slice(1).entries()) expect(link.from).toBe(way[k]!.to);
  });

  it('always includes the message being explained', () => {
    const vote = entries.findLast(({ kind, id }) => kind === 'messageSent' && id < elected.id)!;
    expect(buildCausalChain([{ entryIds: [crash.id] }], segments, vote.id).links.map(({ id }) => id)).toContain(
      vote.id,
    );
  });

  it('leaves space for the explanation card', () => {
    const lanes = layoutFor(run, stages['replicated-queue']!, LAPTOP, 'x');
    const window = windowAround(...getChainTimeSpan(chain)!, untilMicros);
    const { crossing, bands } = draw(run, lanes, window);
    const taken = placeChainLabels(chain, lanes, window).map(({ along, across, size }) => ({
      x: along - size / 2,
      y: across - 12,
      width: size,
      height: 24,
    }));
    expect(taken).toHaveLength(4);
    const free = { x: 8, y: lanes.top, width: 1290, height: lanes.bottom - lanes.top };
    const box = placeDiagramOverlay(lanes, crossing, bands, free, taken, [{ width: 420, height: 160 }])!;
    expect(taken.filter((one) => overlap(one, box))).toEqual([]);
    // The card fits in the silence, where no messages were sent.
    expect(box.x).toBeGreaterThan(createTimeScale(lanes, window).at(crash.atMicros));
    expect(box.x + box.width).toBeLessThan(lanes.end);
  });
});
