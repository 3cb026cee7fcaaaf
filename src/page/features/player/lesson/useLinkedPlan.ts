import { useEffect, useMemo } from 'react';
import { findStep, getLessonPath } from '#engine/curriculum/lessonPath.ts';
import { getPlanKeys, type Plan, parsePlan } from '#engine/curriculum/plan.ts';
import { describeAdditions, listPlanProblems } from '#engine/curriculum/planNotices.ts';
import { type ResolvedPlan, resolvePlan } from '#engine/curriculum/resolvePlan.ts';
import type { WorkshopContent } from '#engine/curriculum/workshop.ts';
import type { OpenLesson } from '../../../state/lessonQuery.ts';
import { useSession, useSessionStore } from '../../session/useSession.ts';

/** A standard plan may have dropped the step since the link was made, or since the learner left there. */
function withLinkedStep(whole: WorkshopContent, { plan, step }: OpenLesson): Plan {
  if (plan.steps === undefined || step === undefined) return plan;
  const hasStep = (content: WorkshopContent) => findStep(getLessonPath(content), step) !== undefined;
  const isLeftOut = hasStep(whole) && !hasStep(resolvePlan(whole, plan).content);
  return isLeftOut ? { ...plan, steps: [...plan.steps, step] } : plan;
}

/** The plan that a workshop's link names. A notice says how it differs from what the link asked for. */
export function useLinkedPlan(whole: WorkshopContent, link: OpenLesson): ResolvedPlan {
  const session = useSessionStore();
  // Each step has a new link with the same plan.
  const keys = getPlanKeys(withLinkedStep(whole, link)).join('&');
  const resolved = useMemo(() => resolvePlan(whole, parsePlan(new URLSearchParams(keys))), [whole, keys]);
  const problems = listPlanProblems(resolved, link.unknownLanguage);
  const notice = [...problems, describeAdditions(resolved.additions)].join(' ').trim();
  const opened = useSession((state) => state.opened);
  // biome-ignore lint/correctness/useExhaustiveDependencies: opening the step's run clears the notice.
  useEffect(() => {
    if (notice !== '') session.setState({ notice });
  }, [session, notice, opened]);
  return resolved;
}
