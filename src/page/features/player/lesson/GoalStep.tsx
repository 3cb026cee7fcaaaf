import { type ReactNode, useEffect, useEffectEvent, useMemo, useState } from 'react';
import type { Goal } from '#engine/curriculum/goal.ts';
import type { RunStep } from '#engine/curriculum/step.ts';
import { getStageActions } from '#engine/simulation/scenarios/stageActions.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { Poll } from '#runs/live-protocol/messages.ts';
import { useStepState } from '../../../state/lessonPosition.ts';
import { useFollowing, useLiveSession } from '../../../state/liveSession.ts';
import { useShownPoll } from '../../../state/pollStore.ts';
import { differsFromBaseline } from '../../../state/scenarioChanges.ts';
import { PlayIcon, useIsPhone, VisuallyHidden } from '../../../ui/index.ts';
import { Label } from '../../../ui/Label.tsx';
import { getGoalRule, isGoalAttempt } from '../../lessons/goalAttempt.ts';
import { type PanelAction, usePanelControls } from '../../lessons/panelStore.ts';
import { InlineMarkup } from '../../lessons/parts/LessonMarkup.tsx';
import { GOAL_MET, getGoalPoll } from '../../lessons/polls.ts';
import { getGoalScenario } from '../../lessons/stepRun.ts';
import { judgeAttempt, type TunedAttempt } from '../../lessons/tunedAttempt.ts';
import { useIsProjected } from '../../session/layout/useIsProjected.ts';
import { useIsPlaying, useSession } from '../../session/useSession.ts';
import { useStepEvidence } from '../../views/evidenceStore.ts';
import { PanelLink } from '../guide/PanelLink.tsx';
import textStyles from '../guide/text.module.css';
import { usePlaybackAction } from '../guide/usePlaybackAction.tsx';
import { useRunKey } from '../guide/useRunKey.ts';
import { useRunPhase } from '../guide/useRunPhase.ts';
import { useVerdictStage } from '../guide/useVerdictStage.ts';
import { useVerdicts } from '../guide/useVerdicts.ts';
import { Badge, VerdictTitle } from '../guide/verdictParts.tsx';
import { FailedAttempts } from './FailedAttempts.tsx';
import { GoalCard } from './GoalCard.tsx';
import { GoalControls } from './GoalControls.tsx';
import styles from './GoalStep.module.css';
import { OtherRun } from './OtherRun.tsx';
import { PlayedStep } from './PlayedStep.tsx';
import { getPlainRun } from './stepOpening.ts';
import { DetourLinks, type StepProps, StepText } from './stepParts.tsx';
import { useGoalProgress } from './useGoalProgress.ts';
import { useMissReason } from './useMissReason.ts';
import { useStandstill } from './useStandstill.ts';
import { useTuning } from './useTuning.ts';

type GoalStepProps = StepProps<RunStep> & { readonly goal: Goal; readonly scenario: Scenario };

/** Long enough to find in the picture what the verdict names. */
const MET_PICTURE_MS = 4_000;

const OFF_GOAL = {
  title: 'A changed run',
  text: 'This run doesn’t count for the goal, because it was changed with something other than the goal’s controls.',
};

/** A step in which the learner causes the fault. The open run decides what it shows: an attempt, or the preset. */
export function GoalStep(props: GoalStepProps) {
  const { step, goal, scenario: preset, moves, onPhase } = props;
  const start = useMemo(() => getGoalScenario(preset, goal), [preset, goal]);
  const run = useSession((state) => state.scenario);
  const isAttempt = useMemo(() => isGoalAttempt(goal, start, run), [goal, start, run]);
  const { isSolution, isReturn } = useStepState() ?? {};
  const { isFollowing } = useFollowing();
  const key = useRunKey();
  const progress = useGoalProgress(step.id);
  const returnCount = useReturnCount();
  const skipsBet = isSolution || isReturn;
  const poll = useMemo(() => getGoalPoll(step, goal), [step, goal]);
  useShownPoll(isAttempt || skipsBet ? poll : undefined);

  if (isAttempt) return <Attempt key={`${key} ${returnCount}`} {...props} start={start} poll={poll} {...progress} />;
  if (run.preset === preset.preset && run.question === undefined)
    return <OtherRun key={key} intro={OFF_GOAL} onLeave={moves.restart.onPress} onPhase={onPhase} />;
  return (
    <PlayedStep
      {...props}
      step={skipsBet ? { ...step, title: goal.say, say: '', skipsBet: true } : { ...step, say: '' }}
      links={!isFollowing && <PanelLink onPress={moves.restart.onPress}>Try it yourself</PanelLink>}
    />
  );
}

/** Counts a participant's returns to the projector. Each ends their own attempt, even if the projector has opened the same run. */
function useReturnCount(): number {
  const { isFollowing } = useFollowing();
  const [last, setLast] = useState({ isFollowing, count: 0 });
  if (last.isFollowing !== isFollowing) setLast({ isFollowing, count: last.count + (isFollowing ? 1 : 0) });
  return last.count;
}

