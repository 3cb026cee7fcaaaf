import { capitalize, uncapitalize } from '#common/utils/text.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { isKernelEntry } from '#engine/simulation/kernel/trace.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import { getExplanations } from '#worlds/registry/explanations.ts';
import type { Action } from './actions.ts';
import { askWhy } from './caseSteps.ts';
import type { Findings } from './findings.ts';
import { hasHelped } from './fixes.ts';
import type { Replay, Replays } from './replays.ts';
import type { StoryStep } from './story.ts';

/** It takes two recordings of the whole run, so a longer run goes without. In events. */
const MAX_COST = 8_000;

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
  const { world, scenario } = replays.run;
  const { atMicros } = entry;
  const subject = world.describeEntry(entry, undefined, scenario.parameters)!.text;
  const text = `${capitalize(timeLink(entry))}, ${uncapitalize(subject)}`;
  const step: StoryStep = { kind: 'fix', text, subject, atMicros };
  if (findings.kind === 'harm' || !hasReason(replays, entry)) return [step];
  return [...askWhy(replays, { about: { kind: 'entry', id: entry.id } }, atMicros).steps.slice(0, -1), step];
}

const hasReason = ({ run }: Replays, { kind }: TraceEntry): boolean =>
  kind in getExplanations(run.world.id).reasons.entry;

function findNewEvent(replays: Replays, fix: Action, unfixed: Replay): TraceEntry | undefined {
  const { world, scenario } = replays.run;
  const usualKinds = new Set(replays.record(replays.endMicros, unfixed).entries.map(({ kind }) => kind));
  const events = replays
    .record(replays.endMicros)
    .entries.filter(
      (entry) =>
        !usualKinds.has(entry.kind) &&
        !isKernelEntry(entry) &&
        entry.atMicros >= fix.atMicros &&
        world.describeEntry(entry, undefined, scenario.parameters) !== undefined,
    );
  return events.find((entry) => hasReason(replays, entry)) ?? events[0];
}
