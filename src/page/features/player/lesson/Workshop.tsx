import { useEffect, useMemo } from 'react';
import type { Lesson } from '#engine/curriculum/lesson.ts';
import { findStep, getLessonPath, isFinalStep } from '#engine/curriculum/lessonPath.ts';
import { getPlanKeys } from '#engine/curriculum/plan.ts';
import type { WorkshopContent } from '#engine/curriculum/workshop.ts';
import { describeValue } from '#engine/simulation/scenarios/validation.ts';
import { lessons } from '#worlds/registry/lessons.ts';
import { saveBookmark } from '../../../state/bookmarks.ts';
import { useStepState } from '../../../state/lessonPosition.ts';
import type { OpenLesson } from '../../../state/lessonQuery.ts';
import { useParticipant } from '../../../state/liveSession.ts';
import { splitFragment, to } from '../../../state/route.ts';
import { subscribeToWorkshopWork } from '../../../state/savedWork.ts';
import { findPlaceInPlan, saveWorkshopPlace } from '../../../state/workshopProgress.ts';
import { Lazy, UpdateGate, useNewVersion } from '../../../ui/index.ts';
import { getLessonSteps } from '../../lessons/lessonSteps.ts';
import { PlanContext } from '../../lessons/planContext.ts';
import { startJoining } from '../../presenter/projectorStore.ts';
import { useSessionStore } from '../../session/useSession.ts';
import { useNavigationContext } from '../navigationContext.ts';
import { findLinkedStep } from './findStep.ts';
import { LessonPlayer } from './LessonPlayer.tsx';
import { watchStepRun } from './stepRunWatcher.ts';
import { useLinkedPlan } from './useLinkedPlan.ts';

type WorkshopProps = { readonly link: OpenLesson };

/** The built-in workshop that the URL names. */
export function Workshop(props: WorkshopProps) {
  const lesson = lessons.find(({ id }) => id === props.link.id)!;
  return (
    <Lazy key={lesson.id} name={`Workshop ${lesson.number}`} module={getLessonSteps(lesson)}>
      {(content) => <LoadedWorkshop {...props} lesson={lesson} content={content} />}
    </Lazy>
  );
}

function LoadedWorkshop({
  link,
  lesson,
  content: whole,
}: WorkshopProps & { readonly lesson: Lesson; readonly content: WorkshopContent }) {
  const session = useSessionStore();
  const { openLesson } = useNavigationContext();
  const { content, plan } = useLinkedPlan(whole, link);
  const path = getLessonPath(content);
  const stepId = useStepState()?.id;
  const linked = useMemo(() => findLinkedStep(path, link), [path, link]);
  const placed = findStep(path, stepId) ?? linked;

  useEffect(() => {
    session.setState({ pausesAtPresetStops: false });
    return () => session.setState({ pausesAtPresetStops: true });
  }, [session]);

  const isUnknown = link.step !== undefined && findStep(path, link.step) === undefined;
  useEffect(() => {
    const notice = `This ${plan.steps ? 'plan' : 'workshop'} has no step ${describeValue(link.step)}, so it opens at “${linked.step.title}”.`;
    if (isUnknown) session.setState({ notice });
  }, [session, isUnknown, link.step, linked, plan.steps]);

  // Opening a link stores nothing: the history entry names a step only once the learner has pressed something.
  const hasActed = stepId !== undefined;
  // In another build than the presenter's, the same step may be elsewhere in the workshop.
  const hasNewVersion = useNewVersion(({ isAvailable }) => isAvailable);
  const isOutdated = useParticipant() !== undefined && hasNewVersion;
  useEffect(() => {
    const { stage, step } = placed;
    // Progress is shared with the whole workshop, whose end a plan may leave out.
    const wholePath = getLessonPath(whole);
    const isFinished = isFinalStep(
      wholePath,
      wholePath.all.get(step.id) ?? wholePath.all.get(path.main[placed.index]!.step.id)!,
    );
    const watcher = watchStepRun(session, lesson.id, step, (isByUser) => (hasActed || isByUser) && savePlace());
    const savePlace = () => {
      if (isOutdated) return;
      saveWorkshopPlace(lesson.id, { stage, step: step.id, plan, run: watcher.getRunKeys(), isFinished });
      saveBookmark(`workshop.${lesson.id}`, { isFinished: isFinalStep(path, placed) });
    };
    if (hasActed) savePlace();
    const unsubscribe = subscribeToWorkshopWork(savePlace);
    return () => {
      unsubscribe();
      watcher.stop();
    };
  }, [session, hasActed, isOutdated, lesson, whole, path, placed, plan]);

  const next = lessons[lessons.indexOf(lesson) + 1];
  const finish = next
    ? { label: `Next: Workshop ${next.number}`, leadsOn: true, onPress: () => openLesson(next.id) }
    : { label: 'All scenarios', leadsOn: true, onPress: () => location.assign('#/scenarios') };
  // The player would write its run into the URL, and a reload would then open whichever step plays that run.
  const lacksStep = link.step === undefined && link.preset === undefined;
  // The key `join` acts once, so that a reload or *Back* doesn't begin the workshop again.
  const isRedirecting = lacksStep || link.isJoining === true;
  useEffect(() => {
    if (!isRedirecting) return;
    if (link.isJoining) startJoining();
    const { query } = splitFragment(location.hash);
    const left = findPlaceInPlan(link.id, plan, query);
    const { stage, step } = findStep(path, left?.step) ?? linked;
    for (const key of ['stage', 'step', 'steps', 'join']) query.delete(key);
    const place = to.lesson(link.id, stage, step.id, { steps: link.plan.steps });
    location.replace([place, String(query)].filter(Boolean).join('&'));
  }, [isRedirecting, link, linked, path, plan]);
  if (isRedirecting) return null;

  return (
    <PlanContext key={getPlanKeys(plan).join()} value={plan}>
      {isUnknown && <UpdateGate link={link.step} />}
      <LessonPlayer
        lesson={lesson}
        content={content}
        placed={placed}
        finish={finish}
        getOwner={({ stage }) => ({ id: lesson.id, stage, plan })}
        bareLink={stepId === undefined && link.isBare ? link : undefined}
      />
    </PlanContext>
  );
}
