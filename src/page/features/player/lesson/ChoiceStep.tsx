import { type ReactNode, useEffect, useEffectEvent, useMemo, useState } from 'react';
import type { Choice } from '#engine/curriculum/choice.ts';
import type { FixStep, RunStep } from '#engine/curriculum/step.ts';
import { findFix } from '#engine/curriculum/verdict.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { Poll } from '#runs/live-protocol/messages.ts';
import { getLoadedPreset } from '../../../state/catalogues.ts';
import { saveChoice } from '../../../state/choices.ts';
import { updateStepState, useStepState } from '../../../state/lessonPosition.ts';
import { useFollowing, useParticipant, usePresenter } from '../../../state/liveSession.ts';
import { useShownPoll } from '../../../state/pollStore.ts';
import { PlayIcon, VisuallyHidden } from '../../../ui/index.ts';
import { getOptionRuns, isSameRun, type OptionRun } from '../../lessons/choiceRuns.ts';
import { type PanelAction, usePanelControls } from '../../lessons/panelStore.ts';
import { InlineMarkup } from '../../lessons/parts/LessonMarkup.tsx';
import { OptionText } from '../../lessons/parts/OptionText.tsx';
import { findNextOption, getChoicePoll } from '../../lessons/polls.ts';
import { useRoom } from '../../lessons/roomStore.ts';
import { useIsProjected } from '../../session/layout/useIsProjected.ts';
import { useSession } from '../../session/useSession.ts';
import { useStepEvidence } from '../../views/evidenceStore.ts';
import { PanelLink } from '../guide/PanelLink.tsx';
import { ShortVerdict } from '../guide/ShortVerdict.tsx';
import styles from '../guide/text.module.css';
import { useIsVerdictShort } from '../guide/useIsVerdictShort.ts';
import { usePlaybackAction } from '../guide/usePlaybackAction.tsx';
import { useRunKey } from '../guide/useRunKey.ts';
import { useRunPhase } from '../guide/useRunPhase.ts';
import { useVerdictStage } from '../guide/useVerdictStage.ts';
import { useVerdicts } from '../guide/useVerdicts.ts';
import { Badge, VerdictTitle } from '../guide/verdictParts.tsx';
import { ChoiceOptions } from './ChoiceOptions.tsx';
import { OtherRun } from './OtherRun.tsx';
import { PlayedStep } from './PlayedStep.tsx';
import { getPlainRun, getRunAtVerdict } from './stepOpening.ts';
import { DetourLinks, type StepProps, StepText } from './stepParts.tsx';
import { renderVerdictLink } from './verdictLink.tsx';

type ChoiceStepProps = StepProps<RunStep | FixStep> & { readonly choice: Choice; readonly scenario: Scenario };

/** A step in which the learner chooses the fix. The open run decides what it shows: the problem, or one of the options. */
export function ChoiceStep(props: ChoiceStepProps) {
  const { step, choice, scenario: preset, moves, onPhase } = props;
  const options = useMemo(() => getOptionRuns(choice, preset), [choice, preset]);
  const run = useSession((state) => state.scenario);
  const open = useMemo(() => options.findIndex(({ scenario }) => isSameRun(scenario, run)), [options, run]);
  const isProblem = useMemo(() => isSameRun(getLoadedPreset(choice.problem)!, run), [choice, run]);
  const state = useStepState();
  const { isFollowing } = useFollowing();
  const key = useRunKey();

  const tried = useMemo(() => (state?.isReturn ? [choice.rightAt] : state?.tried), [state, choice]);
  // A link to the preset opens it with its bet.
  const isBet = open === choice.rightAt && tried === undefined;
  const poll = useMemo(() => getChoicePoll(step, choice), [step, choice]);
  useShownPoll(isBet ? undefined : poll, tried);

  if (isBet)
    return (
      <PlayedStep
        {...props}
        links={!isFollowing && <PanelLink onPress={moves.restart.onPress}>Compare three fixes</PanelLink>}
      />
    );
  const shared = { ...props, options, poll, tried: tried ?? [] };
  if (open >= 0) return <Option key={key} {...shared} open={open} />;
  if (isProblem) return <Problem key={key} {...shared} />;
  return <OtherRun key={key} onLeave={() => moves.goTo(step.id, { tried })} onPhase={onPhase} />;
}

type PartProps = ChoiceStepProps & {
  readonly poll: Poll;
  readonly options: readonly OptionRun[];
  /** The options whose verdicts the learner has seen. */
  readonly tried: readonly number[];
};