type AttemptProps = GoalStepProps & {
  readonly poll: Poll;
  readonly start: Scenario;
  readonly hasHint: boolean;
  readonly onHint: () => void;
  /** The failed attempts at a tuned goal, one for each set of values, oldest first. */
  readonly misses: readonly TunedAttempt[];
  readonly onMiss: (attempt: TunedAttempt) => void;
};

/** One attempt at the goal. It must be remounted for each run. */
function Attempt(props: AttemptProps) {
  const { step, placed, goal, scenario: preset, start, poll, moves, hasHint, onHint, misses, onMiss, onPhase } = props;
  const world = useSession((state) => state.world);
  const scenario = useSession((state) => state.scenario);
  const live = useLiveSession();
  const { isFollowing, canAct, openPollKey } = useFollowing();
  /** The projector waits while each participant tries the goal. */
  const isRoomTrying = openPollKey === poll.key;
  const isProjected = useIsProjected();
  const isPhone = useIsPhone();
  const rule = useMemo(() => getGoalRule(world, goal), [world, goal]);
  const run = useRunPhase('read', rule);
  const { phase, finished } = run;
  const reportPhase = useEffectEvent(onPhase);
  useEffect(() => reportPhase(phase), [phase]);

  const loaded = useVerdicts(world.id, true);
  const verdict = loaded?.verdicts[step.preset];
  const stage = useVerdictStage(run, {
    rule,
    hasMoment: true,
    hasEvidence: verdict?.evidence !== undefined,
    pictureMs: finished?.isRevealed ? MET_PICTURE_MS : 0,
  });
  const { moment, showsTimeline } = stage;
  const isMet = finished?.isRevealed ?? moment?.isRevealed ?? false;
  const isMissed = phase === 'verdict' && !isMet;
  const reason = useMissReason(goal, rule, isMissed);
  const missText = reason?.say ?? goal.missTitle;
  const reportMet = useEffectEvent(() => live?.role === 'participant' && live.answerPoll(poll, GOAL_MET));
  useEffect(() => void (isMet && reportMet()), [isMet]);
  const reportTuning = useEffectEvent(() => {
    if (live?.role !== 'participant' || isFollowing) return;
    for (const action of getStageActions(world, scenario))
      if (action.kind === 'parameter') live.reportTry(poll, action.id, Number(scenario.parameters[action.parameter]));
  });
  const hasTunedRun = goal.isTuned === true && phase !== 'read';
  useEffect(() => void (hasTunedRun && reportTuning()), [hasTunedRun]);
  const evidence = useMemo(() => {
    if (verdict?.evidence === undefined || !isMissed) return verdict?.evidence;
    return { ...verdict.evidence, title: goal.missTitle };
  }, [verdict, isMissed, goal]);
  useStepEvidence(evidence, moment?.atMicros);

  const reportMiss = useEffectEvent(() => goal.isTuned && moment && onMiss(judgeAttempt(world, goal, moment)));
  useEffect(() => void (isMissed && reportMiss()), [isMissed]);
  const tuning = useTuning(phase, (tuned) => moves.play(getPlainRun(step, tuned), {}));
  const isPressPlaying = useStandstill(goal, start);
  const isPlaying = useIsPlaying();
  /** A tuned goal keeps its controls after a miss. */
  const canTune = goal.isTuned === true && phase !== 'run' && !isMet;

  const playback = usePlaybackAction(rule);
  const showSolution = () => moves.play(getPlainRun(step, preset), { isSolution: true });
  function tryAgain(): void {
    if (isMissed) onHint();
    moves.restart.onPress();
  }
  const hasActed = differsFromBaseline(start, scenario);
  const help: PanelAction = hasHint ? { label: 'Show me', onPress: showSolution } : { label: 'Hint', onPress: onHint };
  const canSkip = goal.isTuned ? phase === 'run' : hasActed && !rule.isUntimed;
  function getPrimary(): PanelAction | undefined {
    const hasNewValues = phase === 'read' ? hasActed : tuning.hasChanges;
    // The same values would only miss again.
    if (canTune && isMissed && hasHint && !hasNewValues && !isProjected) return { ...help, isQuiet: true };
    if (canTune && (hasNewValues || !isProjected))
      return { label: 'Run it', icon: <PlayIcon size={18} />, onPress: isMissed ? tuning.runAgain : playback.toggle };
    // A clicker can't press the goal's controls.
    if (isProjected && (phase === 'run' ? !canSkip : !isMet && !showsTimeline))
      return { label: 'Show a solution', onPress: showSolution };
    if (phase === 'verdict') {
      if (showsTimeline) return stage.showVerdict;
      if (!isMet) return { label: 'Try again', onPress: tryAgain };
      return isRoomTrying ? undefined : moves.next;
    }
    // A run by hand starts with its first step.
    if (phase === 'read' && !rule.isUntimed)
      return { label: 'Start', icon: <PlayIcon size={18} />, onPress: playback.toggle };
    const isInterrupted = !isPlaying && isPressPlaying;
    return canSkip || isInterrupted
      ? playback.action
      : { ...help, isQuiet: true, isEnterOnly: true, isRunControl: true };
  }
  function getBack(): PanelAction | undefined {
    const isRestartUseful = phase !== 'read' && (!isMissed || isProjected);
    if (isRestartUseful) return moves.restart;
    return isRoomTrying ? undefined : moves.back;
  }
  const showsVerdict = phase === 'verdict' && !showsTimeline && !canTune;
  /** On a phone, the run's caption takes the place of the step's text. A run that waits for each press needs none. */
  const showsCaption = showsTimeline && !canTune && goal.playsForMs === undefined;
  const showsMisses = misses.length > 0 && !showsCaption;
  const showsHint = hasHint && !(goal.isTuned && showsCaption);
  /** A phone has no room for a reason beside these two, and the list of attempts names the failed figure too. */
  const isFull = isPhone && showsHint && showsMisses;
  /** Under a caption, the reason would replace the goal, which a learner who has yet to act needs more. */
  const needsGoal = showsCaption && !hasActed && !goal.isTuned;
  const showsReason = reason !== undefined && !isFull && !needsGoal;
  // The goal's card announces the reason that it shows, so the verdict doesn't repeat it.
  const [cardReason, setCardReason] = useState<string>();
  const shownReason = showsReason ? reason.say : undefined;
  if (!showsVerdict && cardReason !== shownReason) setCardReason(shownReason);
  const missAnnouncement =
    cardReason && cardReason === missText ? 'This attempt is over.' : `You haven’t met the goal yet. ${missText}`;
  const showsText = !showsCaption && !showsMisses && !((hasHint || showsReason) && isPhone);
  const canChooseValues = canTune && (!isFollowing || isRoomTrying);
  const isLocked = goal.isTuned ? !canChooseValues : isPressPlaying;
  const hasHelpLink = isProjected ? !hasHint : canSkip;
  usePanelControls({
    layout: showsCaption ? 'run' : 'text',
    task: 'goal',
    isStepVariant: true,
    primary: !isFollowing || isRoomTrying ? getPrimary() : undefined,
    back: isFollowing ? undefined : getBack(),
  });

  const hint = (
    <span>
      <Label>Hint</Label> <InlineMarkup run={start}>{goal.hint}</InlineMarkup>
    </span>
  );
  function getContent(): ReactNode {
    if (!showsVerdict)
      return (
        <div className={styles.attempt} data-needs-room="">
          <GoalCard say={goal.say} reason={shownReason} hint={showsHint ? hint : undefined} isCompact={showsCaption} />
          {showsMisses && <FailedAttempts goal={goal} attempts={misses.slice(-2)} />}
          {showsText && (
            <div className={textStyles.prose}>
              <StepText step={step} scenario={start} text={step.say} />
            </div>
          )}
          {live?.role === 'presenter' && <live.GoalCount />}
          {(canAct || isRoomTrying) && (
            <GoalControls goal={goal} poll={poll} tuning={goal.isTuned && tuning} isLocked={isLocked} />
          )}
          {hasHelpLink && !isPhone && !isFollowing && (
            <div className={textStyles.links}>
              <PanelLink onPress={help.onPress}>{help.label}</PanelLink>
            </div>
          )}
        </div>
      );
    if (!isMet)
      return (
        <>
          <VerdictTitle badge={<Badge tone="bad">Not yet</Badge>}>Your goal</VerdictTitle>
          <p className={textStyles.question}>{goal.say}</p>
          <p className={textStyles.prose}>{missText}</p>
          <p className={textStyles.prose}>{hint}</p>
          <div className={textStyles.links}>
            {!isFollowing && !isProjected && <PanelLink onPress={showSolution}>Show me</PanelLink>}
          </div>
        </>
      );
    const badge = <Badge tone="good">Goal met</Badge>;
    if (!loaded || !verdict) return <VerdictTitle badge={badge}>{goal.say}</VerdictTitle>;
    return (
      <loaded.WrittenVerdict
        verdict={verdict}
        moment={moment}
        badge={badge}
        verdicts={loaded.verdicts}
        scenario={finished?.scenario ?? scenario}
        after={step.after && <StepText step={step} scenario={scenario} text={step.after} />}
        hidesFix={moves.isChoiceNext}
        isFixNext={moves.isFixNext}
        onTryFix={isFollowing ? undefined : moves.tryFix}
        links={
          <>
            {!isFollowing && <PanelLink onPress={tryAgain}>Try again</PanelLink>}
            <DetourLinks placed={placed} moves={moves} />
          </>
        }
      />
    );
  }
  return (
    <>
      {getContent()}
      <VisuallyHidden>
        <span role="status">{phase === 'verdict' && (isMet ? 'You’ve met the goal.' : missAnnouncement)}</span>
      </VisuallyHidden>
    </>
  );
}
