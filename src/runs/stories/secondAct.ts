import { capitalize } from '#common/utils/text.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import { formatOutcome } from '#worlds/common/picture/outcome.ts';
import { getExtendedUntilMs } from '../playback/playground.ts';
import { getBriefEvent, hitsLeader } from './actionPhrases.ts';
import type { Action } from './actions.ts';
import { helps } from './effects.ts';
import { describeAmount, describeEndlessWait, getFigureTitle, joinSentences, tellHarm } from './figurePhrases.ts';
import type { Findings } from './findings.ts';
import { findFixAtWork } from './fixAtWork.ts';
import { nameCure } from './help.ts';
import type { LookAhead, Replay, Replays } from './replays.ts';
import type { SecondAct, Still } from './story.ts';

type Moment = Still & { readonly text: string };

/** The decisive moments once more, with the fix that *What helps* recommends. A run that has its fix needs none. */
export function planSecondAct(replays: Replays, findings: Findings): SecondAct | undefined {
  if (findings.kind !== 'harm' || findings.attempts.some(helps)) return undefined;
  const cure = findings.failure?.cures.find(helps);
  if (cure === undefined) return undefined;
  const { outcome, cause } = findings;
  const { actual, endMicros } = replays;
  const { replay, horizon } = cure;
  const name = nameCure(replays, cure);
  // A fix that pays off later is played until it has.
  const playOn = (run: Replay): LookAhead | undefined =>
    horizon === 'repaired' ? replays.lookAheadRepaired(run) : horizon === 'ahead' ? replays.lookAhead(run) : undefined;
  const [ahead, actualAhead] = [playOn(replay), playOn(actual)];
  const lastMicros = ahead?.samples.at(-1)?.atMicros ?? endMicros;
  function readAt(run: Replay, later: LookAhead | undefined, micros: Micros) {
    const samples = [...run.samples, ...(later?.samples ?? [])];
    const known = samples.slice(0, samples.findIndex(({ atMicros }) => atMicros >= micros) + 1);
    return replays.measure(outcome, { opening: run.opening, samples: known });
  }

  const opening = describeFault(replays, replay, cause.actions.at(-1));
  const atWork = findFixAtWork(replays, replay, actual, opening.atMicros);
  const { amount, end } = readAt(replay, ahead, lastMicros);
  const isSmaller = amount < readAt(actual, actualAhead, lastMicros).amount;
  const result =
    horizon === 'end' ? `the run had ${describeAmount(outcome, end)}` : tellHarm(outcome, amount, isSmaller);
  const faultEnd = `${capitalize(timeLink({ atMicros: endMicros }))}, we end the fault in both runs.`;
  const ending = `By the end, ${timeLink({ atMicros: lastMicros })}, ${result}.`;
  const moments: Moment[] = [
    { ...opening, text: `Here’s the same run with ${name}. ${opening.text}`.trim() },
    ...(atWork ? [atWork.step] : []),
    ...(horizon === 'repaired' ? [{ atMicros: endMicros, subject: '', text: faultEnd }] : []),
    { atMicros: lastMicros, subject: '', text: joinSentences(ending, describeEndlessWait(replays, cure))! },
  ];
  const scenario = replays.toScenario(lastMicros, ahead ?? replay);
  return {
    fixName: name,
    title: getFigureTitle(outcome),
    scenario: { ...scenario, untilMs: getExtendedUntilMs(replays.run.scenario, lastMicros) },
    steps: moments.map((moment) => {
      // The figures are known at the samples, so the picture waits for the next one.
      const atMicros = replays.times.find((micros) => micros >= moment.atMicros) ?? moment.atMicros;
      const format = (run: Replay, later: LookAhead | undefined) =>
        formatOutcome(outcome, readAt(run, later, atMicros)[horizon === 'end' ? 'end' : 'amount']);
      return {
        ...moment,
        kind: 'fix',
        atMicros,
        figure: format(replay, ahead),
        otherFigure: format(actual, actualAhead),
      };
    }),
  };
}

/** The replay may lack the fault, or aim it at another process. */
function describeFault(replays: Replays, { script, omitted }: Replay, fault: Action | undefined): Moment {
  if (fault === undefined || omitted.includes(fault))
    return { atMicros: fault?.atMicros ?? replays.openingMicros, subject: '', text: '' };
  const isSame =
    hitsLeader(replays, fault) || script.some((entry) => sortedJson(entry) === sortedJson(fault.entries.at(-1)!));
  const event = isSame ? `${getBriefEvent(replays, fault)}, as before` : 'the same fault struck';
  return { atMicros: fault.atMicros, subject: event, text: `${capitalize(timeLink(fault))}, ${event}.` };
}