/** The list of options, and the button that runs the picked one. One that has a result opens at its verdict instead. */
function useOptionPicker({ step, choice, options, poll, tried, moves }: PartProps, open?: number) {
  const { isFollowing, openPollKey, getPollAnswer } = useFollowing();
  const participant = useParticipant();
  const room = useRoom();
  const isProjected = useIsProjected();
  const verdicts = useVerdicts(options[0]!.scenario.world, true)?.verdicts;
  const [picked, setPicked] = useState<number>();
  const isSolved = tried.includes(choice.rightAt);
  const indexes = options.map((_, index) => index);
  const revealed = isSolved ? indexes : tried;

  function onPress(index: number): void {
    if (isFollowing) return participant?.answerPoll(poll, index);
    if (!revealed.includes(index)) return setPicked(index);
    const { scenario, rule, wrong } = options[index]!;
    const { evidence } = wrong ?? verdicts?.[step.preset] ?? {};
    moves.show(getRunAtVerdict(scenario, evidence !== undefined, rule), { tried, isAtVerdict: true });
  }
  const counts = room?.counts ?? [];
  // A clicker can't pick.
  const next = picked ?? (isProjected ? findNextOption(choice, revealed, counts) : undefined);
  const showsVotes = counts.length > 0 && (room?.areRevealed || open !== undefined || tried.length > 0);
  const ownVote = getPollAnswer?.(poll);
  function getRunLabel(): string {
    if (picked !== undefined || next === undefined) return 'Run it';
    if (tried.length > 0) return 'Run the next one';
    return (counts[next] ?? 0) > 0 ? 'Run the most popular' : 'Run it';
  }
  const runPicked: PanelAction = {
    label: getRunLabel(),
    icon: <PlayIcon size={18} />,
    isDisabled: next === undefined,
    onPress: () => moves.play(getPlainRun(step, options[next!]!.scenario), { tried }),
  };
  return {
    list: (
      <ChoiceOptions
        options={options}
        revealed={revealed}
        open={open}
        ownVote={ownVote}
        onPress={onPress}
        picked={isFollowing && openPollKey === poll.key ? ownVote : picked}
        votes={showsVotes ? counts : undefined}
      />
    ),
    primary: isSolved ? moves.next : runPicked,
  };
}

/** The question, beside the problem's evidence. */
function Problem(props: PartProps) {
  const { step, choice, scenario, moves, onPhase } = props;
  const { isFollowing } = useFollowing();
  const presenter = usePresenter();
  const room = useRoom();
  const { list, primary } = useOptionPicker(props);
  const reportPhase = useEffectEvent(onPhase);
  useEffect(() => reportPhase('bet'), []);
  usePanelControls({ layout: 'text', task: 'choice', ...(!isFollowing && { primary, back: moves.back }) });
  return (
    <>
      {step.kind === 'run' && step.say !== '' && (
        <div className={styles.prose}>
          <StepText step={step} scenario={scenario} text={step.say} />
        </div>
      )}
      <h2 className={styles.question} data-needs-room="">
        {choice.question}
      </h2>
      {list}
      {presenter && props.tried.length === 0 && <presenter.VoteCount />}
      {room?.byHand && props.tried.length === 0 && <room.byHand.Fields answerCount={props.options.length} />}
    </>
  );
}

