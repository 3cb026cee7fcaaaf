import type { FaultStep, Incident } from '#engine/curriculum/incident.ts';
import { createSimulation, type Simulation } from '#engine/simulation/kernel/simulation.ts';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Command, Micros, Parameters, WorldView } from '#engine/simulation/kernel/types.ts';
import type { Scenario, ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import type { Playground } from '#worlds/common/picture/playground.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getPlaygrounds } from '#worlds/registry/setups.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { toCommands } from '../analysis/fixes/changes.ts';
import type { Run } from '../forks/gestures.ts';
import type { MetricSample } from '../playback/metricSamples.ts';
import { getExtendedUntilMs, viewingToMicros } from '../playback/playground.ts';
import { getPressCommands } from '../playback/pressCommands.ts';
import { readFailingPercent, readFigure, takeSample } from '../playback/scoreboard.ts';
import { selectPlayground } from '../playback/selectPlayground.ts';

/* An incident is played in ticks of viewing time, from its setup's opening. */

export const TICKS_PER_SECOND = 10;
const FAULT_SECOND = 2;
const MAX_ALERT_SECOND = 30;
const DEFAULT_TRY_SECONDS = 24;

/** An incident with one answer. Its scenario replays it exactly. */
export type IncidentRun = Run & {
  /** The meters at every tick. */
  readonly samples: readonly MetricSample[];
  readonly faultMicros: Micros;
  /** The sample at which the run pauses for the player's last move. */
  readonly alertIndex: number;
};

/** Plays an incident with a move at each alert. The second alert ends the first move's try. It throws if no alert fires. */
export function runIncident(incident: Incident, seed: number, moves: readonly Parameters[]): IncidentRun {
  const preset = catalogue.presets.find(({ preset }) => preset === incident.setup)!;
  const scenario: Scenario = {
    ...preset,
    seed,
    parameters: { ...preset.parameters, ...(incident.start as Parameters) },
  };
  const world = getWorld(scenario.world)!;
  const playground = selectPlayground(getPlaygrounds(world.id), scenario);
  const { parameters, start } = scenario;
  const simulation = createSimulation({
    world: world.kernel,
    parameters,
    seed,
    start,
    script: [],
    folds: world.metrics,
  });
  const toTicks = (seconds: number) => Math.round(seconds * TICKS_PER_SECOND);
  const toMicros = (tick: number) =>
    msToMicros(scenario.opensAtMs ?? 0) + viewingToMicros(scenario, (1_000 * tick) / TICKS_PER_SECOND);
  const { outcomeId, threshold, delay = 0 } = incident.alert;
  const outcome = playground.outcomes.find(({ id }) => id === outcomeId)!;
  const tryTicks = toTicks(incident.trySeconds ?? DEFAULT_TRY_SECONDS);

  const script: ScenarioEntry[] = [];
  const samples: MetricSample[] = [];
  let steps = incident.fault;
  let faultTick = toTicks(FAULT_SECOND);
  let faultMicros: Micros | undefined;
  let alertIndex: number | undefined;
  for (let tick = 0; alertIndex === undefined || tick <= alertIndex + moves.length * tryTicks; tick++) {
    simulation.runUntil(toMicros(tick));
    samples.push(takeSample(world, playground.outcomes, simulation));
    const to = samples.at(-1)!;
    const figure = outcome.gauge ? readFailingPercent(outcome, to) : readFigure(outcome, { from: samples[0]!, to });
    const hasFired = figure >= threshold;
    if (hasFired && faultMicros !== undefined) alertIndex ??= tick + toTicks(delay);
    if (alertIndex === undefined && tick > toTicks(MAX_ALERT_SECOND))
      throw new Error(`The alert of ${incident.id} doesn’t fire with seed ${seed}.`);
    const move = alertIndex === undefined ? undefined : moves[(tick - alertIndex) / tryTicks];
    if (move) perform(simulation, script, toCommands(move));

    while (steps[0] && tick >= faultTick + toTicks(steps[0].at)) {
      const commands = findCommands(steps[0], playground, simulation.view);
      // The later steps keep their distance from one that has to wait.
      if (commands === undefined) faultTick++;
      else {
        faultMicros ??= simulation.nowMicros + 1;
        perform(simulation, script, commands);
        steps = steps.slice(1);
      }
    }
    if (steps.length === 0 && incident.repeatAfter !== undefined)
      [steps, faultTick] = [incident.fault, tick + toTicks(incident.repeatAfter)];
  }
  const untilMs = getExtendedUntilMs(scenario, simulation.nowMicros);
  return {
    scenario: { ...scenario, script, untilMs },
    world,
    playground,
    samples,
    faultMicros: faultMicros!,
    alertIndex: alertIndex + (moves.length - 1) * tryTicks,
  };
}

function perform(simulation: Simulation, script: ScenarioEntry[], commands: readonly Command[]): void {
  const atMicros = simulation.nowMicros + 1;
  for (const command of commands) {
    simulation.schedule({ atMicros, command });
    script.push({ atMs: microsToMs(atMicros), ...command });
  }
  simulation.runUntil(atMicros);
}

/** Undefined while a button waits for its moment. */
function findCommands(step: FaultStep, playground: Playground, view: WorldView): readonly Command[] | undefined {
  if ('command' in step) return [step.command];
  if ('slide' in step) return playground.sliders.find(({ id }) => id === step.slide)!.commands(step.to, view);
  if ('restart' in step)
    return view
      .addresses()
      .flatMap((target) => (view.process(target)!.status === 'crashed' ? { do: 'restart', target } : []));
  const button = playground.buttons.find(({ id }) => id === step.press)!;
  const commands = getPressCommands(button, view);
  return commands.length === 0 || button.wait?.isReady(view) === false ? undefined : commands;
}
