import { describe, expect, it } from 'vitest';
import { layoutJobPath } from '#engine/scene/spaceTime/jobPath.ts';
import { layoutLanes, selectLaneAddresses, sortByProcessKind } from '#engine/scene/spaceTime/lanes.ts';
import { forEachMessageLine, placeSymbol, SYMBOL_SIZES } from '#engine/scene/spaceTime/messageLines.ts';
import { getFaultTones, IN_FLIGHT, TraceSegment } from '#engine/scene/spaceTime/traceSegment.ts';
import type { Address, Command } from '#engine/simulation/kernel/types.ts';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { createJobFocus } from '#page/features/views/Messages/jobFocus.ts';
import { startRun } from '#runs/analysis/run.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { worldLoaders } from '#worlds/registry/loaders.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { createViewport, getPreset } from './support.ts';

const SCREENS = [
  { axis: 'x', viewport: createViewport(1_015, 446, 0, 26) },
  { axis: 'x', viewport: { ...createViewport(390, 306, 0, 44), isPhone: true } },
  { axis: 'y', viewport: { ...createViewport(390, 460, 0, 44), isPhone: true } },
] as const;

const FAULTS: { readonly [name: string]: (targets: readonly Address[]) => readonly Command[] } = {
  crashed: (targets) => targets.map((target) => ({ do: 'crash', target })),
  paused: (targets) => targets.map((target) => ({ do: 'pause', target })),
  slow: (targets) => targets.map((target) => ({ do: 'slow', target, factor: 50 })),
  skewed: (targets) => targets.map((target) => ({ do: 'skew', target, offsetMs: 500 })),
  partitioned: (targets) => [{ do: 'partition', sides: [...targets.map((target) => [target]), ['rest']] }],
  'cut link': ([from, ...others]) => others.map((to) => ({ do: 'cut', from: from!, to })),
  'slow link': ([from, ...others]) => others.map((to) => ({ do: 'slowLink', from: from!, to, byMs: 500 })),
};

/** Like the page, records only the end of the run, when a faulty process may have long been silent. */
async function record(scenario: Scenario, fromMs: number, toMs: number) {
  const world = getWorld(scenario.world)!;
  const [, { play }] = Object.entries(worldLoaders).find(([id]) => id === world.id)!;
  const { stage, lanes } = await play();
  const segment = new TraceSegment({ ...stage, ...lanes });
  const window = { fromMicros: fromMs * 1_000, toMicros: toMs * 1_000 };
  const run = startRun(
    scenario,
    { ...world, checkers: [], metrics: [] },
    {
      onEntry: (entry, view) => entry.atMicros >= window.fromMicros && segment.addEntry(entry, view),
    },
  );
  run.runUntil(window.toMicros);
  const segments = [segment];
  const faulty = new Set(getFaultTones(segments, window).keys());
  const options = {
    knownMicros: window.toMicros,
    getDueMicros: () => undefined,
    getLatencyMicros: () => 10_000,
    labelBoxes: [],
  };
  const layOut = ({ axis, viewport }: (typeof SCREENS)[number], inChain?: ReadonlySet<Address>) => {
    const addresses = sortByProcessKind(selectLaneAddresses(segments, axis, faulty, inChain), world.processes);
    return layoutLanes(addresses, viewport, axis, { getName: lanes.shortName, prioritized: faulty });
  };
  return { segments, window, options, layOut, addresses: run.view.addresses() };
}

