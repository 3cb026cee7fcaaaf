import type { NamedFailure } from '#engine/narration/fix.ts';
import { RunHistory } from '#engine/narration/runHistory.ts';
import type { WhySubject } from '#engine/narration/why.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { describeFailure } from './fixes/diagnose.ts';
import { detect } from './fixes/matches.ts';
import { findFocusedTarget } from './fixes/questions.ts';
import { findWorstHarm, type RunSummary, summarizeRun, withFocus } from './fixes/summary.ts';
import type { Target } from './fixes/trial.ts';
import { getLatestCases } from './latestCases.ts';

export type TroubleshootQuestion = {
  readonly about: WhySubject;
  readonly knownMicros: Micros;
  /** The standard fixes that the offered switch stands for. */
  readonly fixIds: readonly string[];
};

export type TroubleshootPage = { readonly name: string; readonly pageId: NonNullable<NamedFailure['pageId']> };

/**
 * The page of the one failure that explains the asked harm and proposes one of the fixes. No fix is replayed, so nothing
 * could decide between two such failures, and then there is no page.
 */
export function findTroubleshootPage(
  scenario: Scenario,
  world: World,
  { about, knownMicros, fixIds }: TroubleshootQuestion,
): TroubleshootPage | undefined {
  const run = summarizeRun({ ...scenario, untilMs: microsToMs(knownMicros) }, world);
  const history = new RunHistory(run.recorded, knownMicros);
  // Some subjects, such as a stale write, are not listed as cases of a harm.
  const target = findTarget(about, run, history) ?? findTarget({ kind: 'run' }, run, history);
  if (target === undefined) return undefined;
  const matches = detect({ ...target, run: withFocus(run, target.focus) }).filter(({ fixes = [] }) =>
    fixes.some((fix) => fix && fixIds.includes(fix.id)),
  );
  if (matches.length !== 1) return undefined;
  const { name, pageId } = describeFailure(matches[0]!, run);
  return pageId && { name, pageId };
}

function findTarget(about: WhySubject, run: RunSummary, history: RunHistory): Target | undefined {
  if (about.kind === 'run') {
    const [latest] = getLatestCases(run, history);
    return latest && findTarget(latest.about, run, history);
  }
  if (about.kind === 'promise') {
    const harm = findWorstHarm(run, about.id);
    return harm && { harm };
  }
  const { entries, bands } = run.recorded;
  const entry = about.kind === 'entry' ? entries.find(({ id }) => id === about.id) : undefined;
  const gap = about.kind === 'noLeader' ? bands.findLast(({ kind }) => kind === 'nobody') : undefined;
  return findFocusedTarget({ about, atMicros: gap?.fromMicros ?? history.untilMicros }, entry, history);
}
