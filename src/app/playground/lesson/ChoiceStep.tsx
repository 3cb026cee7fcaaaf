import { type ReactNode, useEffect, useEffectEvent, useMemo, useState } from 'react';
import type { Choice } from '../../../curriculum/choice.ts';
import type { FixStep, RunStep } from '../../../curriculum/step.ts';
import { getOptionRuns, isSameRun, type OptionRun } from '../../../features/lessons/choiceRuns.ts';
import { type PanelAction, usePanelControls } from '../../../features/lessons/panelStore.ts';
import { InlineMarkup } from '../../../features/lessons/parts/LessonMarkup.tsx';
import { useStepEvidence } from '../../../features/panels/evidenceStore.ts';
import { useSession } from '../../../features/panels/useSession.ts';
import type { Scenario } from '../../../simulation/scenarios/types.ts';
import { getLoadedPreset } from '../../../state/catalogues.ts';
import { saveChoice } from '../../../state/choices.ts';
import { updateStepState, useStepState } from '../../../state/lessonPosition.ts';
import { useFollowing } from '../../../state/liveSession.ts';
import { PlayIcon, VisuallyHidden } from '../../../ui/index.ts';
import { PanelLink } from '../panel/PanelLink.tsx';
import styles from '../panel/text.module.css';
import { usePlaybackAction } from '../panel/usePlaybackAction.tsx';
import { useRunKey } from '../panel/useRunKey.ts';
import { useRunPhase } from '../panel/useRunPhase.ts';
import { useVerdictStage } from '../panel/useVerdictStage.ts';
import { useVerdicts } from '../panel/useVerdicts.ts';
import { Badge, VerdictTitle } from '../panel/verdictParts.tsx';
import { useIsProjected } from '../useIsProjected.ts';
import { ChoiceOptions, OptionText } from './ChoiceOptions.tsx';
import { OtherRun } from './OtherRun.tsx';
import { PlayedStep } from './PlayedStep.tsx';
import { getPlainRun, getRunAtVerdict } from './stepOpening.ts';
import { DetourLinks, type StepProps, StepText } from './stepParts.tsx';

type ChoiceStepProps = StepProps<RunStep | FixStep> & { readonly choice: Choice; readonly scenario: Scenario };

/** A step in which the learner chooses the fix. The open run decides what it shows: the problem, or one of the options. */
export function ChoiceStep(props: ChoiceStepProps) {
  const { choice, scenario: preset, moves, onPhase } = props;
  const options = useMemo(() => getOptionRuns(choice, preset), [choice, preset]);
  const run = useSession((state) => state.scenario);
  const open = useMemo(() => options.findIndex(({ scenario }) => isSameRun(scenario, run)), [options, run]);
  const isProblem = useMemo(() => isSameRun(getLoadedPreset(choice.problem)!, run), [choice, run]);
  const state = useStepState();
  const { isFollowing } = useFollowing();
  const key = useRunKey();

  const tried = state?.isReturn ? [choice.rightAt] : state?.tried;
  // A link to the preset opens it with its bet.
  if (open === choice.rightAt && tried === undefined && !isFollowing)
    return <PlayedStep {...props} links={<PanelLink onPress={moves.restart.onPress}>Compare three fixes</PanelLink>} />;
  const shared = { ...props, options, tried: tried ?? [] };
  if (open >= 0) return <Option key={key} {...shared} open={open} />;
  if (isProblem) return <Problem key={key} {...shared} />;
  return <OtherRun key={key} onLeave={() => moves.goTo(props.step.id, { tried })} onPhase={onPhase} />;
}

type PartProps = ChoiceStepProps & {
  readonly options: readonly OptionRun[];
  /** The options whose verdicts the learner has seen. */
  readonly tried: readonly number[];
};

/** The list of options, and the button that runs the picked one. One that has a result opens at its verdict instead. */
function useOptionPicker({ step, choice, options, tried, moves }: PartProps, open?: number) {
  const { isFollowing } = useFollowing();
  const isProjected = useIsProjected();
  const verdicts = useVerdicts(options[0]!.scenario.world, true)?.verdicts;
  const [picked, setPicked] = useState<number>();
  const isSolved = tried.includes(choice.rightAt);
  const indexes = options.map((_, index) => index);
  const revealed = isSolved ? indexes : tried;

  function onPress(index: number): void {
    if (isFollowing) return;
    if (!revealed.includes(index)) return setPicked(index);
    const { scenario, rule, wrong } = options[index]!;
    const { evidence } = wrong ?? verdicts?.[step.preset] ?? {};
    moves.show(getRunAtVerdict(scenario, evidence !== undefined, rule), { tried, isAtVerdict: true });
  }
  // A clicker can't pick, so it tries the options in their order.
  const next = picked ?? (isProjected ? indexes.find((index) => !revealed.includes(index)) : undefined);
  const runPicked: PanelAction = {
    label: 'Run it',
    icon: <PlayIcon size={18} />,
    isDisabled: next === undefined,
    onPress: () => moves.play(getPlainRun(step, options[next!]!.scenario), { tried }),
  };
  return {
    list: <ChoiceOptions {...{ options, revealed, open, picked, onPress }} />,
    primary: isSolved ? moves.next : runPicked,
  };
}

