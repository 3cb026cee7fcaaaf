import type { Answer, WhySubject } from '#engine/narration/why.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { explain } from '#runs/analysis/explain.ts';
import { recordRunCached } from '#runs/analysis/recordRunCached.ts';
import { findFalseAmounts } from './fixes.ts';
import { playUserInteraction, type UserInteraction } from './userInteractions.ts';
import { type RunSoFar, runUpTo } from './whyParsing.ts';
import { findFalseClaims, findOmissions } from './whyVerifiers.ts';

/**
 * The subjects that a user can ask about at one instant. `isDear` marks those whose fixes are checked too.
 */
function getWhySubjects(
  scenario: Scenario,
  world: World,
  { view, entries }: RunSoFar,
): readonly (WhySubject & { isDear?: true })[] {
  const { broken, bands } = recordRunCached(scenario, world);
  const isLeaderless = bands.some(({ kind, toMicros }) => kind === 'nobody' && toMicros === undefined);
  const created = entries.filter(({ kind }) => kind === 'itemCreated' || kind === 'jobAdded');
  const ids = [...new Set(created.map(({ data }) => (data.itemId ?? data.jobId) as number))];
  const done = new Set(
    entries.flatMap(({ kind, data }) => (kind === 'effectApplied' ? [data.itemId ?? data.jobId] : [])),
  );
  const open = ids.filter((id) => !done.has(id));
  return [
    ...(isLeaderless ? [{ kind: 'noLeader', isDear: true } as const] : []),
    ...broken.map(({ id }) => ({ kind: 'promise', id }) as const),
    ...open.slice(0, 1).map((id) => ({ kind: 'job', id, isDear: true }) as const),
    ...[...ids.slice(0, 1), ...open.slice(-2)].map((id) => ({ kind: 'job', id }) as const),
    ...view.addresses().map((id) => ({ kind: 'address', id }) as const),
  ];
}

/** Every problem with the "Why?" answers at the end of a user interaction. */
export function findWhyProblems(interaction: UserInteraction, world: World): readonly string[] {
  const fullScenario = playUserInteraction(interaction, world);
  const untilMs = Math.round(fullScenario.untilMs * interaction.asked);
  const [scenario, atMicros] = [{ ...fullScenario, untilMs }, untilMs * 1_000];
  const now = runUpTo(scenario, world, atMicros);
  return getWhySubjects(scenario, world, now).flatMap(({ isDear, ...about }) => {
    const answers = explain(fullScenario, world, { about, atMicros, knownMicros: atMicros });
    const { value: first } = answers.next();
    const asked = `${about.kind} ${'id' in about ? about.id : ''}`;
    if (first === undefined) return [`${asked}: no answer`];
    const last: Answer = (isDear && [...answers].at(-1)) || first;
    const problems = [...findFalseClaims(first, now), ...findOmissions(about, first, now)];
    const fixes = [...(last.failures ?? []).flatMap((failure) => failure.fixes), ...(last.action ? [last.action] : [])];
    problems.push(...fixes.flatMap(findFalseAmounts));
    return problems.map((problem) => `${asked}: ${problem}`);
  });
}
