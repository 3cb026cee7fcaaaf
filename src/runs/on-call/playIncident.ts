import { getFirstSentence, uncapitalize } from '#common/utils/text.ts';
import type { OptionVerdict, Remedy } from '#engine/curriculum/incident.ts';
import type { NamedFailure } from '#engine/narration/fix.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { formatOutcome } from '#worlds/common/picture/outcome.ts';
import { decks } from '#worlds/registry/incidents.ts';
import { describeFailure } from '../analysis/fixes/diagnose.ts';
import { findCause } from '../stories/causes.ts';
import { drawChart, type Series } from '../stories/chart.ts';
import { openReplays } from '../stories/draftStory.ts';
import { findFailure } from '../stories/failure.ts';
import { getFigureTitle, joinSentences } from '../stories/figurePhrases.ts';
import { isLevel } from '../stories/harms.ts';
import { getFixText } from '../stories/help.ts';
import type { Chart } from '../stories/story.ts';
import { type AlertState, listAlertStates } from './alertStates.ts';
import { type IncidentRun, runIncident } from './incidentRun.ts';
import type { Stage } from './shift.ts';
import { getStageOptions, playTries, readFailingSeries, readSeries, type Try } from './tries.ts';

/** A figure at each of an incident's `times`, with the player's change and without it. */
export type Counter = {
  readonly title: string;
  readonly figures: readonly string[];
  readonly others: readonly string[];
};

export type PlayedOption = {
  readonly verdict: OptionVerdict;
  readonly sentence: string;
  readonly scenario: Scenario;
  readonly harm: Counter;
  readonly cost: Counter | undefined;
  /** At each of the incident's `times`. */
  readonly alertStates: readonly AlertState[];
  /** Set if the harm ends. It may have ended without this change too. */
  readonly stop: { readonly isNeedless: boolean } | undefined;
  /** For the debrief: its chart, its usual name and its cost in a real system. */
  readonly chart: Chart;
  readonly term: string | undefined;
  readonly price: string | undefined;
};

/** One alert of an incident as plain data, so that a worker can play it. */
export type PlayedIncident = {
  readonly system: string;
  /** At a second alert: what is still wrong. */
  readonly clue: string | undefined;
  /** The run in which nobody acts on this alert. */
  readonly scenario: Scenario;
  readonly times: readonly Micros[];
  readonly alertMicros: Micros;
  /** What the alert counts. */
  readonly harm: Counter;
  readonly options: { readonly [id: string]: PlayedOption };
  /** The story's *Why*. */
  readonly why: string | undefined;
  readonly afterword: string | undefined;
  readonly endText: string | undefined;
  /** The usual name and the cost of the move that is in force. */
  readonly firstFix: Pick<PlayedOption, 'term' | 'price'> | undefined;
  readonly failure: NamedFailure | undefined;
};

export function playIncident({ incidentId, seed, firstMove }: Stage): PlayedIncident {
  const deck = Object.values(decks).find(({ incidents }) => incidents.some(({ id }) => id === incidentId))!;
  const incident = deck.incidents.find(({ id }) => id === incidentId)!;
  const { outcome, unattended, tries } = playTries(deck, incident, seed, firstMove);
  const { run } = unattended;
  const times = run.samples.map(({ atMicros }) => atMicros);
  const alertMicros = times[run.alertIndex]!;
  const source = { run, times };
  const count = (meter: Outcome, own: IncidentRun): Counter => {
    // A total with a gauge lags behind the picture.
    const format = (of: IncidentRun) =>
      meter.gauge
        ? readFailingSeries(of, meter).map((percent) => `${Math.round(percent)}%`)
        : readSeries(of, meter).map((figure) => formatOutcome(meter, figure));
    return { title: getFigureTitle(meter), figures: format(own), others: format(run) };
  };
  function toFigures(of: IncidentRun, meter = outcome) {
    const series = readSeries(of, meter);
    const amount = isLevel(meter) ? Math.max(...series.slice(run.alertIndex)) : series.at(-1)!;
    return { series: meter.gauge ? readFailingSeries(of, meter) : series, amount };
  }

  // The explanation is that of the incident itself.
  const untouched = firstMove === undefined ? run : runIncident(incident, seed, [{}]);
  const firstMoveMicros = untouched.samples[untouched.alertIndex]!.atMicros;
  const firstMoveMarks = firstMove
    ? [{ kind: 'fix', atMicros: firstMoveMicros, label: 'your first change' } as const]
    : [];

  const changeLabel = firstMove ? 'your second' : 'your change';

  function describeFix({ fixId }: Remedy) {
    const text = fixId === undefined ? undefined : getFixText(source, fixId);
    return { term: text?.term, price: text && uncapitalize(getFirstSentence(text.price).replaceAll('`', '')) };
  }

  function toOption(played: Try): PlayedOption {
    const { id, remedy, run: own, stopIndex, cost } = played;
    const [verdict, sentence] = getStageOptions(incident, firstMove)[id]!;
    const isChange = own !== run;
    const isNeedless = verdict !== 'fixes' && unattended.stopIndex !== undefined;
    const lines: Series[] = [{ kind: 'actual', label: isChange ? 'with your change' : 'this run', ...toFigures(own) }];
    if (isChange) lines.push({ kind: 'withoutFix', label: 'without it', ...toFigures(run) });
    const marks = [
      { kind: 'fault', atMicros: run.faultMicros, label: 'the trouble began' },
      ...firstMoveMarks,
      { kind: 'fix', atMicros: alertMicros, label: isChange ? changeLabel : 'the alert' },
    ] as const;
    const costFigures = cost && { outcome: cost.outcome, ...toFigures(own, cost.outcome) };
    return {
      verdict,
      sentence,
      scenario: own.scenario,
      harm: count(outcome, own),
      cost: cost && count(cost.outcome, own),
      alertStates: listAlertStates(incident, outcome, played, unattended),
      stop: stopIndex === undefined ? undefined : { isNeedless },
      chart: drawChart(source, outcome, lines, marks, costFigures),
      ...describeFix(remedy),
    };
  }

  const replays = openReplays({ scenario: untouched.scenario, endMicros: untouched.samples.at(-1)!.atMicros });
  const explained = run.playground.outcomes.find(({ id }) => id === incident.explainedOutcomeId) ?? outcome;
  const match = findFailure(replays, explained, findCause(replays, explained))?.match;
  return {
    system: incident.briefing ?? run.playground.system,
    clue: firstMove && incident.secondMoves![firstMove]!.clue,
    scenario: run.scenario,
    times,
    alertMicros,
    harm: count(outcome, run),
    options: Object.fromEntries(tries.map((each) => [each.id, toOption(each)])),
    why: joinSentences(match?.explanation, incident.secondCause),
    endText: incident.alert.endText,
    firstFix: firstMove === undefined ? undefined : describeFix(deck.remedies[firstMove]!),
    afterword: incident.afterword,
    failure: match && describeFailure(match, run),
  };
}