async function findViolations(scenario: Scenario, commands: readonly Command[], targets: readonly Address[]) {
  const violations = new Set<string>();
  // The fault comes before the window, or at its last instant.
  for (const atMs of [200, 2_000]) {
    // An entry in the window, even if the fault silences everyone.
    const marker = { atMs: 1_000, do: 'mend', from: targets[0]!, to: targets[0]! };
    const script = [marker, ...commands.map((command) => ({ ...command, atMs }))].sort((a, b) => a.atMs - b.atMs);
    const { segments, window, options, layOut, addresses } = await record({ ...scenario, script }, 1_000, 2_000);
    const healthy = new Set(addresses.filter((address) => !targets.includes(address)).slice(0, 2));
    for (const lanes of [...SCREENS.map((screen) => layOut(screen)), layOut(SCREENS[2], healthy)]) {
      for (const target of targets)
        if (!lanes.lanes.some(({ address, name }) => address === target && name))
          violations.add(`${target} has no named lane`);

      forEachMessageLine(
        lanes,
        segments,
        window,
        options,
        (segment, row, along1, across1, along2, across2, outcome) => {
          const ends = [segment.from[row], segment.to[row]];
          const check = (part: string, across: number, size: number) => {
            const reach = Math.max(lanes.step, size + lanes.bandPx) / 2;
            for (const { address, at } of lanes.lanes)
              if (!ends.includes(address) && Math.abs(at - across) < reach)
                violations.add(`${part} of ${ends} is on ${address}`);
          };
          if (outcome !== IN_FLIGHT) check('the end', across2, 0);
          const appearance = segment.messageAppearances[row];
          const line = [along1, across1, along2, lanes.positions.get(segment.to[row]!)!];
          const symbol = appearance && placeSymbol(lanes, appearance, line, []);
          if (symbol === undefined) return;
          const { width, height } = SYMBOL_SIZES[symbol.appearance.form];
          if (lanes.axis === 'x') check('the symbol', symbol.y, height);
          else check('the symbol', symbol.x, width);
        },
      );
    }
  }
  return [...violations];
}

describe('a faulty process has a named lane, and no message is drawn on another process’s', () => {
  const scenarios = catalogue.worlds.map(({ id }) => catalogue.presets.find(({ world }) => world === id)!);

  it.each([...catalogue.presets.filter(isPlaygroundPreset), ...scenarios])('in $preset', async (scenario) => {
    const { addresses } = await record(scenario, 0, 1);
    for (const [name, getCommands] of Object.entries(FAULTS)) {
      const targets = addresses.slice(-Math.ceil(addresses.length / 2));
      expect(await findViolations(scenario, getCommands(targets), targets), name).toEqual([]);
    }
  });

  it('with six adjacent broken workers among thirty', async () => {
    const preset = getPreset('sandbox-uneven');
    const scenario = { ...preset, parameters: { ...preset.parameters, workers: 30 } };
    const value = [12, 13, 14, 15, 16, 17];
    const targets = value.map((number) => `worker-${number}`);
    expect(await findViolations(scenario, [{ do: 'set', parameter: 'brokenWorkers', value }], targets)).toEqual([]);
  });
});

describe.each(['sandbox-retries', 'sandbox-uneven'])('the job in front in %s', (preset) => {
  it('has a whole path, from its upload to the album', async () => {
    const { segments, window, options, layOut } = await record(getPreset(preset), 2_000, 7_000);
    const focus = createJobFocus(undefined, () => {});
    focus.update(segments, window);
    const jobId = focus.store.getState().jobId!;
    const lanes = layOut(SCREENS[0]);
    const { messages, symbols } = layoutJobPath(jobId, lanes, segments, window, options);
    const legs = messages.filter(({ carriesJob }) => carriesJob).map(({ line }) => line);
    const names = [legs[0]![1], ...legs.map((line) => line[3])].map(
      (at) => lanes.lanes.find((lane) => lane.at === at)?.name,
    );
    expect(names.join()).toMatch(/^(producer,queue|clients,balancer),worker \d,album$/);
    expect(new Set(symbols.map(({ appearance }) => appearance.job?.id))).toEqual(new Set([jobId]));
  });

  it('is the user’s choice until that leaves the window', async () => {
    const { segments, window } = await record(getPreset(preset), 0, 12_000);
    const focus = createJobFocus(2, () => {});
    focus.update(segments, window);
    focus.step(-1);
    focus.update(segments, window);
    expect(focus.store.getState().jobId).toBe(1);
    focus.update(segments, { ...window, fromMicros: 9_000_000 });
    expect(focus.store.getState().jobId).toBeGreaterThan(2);
  });
});

it('puts the crashed worker’s job in front', async () => {
  const { segments, window } = await record(getPreset('worker-dies'), 4_200, 9_000);
  const focus = createJobFocus(undefined, () => {});
  focus.update(segments, window);
  expect(focus.store.getState().jobId).toBe(1);
});
