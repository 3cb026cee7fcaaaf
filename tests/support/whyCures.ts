import { startRun } from '../../src/analysis/run.ts';
import type { Answer, Thing } from '../../src/narration/why.ts';
import type { Address, Micros, TraceEntry, WorldView } from '../../src/simulation/kernel/types.ts';
import { getSideScenario, mergeScripts } from '../../src/simulation/scenarios/compare.ts';
import { sideBySide } from '../../src/simulation/scenarios/sideBySide.ts';
import type { Scenario, World } from '../../src/simulation/scenarios/types.ts';
import { raftLeader } from './whyReadings.ts';

/** The run as the page shows it when somebody takes the offer. */
function taken({ set, act, label }: NonNullable<Answer['remedy']>, scenario: Scenario, atMicros: Micros): Scenario {
  if (act === undefined) {
    const other = { ...scenario, parameters: { ...scenario.parameters, ...set } };
    return getSideScenario(sideBySide(scenario, other, { first: 'As it was', second: label }), 'second');
  }
  return { ...scenario, script: mergeScripts(scenario.script, [{ atMs: (atMicros + 1) / 1_000, ...act }]) };
}

/** Whether the offer makes what was asked about not happen, happen later, or be over sooner. */
export function helps(
  remedy: NonNullable<Answer['remedy']>,
  about: Thing,
  scenario: Scenario,
  world: World,
  atMicros: Micros,
): boolean {
  // What is done now needs time to show that it helps.
  const untilMs = remedy.act === undefined ? scenario.untilMs : atMicros / 1_000 + scenario.untilMs;
  const asItIs = { ...scenario, untilMs };
  const other = { ...taken(remedy, scenario, atMicros), untilMs };
  // Where many fare badly, it says how many fewer that would be.
  const [, would, kind, not] =
    /(\d+) (jobs would have failed|would have been done in time) by now, not (\d+)/.exec(remedy.text) ?? [];
  if (kind !== undefined) {
    const [was, is] = [asItIs, other].map((one) => countOf(kind.includes('failed'), one, world, atMicros));
    return is === Number(would) && was === Number(not) && (kind.includes('failed') ? is < was : is > was);
  }
  switch (about.kind) {
    case 'noLeader': {
      const [was, is] = [asItIs, other].map((one) =>
        remedy.act === undefined
          ? leaderlessMicros(one, world, 0, atMicros)
          : leaderlessMicros(one, world, atMicros, untilMs * 1_000, true),
      );
      return is! < was!;
    }
    case 'job': {
      const [was, is] = [asItIs, other].map((one) => fateOf(about.id, one, world, untilMs * 1_000));
      // A question about a job that was done twice is about the second time; any other one, about the first.
      if (was!.times > 1) return is!.times < was!.times || is!.atMicros < was!.atMicros;
      return (
        (remedy.act !== undefined || is!.times <= 1) &&
        (is!.atMicros < was!.atMicros || is!.startedMicros < was!.startedMicros)
      );
    }
    default:
      return true;
  }
}

/** A coordinator that leads, up and awake. */
const coordinatorLeads = (view: WorldView): Address | undefined =>
  view.addresses().find((one) => {
    const { status, data } = view.process(one)!;
    return status === 'up' && (data as { isLeading?: boolean } | undefined)?.isLeading === true;
  });

/** For how long nobody leads, looked up again and again; only until somebody does, if `isNext`. */
function leaderlessMicros(scenario: Scenario, world: World, from: Micros, to: Micros, isNext = false): Micros {
  const simulation = startRun(scenario, world);
  const step = Math.max(5_000, Math.round((to - from) / 1_000));
  let micros = 0;
  for (let at = from + step; at <= to; at += step) {
    simulation.runUntil(at);
    if ((raftLeader(simulation) ?? coordinatorLeads(simulation.view)) === undefined) micros += step;
    else if (isNext) break;
  }
  return micros;
}

/** What the trace says when a job is done, in each world. */
const DONE: { readonly [world: string]: string } = {
  'work-queue': 'effectApplied',
  'leader-election': 'effectApplied',
  'replicated-queue': 'workSucceeded',
  distribution: 'workFinished',
};

/** How many times a job was done, when it was done first, and when somebody began it. */
function fateOf(job: number, scenario: Scenario, world: World, to: Micros) {
  const never = Number.POSITIVE_INFINITY;
  let fate = { times: 0, atMicros: never, startedMicros: never };
  const onEntry = ({ kind, data, atMicros }: TraceEntry) => {
    if ((data.itemId ?? data.jobId) !== job) return;
    if (kind === 'workStarted') fate = { ...fate, startedMicros: Math.min(fate.startedMicros, atMicros) };
    const isDone = kind === DONE[scenario.world] && data.isDone !== false;
    if (isDone) fate = { ...fate, times: fate.times + 1, atMicros: Math.min(fate.atMicros, atMicros) };
  };
  startRun(scenario, world, { onEntry }).runUntil(to);
  return fate;
}

/** How many attempts failed, or how many clients had their answer, by a moment. */
function countOf(isFailed: boolean, scenario: Scenario, world: World, atMicros: Micros): number {
  let count = 0;
  const onEntry = ({ kind, data }: TraceEntry) => {
    if (isFailed ? kind === 'workFailed' : kind === 'clientAnswered' && data.isDone === true) count++;
  };
  startRun(scenario, world, { onEntry }).runUntil(atMicros);
  return count;
}
