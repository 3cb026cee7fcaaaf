import type { Command, Json, TraceEntry, WorldView } from '#engine/simulation/kernel/types.ts';
import { getSettingCommands, listOptions } from '#engine/simulation/scenarios/fixRows.ts';
import { checkChange } from '#engine/simulation/scenarios/scriptValidation.ts';
import { readSlider } from '#engine/simulation/scenarios/sliders.ts';
import type { ScenarioEntry, World } from '#engine/simulation/scenarios/types.ts';
import { startRun } from '#runs/analysis/run.ts';
import { type DareProgress, judge, openStage } from '#runs/dares/judge.ts';
import { readMetrics } from '#runs/playback/metricSamples.ts';
import { getPressCommands } from '#runs/playback/pressCommands.ts';
import type { Dare } from '#worlds/common/picture/dare.ts';
import type { Playground } from '#worlds/common/picture/playground.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { getPlayground, getPlaygroundPreset } from '../../support/playground/driver.ts';

/** A second of viewing since the playground opened, a control's id, and its value. `command` is a click on the picture. */
export type Step = readonly [second: number, control: string, value?: Json];

/** `shift` delays all steps, and `pace` stretches them. */
export type Variant = {
  readonly seed?: number;
  readonly shift?: number;
  readonly pace?: number;
  readonly waits?: boolean;
  /** The dares to judge, instead of all. */
  readonly dares?: readonly Dare[];
  /** Ends the run once all steps are played, and those dares are solved. */
  readonly endsWhenSolved?: boolean;
};

export type Sample = {
  readonly figures: ReadonlyMap<string, number>;
  readonly entryCount: number;
  readonly progress: readonly DareProgress[];
};

const TICKS_PER_SECOND = 20;
const TICKS_PER_SAMPLE = 10;
const MAX_WAIT_SECONDS = 8;

const isSolved = ({ solvedAtMicros }: DareProgress): boolean => solvedAtMicros !== undefined;

function getCommands(playground: Playground, world: World, view: WorldView, [, id, value]: Step): readonly Command[] {
  if (id === 'command') return [value as Command];
  if (id === 'send-job') return [{ do: 'submit' }];
  const button = [...playground.buttons, playground.cleanupButton].find((control) => control?.id === id);
  if (button) return getPressCommands(button, view);
  const row = playground.fixes.find((control) => control.id === id);
  const option = row && listOptions(row, world, view.parameters).find((candidate) => candidate.id === value);
  if (option) return getSettingCommands({ row, option }, view.parameters);
  const slider = playground.sliders.find((control) => control.id === id);
  const range = slider && readSlider(slider, world, view);
  if (range && Number(value) >= range.min && Number(value) <= range.max) return slider.commands(Number(value), view);
  throw new Error(`${playground.preset} doesn’t offer ${id} = ${value}.`);
}

/** Plays steps with a set-up's controls, without a session. Returns the dares' samples, and the scenario that a link would hold. */
export function playSetup(preset: string, steps: readonly Step[], seconds: number, variant: Variant = {}) {
  const base = getPlaygroundPreset(preset);
  const { seed = base.seed, shift = 0, pace = 1, waits = true } = variant;
  const [playground, world] = [getPlayground(preset), getWorld(base.world)!];
  const { dares = playground.dares, endsWhenSolved = false } = variant;
  const entryKinds = new Set(dares.flatMap(({ entryKinds = [] }) => entryKinds));
  const entries: TraceEntry[] = [];
  const onEntry = (entry: TraceEntry) => entryKinds.has(entry.kind) && entries.push(entry);
  const run = startRun({ ...base, seed }, { ...world, checkers: [] }, { onEntry });
  const samples: Sample[] = [];
  const script: ScenarioEntry[] = [];

  function takeSample(last: Sample | undefined): Sample {
    const now = { view: run.view, metrics: readMetrics(world, run), entries, intervalMs: 500 * base.speed };
    const progress = dares.map((dare, index) =>
      last
        ? judge(dare, last.progress[index]!, {
            ...now,
            previousMetrics: last.figures,
            newEntries: entries.slice(last.entryCount),
          })
        : openStage(dare, 0, now),
    );
    return { figures: now.metrics, entryCount: entries.length, progress };
  }

  let pending = steps;
  for (let tick = 0; tick <= (seconds * pace + shift) * TICKS_PER_SECOND; tick++) {
    const second = tick / TICKS_PER_SECOND;
    run.runUntil(Math.round((base.opensAtMs! + second * 1_000 * base.speed) * 1_000));
    if (tick % TICKS_PER_SAMPLE === 0) samples.push(takeSample(samples.at(-1)));
    if (endsWhenSolved && pending.length === 0 && samples.at(-1)!.progress.every(isSolved)) break;
    pending = pending.filter((step) => {
      const waited = second - (step[0] * pace + shift);
      const wait = waits ? playground.buttons.find(({ id }) => id === step[1])?.wait : undefined;
      if (waited < 0 || (waited < MAX_WAIT_SECONDS && wait?.isReady(run.view) === false)) return true;
      const atMicros = run.nowMicros + 1;
      for (const command of getCommands(playground, world, run.view, step)) {
        run.schedule({ atMicros, command });
        script.push({ atMs: atMicros / 1_000, ...command });
      }
      run.runUntil(atMicros);
      return false;
    });
  }
  const scenario = { ...base, seed, script, untilMs: Math.ceil(run.nowMicros / 1_000) };
  const checked = checkChange(world, scenario);
  if (!checked.ok) throw new Error(checked.problem.sentence);
  return { samples, progress: samples.at(-1)!.progress, scenario, endMicros: run.nowMicros };
}
