import { explain } from '../analysis/explain.ts';
import { recordRunCached } from '../analysis/recordRunCached.ts';
import { listCaseSteps } from '../narration/caseSteps.ts';
import { timeLink } from '../narration/wording.ts';
import { microsToMs } from '../simulation/kernel/time.ts';
import { isKernelEntry } from '../simulation/kernel/trace.ts';
import type { TraceEntry } from '../simulation/kernel/types.ts';
import { capitalize, uncapitalize } from '../utils/text.ts';
import { getExplanations } from '../worlds/registry/explanations.ts';
import type { Action } from './actions.ts';
import type { Findings } from './findings.ts';
import { hasHelped } from './fixes.ts';
import type { Replay, Replays } from './replays.ts';
import type { StoryStep } from './story.ts';
import { toStorySteps } from './storySteps.ts';

/** It takes two recordings of the whole run, so a longer run goes without. In events. */
const MAX_COST = 12_000;

/**
 * How a fix has helped: the first event of a kind that the run without it never has, such as a refused write. If the
 * fix has prevented the harm, the steps with which *Why?* leads up to that event come first.
 */
export function traceFixAtWork(replays: Replays, findings: Findings): readonly StoryStep[] {
  if (findings.kind === 'survival' || replays.cost > MAX_COST) return [];
  const fix =
    findings.kind === 'harm' ? findings.attempts.find(hasHelped) : { ...findings, action: findings.fixes[0]! };
  // A redrive's own step already says what it does.
  const entry = fix && (fix.action.row ?? fix.action.slider) && findNewEvent(replays, fix.action, fix.replay);
  if (entry === undefined) return [];
  const { world, scenario, playground } = replays.run;
  const { atMicros } = entry;
  const subject = world.describeEntry(entry, undefined, scenario.parameters)!.text;
  const text = `${capitalize(timeLink(entry))}, ${uncapitalize(subject)}`;
  const step: StoryStep = { kind: 'fix', text, subject, atMicros };
  if (findings.kind === 'harm' || !hasReason(replays, entry)) return [step];
  const question = {
    about: { kind: 'entry', id: entry.id },
    atMicros,
    knownMicros: atMicros,
    prefersLatest: true,
  } as const;
  const [answer] = explain(scenario, world, question);
  return [
    ...toStorySteps(listCaseSteps(answer, playground.fixes).slice(0, -1), { scenario, endMicros: atMicros }),
    step,
  ];
}

const hasReason = ({ run }: Replays, { kind }: TraceEntry): boolean =>
  kind in getExplanations(run.world.id).reasons.entry;

function findNewEvent(replays: Replays, fix: Action, unfixed: Replay): TraceEntry | undefined {
  const { world, scenario } = replays.run;
  const untilMs = microsToMs(replays.endMicros);
  const record = ({ script }: Replay) => recordRunCached({ ...scenario, script, untilMs }, world).entries;
  const usualKinds = new Set(record(unfixed).map(({ kind }) => kind));
  const events = record(replays.actual).filter(
    (entry) =>
      !usualKinds.has(entry.kind) &&
      !isKernelEntry(entry) &&
      entry.atMicros >= fix.atMicros &&
      world.describeEntry(entry, undefined, scenario.parameters) !== undefined,
  );
  return events.find((entry) => hasReason(replays, entry)) ?? events[0];
}
