import { formatMoment, formatPlaybackClock } from '#common/format/clock.ts';
import { formatCounted } from '#common/format/format.ts';
import { formatList } from '#common/utils/text.ts';
import type { OutcomeHistory, OutcomeSeries } from '#engine/scene/result/outcomes/outcomeHistory.ts';
import type { Command, Micros } from '#engine/simulation/kernel/types.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import { Counterfactual, type CounterfactualResult } from '#runs/forks/counterfactual/counterfactual.ts';
import { findFixChange, isSameChange, listEntries } from '#runs/forks/counterfactual/fixChange.ts';
import { type PlaygroundRun, toPlaygroundRun } from '#runs/forks/playgroundRun.ts';
import type { Task } from '#runs/forks/task.ts';
import { getSampleMicros } from '#runs/playback/alarms.ts';
import { mergeDrags } from '#runs/playback/drags.ts';
import { getEntryMicros } from '#runs/playback/editableScenario.ts';
import { type MetricSample, MetricSampler } from '#runs/playback/metricSamples.ts';
import { viewingToMicros } from '#runs/playback/playground.ts';
import { getOpeningMicros, getScoreMicros, readFigure, takeSample } from '#runs/playback/scoreboard.ts';
import type { Session } from '#runs/playback/session.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { formatOutcome } from '#worlds/common/picture/outcome.ts';
import type { Playground } from '#worlds/common/picture/playground.ts';
import { getPlayground } from '../../../../state/worldModules.ts';
import { getUserActionTest } from '../userActions.ts';
import { findViolationWindow } from '../violationWindow.ts';
import { createActionNamer, type NamedAction } from './actionNames.ts';

/** Half an hour of viewing has all of the meters' samples. A longer run has every second one, and so on. */
const MAX_SAMPLES = 4_000;
const MAX_PREVIEW_SAMPLES = 60;
const STEP_MS = 4;
/** Sampling that takes more steps than this gets a preview. */
const STEPS_BEFORE_PREVIEW = 12;
/** In viewing time. */
const MIN_AXIS_MS = 20_000;
const MIN_TOP = { count: 4, ms: 100 };
const TONES = {
  done: 'working',
  waiting: 'delayed',
  refused: 'failed',
  failed: 'failed',
  wrong: 'duplicate',
  internal: 'waiting',
} as const;

/** A gauge is the share that works, so more of it is better. */
const GAUGE_STYLE = { tone: 'working', minTop: 1, format: (share: number) => `${Math.round(100 * share)}%` } as const;

/** Reads the outcomes of a whole run. A task can be abandoned: the next one continues its work. */
export class OutcomeReader {
  private readonly sampler: MetricSampler;
  private readonly previewSampler: MetricSampler;
  private readonly nameActions = createActionNamer();
  private counterfactualAhead: Counterfactual | undefined;

  constructor(
    private readonly session: Session,
    readonly playground: Playground,
    now?: () => number,
  ) {
    const { outcomes } = playground;
    const labels = outcomes.map(({ label, gauge }) => gauge?.metricId ?? label);
    const createSampler = () => new MetricSampler(labels, now, (world, run) => takeSample(world, outcomes, run).values);
    this.sampler = createSampler();
    this.previewSampler = createSampler();
  }