/** An option's run and its verdict. It must be remounted for each run. */
function Option(props: PartProps & { readonly open: number }) {
  const { step, placed, choice, options, open, moves, onPhase } = props;
  const option = options[open]!;
  const { wrong, rule } = option;
  const scenario = useSession((state) => state.scenario);
  const { isFollowing, getPollAnswer } = useFollowing();
  const ownVote = getPollAnswer?.(props.poll);
  const presenter = usePresenter();
  const room = useRoom();
  const { isReturn, isAtVerdict } = useStepState() ?? {};
  const isShort = useIsVerdictShort();
  const isProjected = useIsProjected();
  const run = useRunPhase('bet', rule);
  const phase = run.phase === 'verdict' ? 'verdict' : 'run';
  const reportPhase = useEffectEvent(onPhase);
  useEffect(() => reportPhase(phase), [phase]);

  const isNew = phase === 'verdict' && !props.tried.includes(open);
  const tried = isNew ? [...props.tried, open] : props.tried;
  // A vote is final once an option runs, and then counts as the participant's own attempt.
  useEffect(() => {
    if (ownVote !== undefined) saveChoice(step.preset, ownVote, choice.rightAt);
  }, [ownVote, step, choice]);
  const recordOption = useEffectEvent(() => {
    if (isFollowing || !isNew) return;
    updateStepState(step.id, { tried });
    // A projector runs the room's choices, which aren't the trainer's own answers.
    if (!isProjected) saveChoice(step.preset, open, choice.rightAt);
  });
  // Only as the verdict appears. A navigation also empties `tried`, and the new history entry may be another step's.
  useEffect(() => void (phase === 'verdict' && recordOption()), [phase]);

  const loaded = useVerdicts(scenario.world, true);
  const verdict = loaded?.verdicts[step.preset];
  const { moment, showsTimeline, showVerdict } = useVerdictStage(
    { ...run, phase },
    {
      rule,
      hasMoment: true,
      hasEvidence: (wrong ?? verdict)?.evidence !== undefined,
      opensAtVerdict: isReturn || isAtVerdict,
    },
  );
  useStepEvidence(wrong?.evidence, moment?.atMicros);

  const playback = usePlaybackAction(rule);
  const picker = useOptionPicker({ ...props, tried }, open);
  // On a phone, the other options are under *More*.
  const tryAnother: PanelAction = { label: 'Try another fix', onPress: () => moves.goTo(step.id, { tried }) };
  const afterVerdict = picker.primary.isDisabled ? tryAnother : picker.primary;
  const primary = phase === 'run' ? playback.action : showsTimeline ? showVerdict : afterVerdict;
  usePanelControls({
    layout: showsTimeline ? 'run' : 'text',
    // An action would change the run, and the comparison of the fixes would no longer be fair.
    task: 'choice',
    isStepVariant: true,
    ...(!isFollowing && { primary, back: moves.restart }),
  });

  function getContent(): ReactNode {
    if (phase === 'run' || showsTimeline)
      return (
        <div data-optional={showsTimeline || undefined} className={showsTimeline ? styles.overTimeline : styles.step}>
          {!showsTimeline && <p className={styles.muted}>{choice.question}</p>}
          <h2 className={styles.question}>{`Trying: ${option.say}`}</h2>
          {(presenter || Boolean(room?.counts.length)) && picker.list}
        </div>
      );
    const roomResult = room && (
      <room.Result answers={props.poll.options} counts={room.counts} wrongOption={wrong && open} />
    );
    if (wrong) {
      const explanation = (
        <>
          <VerdictTitle badge={<Badge tone="bad">{wrong.rightWhen ? 'Not enough here' : 'Doesn’t fix it'}</Badge>}>
            {wrong.concept ?? wrong.say}
          </VerdictTitle>
          {roomResult}
          <p className={styles.prose}>
            <span>
              <OptionText
                option={option}
                text={wrong.rightWhen ? `${wrong.because} ${wrong.rightWhen}` : wrong.because}
              />
            </span>
          </p>
        </>
      );
      const full = (
        <>
          {explanation}
          {picker.list}
        </>
      );
      return isShort ? <ShortVerdict full={full}>{explanation}</ShortVerdict> : full;
    }
    if (!loaded || !verdict) return picker.list;
    const price = findFix(loaded.verdicts, choice.problem, step.preset)?.price;
    return (
      <loaded.WrittenVerdict
        verdict={verdict}
        moment={moment}
        roomResult={roomResult}
        verdicts={loaded.verdicts}
        scenario={run.finished?.scenario ?? scenario}
        after={step.after && <StepText step={step} scenario={scenario} text={step.after} />}
        closerLook={renderVerdictLink({ step, placed, moves })}
        hidesFix={moves.isChoiceNext}
        isFixNext={moves.isFixNext}
        onTryFix={isFollowing ? undefined : moves.tryFix}
        links={<DetourLinks placed={placed} moves={moves} />}
        price={price && <InlineMarkup run={getLoadedPreset(choice.problem)}>{price}</InlineMarkup>}
      >
        {picker.list}
      </loaded.WrittenVerdict>
    );
  }
  return (
    <>
      {getContent()}
      <VisuallyHidden>
        <span role="status">
          {phase === 'verdict' && `The option “${option.say}” ${wrong ? 'doesn’t fix' : 'fixes'} the problem.`}
        </span>
      </VisuallyHidden>
    </>
  );
}
