import { type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { ProgramStep } from '#engine/curriculum/step.ts';
import { withEarlyLevel } from '#worlds/common/programs/earlyLevel.ts';
import type { Program } from '#worlds/common/programs/program.ts';
import { readFileReport } from '../../state/fileReports.ts';
import { fileTabStore } from '../../state/fileTab.ts';
import { getLessonState } from '../../state/lessonPosition.ts';
import { usePresenter } from '../../state/liveSession.ts';
import { readDraft, readOpenLevel, readPassedLevels } from '../../state/programProgress.ts';
import { useProjectorResetCount } from '../../state/projectorEntry.ts';
import { useStored } from '../../state/storage.ts';
import {
  ChevronDownIcon,
  ChevronLeftIcon,
  IconButton,
  Lazy,
  MenuButton,
  type MenuItem,
  PlayIcon,
  useIsPhone,
  VisuallyHidden,
} from '../../ui/index.ts';
import type { PanelAction } from '../lessons/panelStore.ts';
import { usePlan } from '../lessons/planContext.ts';
import { useIsProjected } from '../session/layout/useIsProjected.ts';
import { createBrowserStore } from './browserStore.ts';
import { CatchUp } from './CatchUp.tsx';
import { CodePanel } from './CodePanel.tsx';
import { createConnectedStore, useConnectedFileKey } from './connectedStore.ts';
import { LevelTabs } from './LevelTabs.tsx';
import { StarterSwitch, TypeScriptNote } from './languageNotes.tsx';
import { ActionButton, type ProgramAction, useNextAction } from './nextAction.tsx';
import { keepLevelInStep } from './openLevel.ts';
import { Portal } from './Portal.tsx';
import { ProgramRun } from './ProgramRun.tsx';
import type { PageStore } from './pageStore.ts';
import { programModules } from './programModules.ts';
import { findAddressedLevel, findLevel } from './programStore.ts';
import { WriteCSharp, WriteCSharpDialog } from './RunCSharp.tsx';
import { ShareButton } from './ShareButton.tsx';
import { StarterNote } from './StarterNote.tsx';
import { StillBreaks } from './StillBreaks.tsx';
import { SuppliedSolution } from './SuppliedSolution.tsx';
import { SearchOffer } from './search/SearchReport.tsx';
import { listActionAndSearch, useFailingTestAction, useSearchAction } from './search/searchActions.tsx';
import { type StarterRecording, starterRecordings } from './starterRecordings.ts';
import { createStarterStore, type StarterStore } from './starterStore.ts';
import { findEarlyLevel, getStepLevels } from './stepLevels.ts';
import { useCanType } from './useCanType.ts';
import { useMilestone } from './useMilestone.tsx';
import { passesAllLevels } from './verdict.ts';
import styles from './WorkshopProgram.module.css';

export type WorkshopProgramProps = {
  readonly step: ProgramStep;
  readonly text: ReactNode;
  /** The workshop's plan has a step in which this program is built. */
  readonly hasBuildStep: boolean;
  /** No later step of the plan builds this program. */
  readonly isLastBuildStep: boolean;
  /** Undefined for a participant who follows the projector. */
  readonly next: PanelAction | undefined;
  readonly back: PanelAction | undefined;
  readonly detours: readonly MenuItem[];
  /** Reports what a clicker and the notes should press in place of `next`, while the projector has a level to go on to. */
  readonly onNextLevel: (action: PanelAction | undefined) => void;
};

type StepProps = WorkshopProgramProps & { readonly program: Program };

/** A workshop's step with a program. It stands in the side panel, and fills the layout's other slots through portals. */
export default function WorkshopProgram(props: WorkshopProgramProps) {
  const isProjected = useIsProjected();
  const fileKey = useConnectedFileKey(props.step.program);
  const resetCount = useProjectorResetCount();
  const Step = props.step.task === 'watch' ? StarterStep : EditorStep;
  return (
    <Lazy name="this program" module={programModules.get(props.step.program)!}>
      {(program) => <Step key={`${isProjected} ${fileKey} ${resetCount}`} {...props} program={program} />}
    </Lazy>
  );
}

const scrollToCode = () => document.querySelector('[data-language]')?.scrollIntoView({ block: 'nearest' });

/** A C# plan plays a recording, until the user asks for the starter that can take faults. */
function StarterStep(props: StepProps) {
  const { language } = usePlan();
  const [isRecording, setRecording] = useState(true);
  if (language !== 'csharp') return <Starter {...props} />;
  const notice = <StarterSwitch isRecording={isRecording} onSwitch={() => setRecording(!isRecording)} />;
  if (!isRecording) return <Starter {...props} notice={notice} />;
  return (
    <Lazy name="the recording" module={starterRecordings.get(props.program.id)!}>
      {(recording) => <Starter {...props} recording={recording} notice={notice} />}
    </Lazy>
  );
}

function Starter({
  recording,
  ...props
}: StepProps & { readonly recording?: StarterRecording; readonly notice?: ReactNode }) {
  const isPhone = useIsPhone();
  const { program, step, next, hasBuildStep } = props;
  const [store] = useState(() => createStarterStore(program, getStepLevels(program, step).own[0]!, recording));
  return (
    <StepLayout
      {...props}
      store={store}
      text={
        <>
          {props.text}
          <StarterNote program={program} hasBuildStep={hasBuildStep} />
        </>
      }
    >
      {isPhone && <ActionButton action={{ label: 'Code', perform: scrollToCode }} kind="quiet" />}
      <ActionButton action={{ label: 'Watch again', perform: store.watch }} kind="quiet" />
      {next && <ActionButton action={toAction(next)} />}
    </StepLayout>
  );
}

/** A phone's edits replace the whole code, so someone who has our solution of the skipped level keeps the usual order. */
function findOwnEarlyLevel({ program, step }: StepProps, isProjected: boolean): string | undefined {
  const earlyLevel = findEarlyLevel(step);
  const skipped = getStepLevels(program, step).earlier.at(-1);
  return isProjected || readDraft(program.id) !== skipped?.solution ? earlyLevel : undefined;
}

/** A projector starts where the room does, because the trainer's own draft may have every solution. */
function createStepStore({ program: original, step }: StepProps, isProjected: boolean, earlyLevel?: string): PageStore {
  const program = withEarlyLevel(original, earlyLevel);
  const { own, earlier } = getStepLevels(program, step);
  const passed = isProjected ? [] : readPassedLevels(program.id);
  const openIndex = program.levels.findIndex(({ id }) => id === readOpenLevel(program.id));
  // Earlier code may have passed a level that the user hasn't seen yet.
  const done = program.levels.filter(({ id }, index) => index < openIndex && passed.includes(id));
  const { step: visit } = getLessonState();
  const leftInEntry = visit?.id === step.id ? findAddressedLevel(program, visit.level ?? null) : undefined;
  const leftInStep = own.find((candidate) => !isProjected && candidate === program.levels[openIndex]);
  const level = leftInEntry ?? leftInStep ?? own.find((candidate) => !done.includes(candidate)) ?? own.at(-1)!;
  const projectorCode = isProjected ? (earlier.at(-1)?.solution ?? program.starter) : undefined;
  const store =
    createConnectedStore(original, program.levels[0]!.id, earlyLevel) ??
    createBrowserStore(program, null, undefined, projectorCode);
  // A file's program has its own copies of the levels, with texts in its language.
  store.setState({ level: findLevel(store.program, level.id) ?? level, waitsForStart: step.task === 'break' });
  return store;
}

const toAction = ({ label, leadsOn, onPress }: PanelAction): ProgramAction => ({ label, leadsOn, perform: onPress });

const WAIT_FOR_PROJECTOR: ProgramAction = { label: 'All levels pass' };

function EditorStep(props: StepProps) {
  const { step, next, text, onNextLevel } = props;
  const isProjected = useIsProjected();
  const presenter = usePresenter();
  const [earlyLevel] = useState(() => findOwnEarlyLevel(props, isProjected));
  const [store] = useState(() => createStepStore(props, isProjected, earlyLevel));
  useEffect(() => keepLevelInStep(store, step.id), [store, step.id]);
  const { program } = store;
  const { level, code, ranCode, mistake, passedLevels, session, waitsForStart, isDisconnected, fileTab } =
    useStore(store);
  const [firstLevel] = useState(level);
  const isPhone = useIsPhone();
  const { own, earlier, reached } = getStepLevels(program, step);
  // A quick pair goes on with the later levels until the projector moves.
  const isAhead = next === undefined && reached.every(({ id }) => passedLevels.includes(id));
  const upToOpenLevel = program.levels.slice(0, program.levels.indexOf(level) + 1);
  const isBeyondStep = upToOpenLevel.length > reached.length;
  const ownLevels = isBeyondStep ? upToOpenLevel : reached;
  const levels = isAhead ? program.levels : ownLevels;
  const { action: levelAction, dialog } = useNextAction(store, levels);
  const milestone = useMilestone(store);
  const isAtEnding = useStore(store, (state) => passesAllLevels(program, state)) && levelAction === undefined;
  const search = useSearchAction(store, isAtEnding && level !== program.milestonePlay);
  const failingTest = useFailingTestAction(store);
  const unconnectedFile = useStored(() => (isProjected || fileTab ? undefined : readFileReport(program.id)));
  const reachedLevel = reached.at(-1)!.id;
  useEffect(() => fileTabStore.setState({ reachedLevel, earlyLevel }), [reachedLevel, earlyLevel]);
  const isBuilding = step.task === 'build';
  const canType = useCanType();
  const differsFromPlan = usePlan().language === 'csharp' && store.kind === 'browser';
  // Stop suggesting C# once the user has edited the TypeScript starter.
  const leadsToCSharp = differsFromPlan && isBuilding && canType && !isProjected && code === program.starter;
  const mayWriteCSharp = leadsToCSharp || store.getState().file?.language === 'csharp';
  const [showsCSharpSetup, setShowsCSharpSetup] = useState(false);
  const writeCSharp: ProgramAction = { label: 'In C#', perform: () => setShowsCSharpSetup(true) };
  const action = leadsToCSharp ? writeCSharp : (milestone?.action ?? levelAction ?? failingTest);
  const start =
    waitsForStart && !isDisconnected
      ? { label: 'Start', icon: <PlayIcon />, perform: session?.getState().play }
      : undefined;
  const task = isBuilding || code !== ranCode || mistake !== undefined ? action : start;
  const leave = next && toAction(next);
  const restart = isBuilding
    ? undefined
    : { label: 'Start again', perform: isDisconnected ? undefined : () => store.showLevel(true) };
  // The projector doesn't wait for the trainer's own solution, and shows each of the step's levels before it leaves.
  const laterOwnLevel =
    upToOpenLevel.length > 0 ? own.find(({ id }) => upToOpenLevel.every((seen) => seen.id !== id)) : undefined;
  const canChangeLevel = isProjected && isBuilding && ranCode !== undefined;
  const projectorLevel = canChangeLevel ? (action?.laterLevel ?? laterOwnLevel) : undefined;
  const projectorLabel = projectorLevel && `Next: ${projectorLevel.title}`;
  useEffect(() => {
    if (projectorLevel === undefined) return;
    onNextLevel({ label: projectorLabel!, onPress: () => store.selectLevel(projectorLevel) });
    return () => onNextLevel(undefined);
  }, [projectorLevel, projectorLabel, store, onNextLevel]);
  const onward = projectorLevel ? { label: projectorLabel!, perform: () => store.selectLevel(projectorLevel) } : leave;
  const isOnwardFirst = isProjected && !(isBuilding && action?.laterLevel);
  const primary = (isOnwardFirst ? onward : (task ?? leave)) ?? restart ?? WAIT_FOR_PROJECTOR;

  function getSecondary(): ProgramAction | undefined {
    if (task === undefined) return next && restart;
    if (isOnwardFirst) return task;
    // While building, a phone has room for it only in the steps' menu, unless the level is an extra.
    return next && (!isPhone || task === start || isBeyondStep) ? { label: 'Skip', perform: next.onPress } : undefined;
  }
  const secondary = getSecondary();
  const isWaiting = primary === WAIT_FOR_PROJECTOR && search !== undefined;
  // *Start* turns into *Start again*, and *Skip* into *Next*, so that a second press doesn't leave the step.
  const isStartFirst = primary === start && secondary !== undefined;
  const [primaryKey, secondaryKey] = isStartFirst ? ['first', 'last'] : ['last', 'first'];
  const primaryButtons = listActionAndSearch(
    { action: isWaiting ? undefined : primary, search, isSearchPrimary: isWaiting },
    primaryKey,
  );
  const secondaryButton = secondary && (
    <ActionButton key={secondaryKey} action={secondary} kind={isProjected ? 'quiet' : 'plain'} />
  );
  return (
    <StepLayout
      {...props}
      store={store}
      text={(!isBuilding || level === firstLevel) && text}
      bar={
        <>
          {isBuilding ? <LevelTabs store={store} levels={levels} /> : <span className={styles.spacer} />}
          <ShareButton store={store} />
        </>
      }
      ending={milestone?.banner}
      afterVerdict={props.isLastBuildStep && <StillBreaks store={store} planned={reached} />}
      offersCSharp={canType && !leadsToCSharp}
      notice={
        <>
          {search && isAtEnding && level.plan === undefined && <SearchOffer store={store} />}
          {presenter && <presenter.LevelCounts programId={program.id} reached={reached.map(({ id }) => id)} />}
          {unconnectedFile && (
            <p role="status" className={styles.catchUp}>
              {`${unconnectedFile.name} isn’t connected, so this step runs the code below. To use your file, press “In C#”.`}
            </p>
          )}
          {differsFromPlan && !unconnectedFile && <TypeScriptNote />}
          {mayWriteCSharp && step.suppliedLevel && <SuppliedSolution store={store} levelId={step.suppliedLevel} />}
          {store.kind === 'browser' && !leadsToCSharp && <CatchUp store={store} earlier={earlier} />}
        </>
      }
    >
      {isStartFirst ? [...primaryButtons, secondaryButton] : [secondaryButton, ...primaryButtons]}
      {dialog}
      {showsCSharpSetup && <WriteCSharpDialog program={program} onClose={() => setShowsCSharpSetup(false)} />}
    </StepLayout>
  );
}

type StepLayoutProps = WorkshopProgramProps & {
  readonly store: PageStore | StarterStore;
  readonly bar?: ReactNode;
  readonly notice?: ReactNode;
  readonly ending?: ReactNode;
  readonly afterVerdict?: ReactNode;
  readonly offersCSharp?: boolean;
  /** The buttons at the panel's foot. */
  readonly children: ReactNode;
};

function StepLayout({
  store,
  step,
  text,
  back,
  detours,
  bar,
  notice,
  ending,
  afterVerdict,
  offersCSharp,
  children,
}: StepLayoutProps) {
  const isBuilding = step.task === 'build';
  // A phone's panel is below the fold. While building, the level's brief stands with the picture instead.
  const isIntroAtPicture = useIsPhone() && !isBuilding;
  const intro = (
    <>
      <div className={styles.intro}>
        <header>
          <h2>{step.title}</h2>
          {offersCSharp && <WriteCSharp program={store.program} />}
          {detours.length > 0 && (
            <MenuButton kind="plain" size="small" label="Optional steps" aria-label="Optional steps" items={detours}>
              Optional steps <ChevronDownIcon size={14} />
            </MenuButton>
          )}
        </header>
        {text}
      </div>
      {notice}
    </>
  );
  return (
    <ProgramRun store={store} intro={isIntroAtPicture && intro} afterVerdict={afterVerdict}>
      {({ tools, stage, readout, time }) => (
        <>
          <Portal to="bar">
            <VisuallyHidden>
              <h1>{store.program.title}</h1>
            </VisuallyHidden>
            {bar}
          </Portal>
          <Portal to="tools">{tools}</Portal>
          <Portal to="stage">{stage}</Portal>
          <Portal to="readout">{readout}</Portal>
          <Portal to="time">{time}</Portal>
          <CodePanel
            store={store}
            ending={ending}
            hasLevelHelp={isBuilding}
            intro={!isIntroAtPicture && intro}
            back={
              back && (
                <IconButton
                  kind="quiet"
                  label={back.label}
                  icon={<ChevronLeftIcon size={20} />}
                  onClick={back.onPress}
                />
              )
            }
          >
            {children}
          </CodePanel>
        </>
      )}
    </ProgramRun>
  );
}
