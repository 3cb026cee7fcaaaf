import { getDrawnLinks } from '#engine/scene/cuts.ts';
import type { Address, WorldView } from '#engine/simulation/kernel/types.ts';
import { getRowParameters, getSettingCommands } from '#engine/simulation/scenarios/fixRows.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { selectPlayground } from '#runs/playback/selectPlayground.ts';
import type { Playground } from '#worlds/common/picture/playground.ts';
import { getLoaders } from '#worlds/registry/loaders.ts';
import { stages } from '../../support/stages.ts';
import type { Screen } from './layoutProblems.ts';
import { createViewport, getPreset, runTo } from './support.ts';

export const PLAYGROUNDS = ['queue', 'balancer', 'leader', 'raft', 'stream', 'database', 'counter', 'web-app'].map(
  (name) => `sandbox-${name}`,
);

const PROJECTOR_UNIT = 1.22;

/** The space that the playground leaves for the picture. */
export const PLAYGROUND_SCREENS = {
  laptop: { ...createViewport(1_020, 433), leastPx: 14, discPx: 64 },
  'beside the pane': { ...createViewport(720, 433), leastPx: 12, discPx: 50 },
  '1280 × 720': { ...createViewport(935, 503), leastPx: 14, discPx: 64 },
  projector: { ...createViewport(935, 515), unit: PROJECTOR_UNIT, leastPx: 12 * PROJECTOR_UNIT, discPx: 60 },
  phone: { ...createViewport(390, 294), isPhone: true, isUpright: true, leastPx: 12, discPx: 40 },
} as const satisfies { readonly [name: string]: Screen };

const createPhoneScreen = (width: number, height: number, isUpright = true): Screen => ({
  ...createViewport(width, height),
  isPhone: true,
  isUpright,
  leastPx: 12,
  discPx: 40,
});

/** A phone's picture is tall at rest, and short while a card, the sheet or a question is open. */
export const PHONE_SCREENS = {
  tall: createPhoneScreen(390, 380),
  short: createPhoneScreen(390, 265),
  'narrow and tall': createPhoneScreen(360, 356),
  'narrow and short': createPhoneScreen(360, 240),
  'above the sheet': createPhoneScreen(390, 247),
  'narrow, above a card': createPhoneScreen(360, 253),
  largest: createPhoneScreen(430, 560),
  sideways: createPhoneScreen(508, 300, false),
  'narrow and sideways': createPhoneScreen(345, 290, false),
} as const;

/** A set-up with a script, and the moments at which to look at it. */
export type PlaygroundCase = {
  readonly name: string;
  readonly scenario: Scenario;
  /** Until then, the script has only the commands of the opening. */
  readonly warmUpMs: number;
  readonly momentsMs: readonly number[];
};

type Command = object;

const getSwitchCommands = (fixes: Playground['fixes']): Command[] =>
  fixes.flatMap((row) =>
    getSettingCommands({ row, option: row.options.findLast(({ isUnlisted }) => !isUnlisted)! }, {}),
  );

/** Each slider's command for its maximum. A partition has one for each size. */
function getSliderCommands({ sliders }: Playground, view: WorldView) {
  return sliders.flatMap((slider) => {
    const { max } = slider.read(view)!;
    const isPartition = slider.preview !== undefined;
    const values = isPartition ? Array.from({ length: max }, (_, i) => i + 1) : [max];
    return values.map((value) => ({
      name: `${slider.label} ${value}`,
      isPartition,
      commands: slider.commands(value, view),
    }));
  });
}

type Link = readonly [Address, Address];
type FaultAndRecovery = readonly [readonly Command[], readonly Command[]];

function cutAndMend(links: readonly Link[]): FaultAndRecovery {
  const forLinks = (action: string) => links.map(([from, to]) => ({ do: action, from, to, bothWays: true }));
  return [forLinks('cut'), forLinks('mend')];
}