/** The question, beside the problem's evidence. */
function Problem(props: PartProps) {
  const { step, choice, scenario, moves, onPhase } = props;
  const { isFollowing } = useFollowing();
  const { list, primary } = useOptionPicker(props);
  const reportPhase = useEffectEvent(onPhase);
  useEffect(() => reportPhase('bet'), []);
  usePanelControls({ layout: 'text', hasActions: true, ...(!isFollowing && { primary, back: moves.back }) });
  return (
    <>
      {step.kind === 'run' && step.say !== '' && (
        <div className={styles.prose}>
          <StepText step={step} scenario={scenario} text={step.say} />
        </div>
      )}
      <h2 className={styles.question}>{choice.question}</h2>
      {list}
    </>
  );
}

/** An option's run and its verdict. It must be remounted for each run. */
function Option(props: PartProps & { readonly open: number }) {
  const { step, placed, choice, options, open, moves, onPhase } = props;
  const option = options[open]!;
  const { wrong, rule } = option;
  const scenario = useSession((state) => state.scenario);
  const { isFollowing } = useFollowing();
  const { isReturn, isAtVerdict } = useStepState() ?? {};
  const run = useRunPhase('bet', rule);
  const phase = run.phase === 'verdict' ? 'verdict' : 'run';
  const reportPhase = useEffectEvent(onPhase);
  useEffect(() => reportPhase(phase), [phase]);

  const isNew = phase === 'verdict' && !props.tried.includes(open);
  const tried = isNew ? [...props.tried, open] : props.tried;
  const recordOption = useEffectEvent(() => {
    updateStepState(step.id, { tried });
    if (!isFollowing) saveChoice(step.preset, open, choice.rightAt);
  });
  useEffect(() => void (isNew && recordOption()), [isNew]);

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
  const primary = phase === 'run' ? playback.action : showsTimeline ? showVerdict : picker.primary;
  usePanelControls({
    layout: showsTimeline ? 'run' : 'text',
    // An action would change the run, and the comparison of the fixes would no longer be fair.
    hasActions: true,
    ...(!isFollowing && { primary, back: moves.restart }),
  });

  function getContent(): ReactNode {
    if (phase === 'run' || showsTimeline)
      return (
        <div className={showsTimeline ? styles.overTimeline : styles.step}>
          {!showsTimeline && <p className={styles.muted}>{choice.question}</p>}
          <h2 className={styles.question}>{`Trying: ${option.say}`}</h2>
        </div>
      );
    if (wrong)
      return (
        <>
          <VerdictTitle badge={<Badge tone="bad">{wrong.rightWhen ? 'Not enough here' : 'Doesn’t fix it'}</Badge>}>
            {wrong.concept ?? 'Still broken'}
          </VerdictTitle>
          <p className={styles.prose}>
            <span>
              <OptionText
                option={option}
                text={wrong.rightWhen ? `${wrong.because} ${wrong.rightWhen}` : wrong.because}
              />
            </span>
          </p>
          {picker.list}
        </>
      );
    if (!loaded || !verdict) return picker.list;
    const price = loaded.verdicts[choice.problem]?.fix?.price;
    return (
      <loaded.WrittenVerdict
        {...{ verdict, moment }}
        verdicts={loaded.verdicts}
        scenario={run.finished?.scenario ?? scenario}
        after={step.after && <StepText step={step} scenario={scenario} text={step.after} />}
        hidesFix={moves.isChoiceNext}
        onTryFix={isFollowing ? undefined : moves.tryFix}
        links={<DetourLinks placed={placed} moves={moves} />}
      >
        {price && (
          <p className={styles.price}>
            <strong>The price:</strong> <InlineMarkup run={getLoadedPreset(choice.problem)}>{price}</InlineMarkup>
          </p>
        )}
        {picker.list}
      </loaded.WrittenVerdict>
    );
  }
  return (
    <>
      {getContent()}
      <VisuallyHidden>
        <span role="status">{phase === 'verdict' && `${option.say}: ${wrong ? 'it fails.' : 'it works.'}`}</span>
      </VisuallyHidden>
    </>
  );
}