  /** `current` is the counterfactual at the playhead. A long run first reports a preview with fewer samples. */
  *read(
    current: CounterfactualResult | undefined,
    onPreview?: (history: OutcomeHistory) => void,
  ): Task<OutcomeHistory> {
    const state = this.session.getState();
    const run = toPlaygroundRun(this.session, this.playground);
    const { world, scenario, history } = run;
    const violation = findViolationWindow(world, state.frontier);
    const isRewound = state.viewMicros < state.frontierMicros;
    const nowMicros = getMeterMicros(state, current);
    const endMicros = isRewound ? state.frontierMicros : nowMicros;
    const openingMicros = getOpeningMicros(scenario, endMicros);
    const counterfactual =
      isRewound && state.isPlayground ? yield* this.extendCounterfactual(run, state, current) : current;
    const actions = yield* this.listActions(run, state, counterfactual);
    const minAxisMicros = Math.min(
      viewingToMicros(scenario, MIN_AXIS_MS),
      state.isPlayground ? Infinity : state.untilMicros,
    );
    const counterfactualSamples = [
      ...(counterfactual?.counterfactualSamples ?? []),
      ...(current?.counterfactualSamples ?? []),
    ];

    function getTimes(maxCount: number): readonly Micros[] {
      const grid = getGrid(getSampleMicros(scenario), endMicros, maxCount);
      const times = new Set([...grid, openingMicros, nowMicros, endMicros, counterfactualSamples[0]?.atMicros ?? 0]);
      return [...times].sort((a, b) => a - b);
    }
    const toHistory = (samples: readonly MetricSample[]): OutcomeHistory => ({
      times: samples.map(({ atMicros }) => atMicros),
      playheadIndex: samples.findIndex(({ atMicros }) => atMicros === nowMicros),
      untilMicros: Math.max(state.frontierMicros, minAxisMicros),
      series: toSeries(run, samples, counterfactualSamples, openingMicros),
      actions: actions.map(({ atMicros, label }) => {
        const actor = state.otherActors?.get(atMicros);
        return { atMicros, label: actor === undefined ? label : `${label} (${actor})` };
      }),
      violation,
      formatTime: (micros) => formatPlaybackClock(micros, scenario.speed),
      counterfactualLabels: counterfactual ? nameCounterfactual(counterfactual, actions) : [],
    });
    function* sample(sampler: MetricSampler, maxCount: number, maxSteps = Infinity): Task<OutcomeHistory | undefined> {
      const times = getTimes(maxCount);
      for (let step = 0; step < maxSteps; step++) {
        const samples = sampler.readWithin(world, history, times, STEP_MS);
        if (samples !== undefined) return toHistory(samples);
        yield;
      }
      return undefined;
    }

    const prompt = yield* sample(this.sampler, MAX_SAMPLES, STEPS_BEFORE_PREVIEW);
    if (prompt !== undefined) return prompt;
    if (onPreview) onPreview((yield* sample(this.previewSampler, MAX_PREVIEW_SAMPLES))!);
    return (yield* sample(this.sampler, MAX_SAMPLES))!;
  }

  /** After a seek into the past, the playhead's counterfactual goes on to the run's end. If the playhead has none, the end's is shown. */
  private *extendCounterfactual(
    run: PlaygroundRun,
    state: SessionState,
    current?: CounterfactualResult,
  ): Task<CounterfactualResult | undefined> {
    const { viewMicros, frontierMicros } = state;
    const change = current?.change ?? findFixChange(run, viewMicros);
    const changeMicros = change ? Math.max(...listEntries(change).map(getEntryMicros)) : frontierMicros;
    const counterfactual = Counterfactual.of(run, changeMicros, this.counterfactualAhead, frontierMicros);
    this.counterfactualAhead = counterfactual;
    if (counterfactual !== undefined) yield* counterfactual.catchUp(frontierMicros);
    const ahead = counterfactual?.read(frontierMicros);
    if (current === undefined) return ahead;
    return ahead && isSameChange(ahead.change, current.change) ? ahead : current;
  }

  /** The user's actions, and the counterfactual's change, which after *Keep playing* may be the scenario's. */
  private *listActions(
    run: PlaygroundRun,
    state: SessionState,
    counterfactual?: CounterfactualResult,
  ): Task<readonly NamedAction[]> {
    const isUserAction = getUserActionTest(state);
    const byInstant = new Map<Micros, readonly Command[]>();
    const drags = run.isPlayground ? mergeDrags(state.marks, run.scenario, run.playground.fixes) : [];
    // A drag is named by its last entry, and stands at its first.
    const startByCommand = new Map(drags.map(({ atMicros, command }) => [command, atMicros]));
    const superseded = new Set(drags.flatMap(({ marks }) => marks.slice(0, -1)));
    for (const mark of state.marks.filter((mark) => !superseded.has(mark))) {
      const { atMicros, command, missed } = mark;
      const isMarked =
        (isUserAction(mark) && !missed) || (counterfactual && isLeftOut(counterfactual, atMicros, command));
      if (isMarked && atMicros <= state.frontierMicros)
        byInstant.set(atMicros, [...(byInstant.get(atMicros) ?? []), command]);
    }
    const actions: NamedAction[] = [];
    for (const [atMicros, commands] of byInstant) {
      for (const action of this.nameActions(run, atMicros, commands))
        actions.push({ ...action, atMicros: startByCommand.get(action.commands[0]!) ?? atMicros });
      yield;
    }
    return actions.sort((a, b) => a.atMicros - b.atMicros);
  }
}