/** Each process is slowed, frozen, killed and isolated in turn. Then all drawn links are cut. */
function getFaults(scenario: Scenario, atMs: number): FaultAndRecovery[] {
  const { run, draw } = runTo(scenario, atMs);
  const stage = stages[scenario.world]!;
  const { layout } = draw(PLAYGROUND_SCREENS.laptop, false, { isPlayground: true });
  const drawn = getDrawnLinks(layout, []).map(({ from, to }): Link => [from, to]);
  const links = [
    ...drawn,
    ...stage.links({ view: run.view, fold: (id) => run.foldState(id) as never }),
    ...(stage.hiddenLinks?.(run.view) ?? []),
  ];
  // A process that a small picture leaves out can't be clicked there.
  const { nodes } = draw(PLAYGROUND_SCREENS.phone, false, { isPlayground: true }).scene;
  return [
    ...nodes.flatMap(({ address: target }): FaultAndRecovery[] => [
      [[{ do: 'slow', target, factor: 4 }], []],
      [
        [{ do: 'pause', target }],
        [
          { do: 'resume', target },
          { do: 'slow', target, factor: 1 },
        ],
      ],
      [[{ do: 'crash', target }], [{ do: 'restart', target }]],
      cutAndMend(links.filter((ends) => ends.includes(target))),
    ]),
    cutAndMend(drawn),
  ];
}

type Phase = 'early' | 'late';

/** The web app draws no ids or totals, and its queues are full within a minute. */
const LATE_MINUTES: { readonly [setup: string]: number } = { 'sandbox-web-app': 1.5 };

/** A set-up with each control at its extreme and with every fault. Its numbers are longest after 29 minutes of viewing. */
export async function getPlaygroundCases(id: string): Promise<PlaygroundCase[]> {
  const base = getPreset(id);
  const playground = selectPlayground((await getLoaders(base.world).play()).playgrounds, base);
  const secondMs = 1_000 * Number(base.speed);
  const opensAtMs = base.opensAtMs!;
  const at = (atMs: number, commands: readonly Command[]) => commands.map((command) => ({ ...command, atMs }));
  const withScript = (script: readonly object[]) => ({ ...base, untilMs: 3_600 * secondMs, script }) as Scenario;

  function createCase(name: string, commands: readonly Command[], phase: Phase, later: readonly Command[] = []) {
    const minutes = phase === 'early' ? 1 : (LATE_MINUTES[id] ?? 29);
    const startMs = minutes * 60 * secondMs;
    const laterMs = startMs - 40 * secondMs;
    const setup = [...at(opensAtMs, commands), ...at(laterMs, later)];
    const faults = getFaults(withScript(at(opensAtMs, commands)), opensAtMs + secondMs);
    const getStartMs = (i: number) => startMs + (1 + 5 * i) * secondMs;
    const script = faults.flatMap(([fault, recovery], i) => [
      ...at(getStartMs(i), fault),
      ...at(getStartMs(i) + 4.5 * secondMs, recovery),
    ]);
    return {
      name: `${name}, ${phase}`,
      scenario: withScript([...setup, ...script]),
      warmUpMs: laterMs - 1,
      momentsMs: [startMs, ...faults.map((_, i) => getStartMs(i) + 4 * secondMs)],
    };
  }

  const sliders = getSliderCommands(playground, runTo(base, opensAtMs).run.view);
  const maxima = sliders.filter(({ isPartition }) => !isPartition).flatMap(({ commands }) => commands);
  const switches = getSwitchCommands(playground.fixes);
  const fullLoad = sliders.filter(({ name }) => name.startsWith('Load')).flatMap(({ commands }) => commands);
  return [
    createCase('untouched', [], 'early'),
    createCase('all controls', [...maxima, ...switches], 'early'),
    // With all switches on, nothing is lost, so only this case has the most workers above the floor.
    ...playground.fixes
      .filter((row) => getRowParameters(row).includes('workers'))
      .map((playgroundSwitch) =>
        createCase(playgroundSwitch.label, [...fullLoad, ...getSwitchCommands([playgroundSwitch])], 'late'),
      ),
    createCase('untouched', [], 'late'),
    createCase('all controls', [...maxima, ...switches], 'late'),
    ...sliders.map(({ name, commands }) => createCase(name, fullLoad, 'late', commands)),
    createCase('all switches', [...fullLoad, ...switches], 'late'),
  ];
}
