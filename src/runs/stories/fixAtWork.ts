import { capitalize, uncapitalize } from '#common/utils/text.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { isKernelEntry } from '#engine/simulation/kernel/trace.ts';
import type { Micros, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { getExplanations } from '#worlds/registry/explanations.ts';
import { askWhy } from './caseSteps.ts';
import { helps } from './effects.ts';
import type { Findings } from './findings.ts';
import type { Replay, Replays } from './replays.ts';
import type { StoryStep } from './story.ts';

/** It takes two recordings of the whole run, so a longer run goes without. In events. */
const MAX_COST = 8_000;

/** How the run's own fix has helped. If it has prevented the harm, the steps with which *Why?* leads up to that come first. */
export function traceFixAtWork(replays: Replays, findings: Findings): readonly StoryStep[] {
  if (findings.kind === 'survival' || findings.kind === 'outage') return [];
  const fix = findings.kind === 'harm' ? findings.attempts.find(helps) : { ...findings, action: findings.fixes[0]! };
  // A redrive's own step already says what it does.
  const found =
    fix &&
    (fix.action.row ?? fix.action.slider) &&
    findFixAtWork(replays, replays.actual, fix.replay, fix.action.atMicros);
  if (found === undefined) return [];
  const { entry, step } = found;
  if (findings.kind === 'harm' || !hasReason(replays, entry)) return [step];
  return [...askWhy(replays, { about: { kind: 'entry', id: entry.id } }, entry.atMicros).steps.slice(0, -1), step];
}

const hasReason = ({ run }: Replays, { kind }: TraceEntry): boolean =>
  kind in getExplanations(run.world.id).reasons.entry;

/** The first event from a moment on that is of a kind that the run without the fix never has, such as a refused write. */
export function findFixAtWork(replays: Replays, fixed: Replay, unfixed: Replay, fromMicros: Micros) {
  if (replays.cost > MAX_COST) return undefined;
  const describe = (entry: TraceEntry) => replays.run.world.describeEntry(entry, undefined, fixed.parameters)?.text;
  const usualKinds = new Set(replays.record(replays.endMicros, unfixed).entries.map(({ kind }) => kind));
  const events = replays
    .record(replays.endMicros, fixed)
    .entries.filter((entry) => !usualKinds.has(entry.kind) && !isKernelEntry(entry) && entry.atMicros >= fromMicros)
    .filter((entry) => describe(entry) !== undefined);
  const entry = events.find((event) => hasReason(replays, event)) ?? events[0];
  if (entry === undefined) return undefined;
  const subject = describe(entry)!;
  const text = `${capitalize(timeLink(entry))}, ${uncapitalize(subject)}`;
  return { entry, step: { kind: 'fix', text, subject, atMicros: entry.atMicros } satisfies StoryStep };
}