const readers = new WeakMap<Session, OutcomeReader>();

/** A session keeps its reader, so that a long run is sampled once, however often the view opens. */
export function getOutcomeReader(session: Session): OutcomeReader {
  const playground = getPlayground(session.getState().scenario);
  if (readers.get(session)?.playground !== playground) readers.set(session, new OutcomeReader(session, playground));
  return readers.get(session)!;
}

/** The instant that the meters show. During playback, they wait for the counterfactual. */
export function getMeterMicros(state: SessionState, counterfactual: CounterfactualResult | undefined): Micros {
  const counterfactualMicros =
    counterfactual && !counterfactual.end ? counterfactual.samples.at(-1)!.atMicros : Infinity;
  return counterfactualMicros <= state.viewMicros ? counterfactualMicros : getScoreMicros(state);
}

/** The step doubles as the run grows, so that earlier samples are reused. */
function getGrid(minStepMicros: Micros, endMicros: Micros, maxCount: number): readonly Micros[] {
  let stepMicros = minStepMicros;
  while (endMicros / stepMicros > maxCount) stepMicros *= 2;
  return Array.from({ length: Math.ceil(endMicros / stepMicros) }, (_, index) => index * stepMicros);
}

function toSeries(
  { world, playground: { outcomes } }: PlaygroundRun,
  samples: readonly MetricSample[],
  counterfactualSamples: readonly MetricSample[],
  openingMicros: Micros,
): readonly OutcomeSeries[] {
  const opening = samples.find(({ atMicros }) => atMicros === openingMicros)!;
  const counterfactualByTime = new Map(counterfactualSamples.map((sample) => [sample.atMicros, sample]));
  const aligned = samples.map(({ atMicros }) => counterfactualByTime.get(atMicros));
  return outcomes.flatMap((outcome) => {
    const { gauge } = outcome;
    const read = (to: MetricSample) =>
      gauge
        ? to.values.get(gauge.metricId)!
        : readFigure(outcome, { from: to.atMicros < openingMicros ? to : opening, to });
    const values = samples.map(read);
    const counterfactualValues = aligned.map((sample) => sample && read(sample));
    if (outcome.isRare && ![...values, ...counterfactualValues].some(Boolean)) return [];
    return {
      label: applyTerms(world, outcome.label),
      tone: TONES[outcome.kind],
      values,
      counterfactualValues,
      minTop: Math.max(2, outcome.limit ?? MIN_TOP[outcome.unit ?? 'count']),
      format: (value: number) => formatOutcome(outcome, value),
      ...(gauge && GAUGE_STYLE),
    };
  });
}

const isLeftOut = ({ change }: CounterfactualResult, atMicros: Micros, command: Command): boolean =>
  listEntries(change).some(
    (entry) => getEntryMicros(entry) === atMicros && entry.do === command.do && entry.parameter === command.parameter,
  );

/** The counterfactual is named by the marks that it lacks. */
function nameCounterfactual(counterfactual: CounterfactualResult, actions: readonly NamedAction[]): readonly string[] {
  const names = actions
    .filter(({ atMicros, commands }) => commands.some((command) => isLeftOut(counterfactual, atMicros, command)))
    .map(({ label }) => `“${label}”`);
  const full = `Without ${formatList(names)}`;
  const short = `Without ${formatCounted(names.length, 'change')} at ${formatMoment(counterfactual.change.atMicros)}`;
  const ended = counterfactual.end
    ? [`${full}, simulated until ${formatMoment(counterfactual.samples.at(-1)!.atMicros)}`]
    : [];
  return [...ended, full, short];
}
