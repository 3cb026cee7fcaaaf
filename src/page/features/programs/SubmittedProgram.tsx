import { useState } from 'react';
import { useStore } from 'zustand';
import type { Step } from '#engine/curriculum/step.ts';
import { asSentence } from '#engine/simulation/scenarios/validation.ts';
import { withEarlyLevel } from '#worlds/common/programs/earlyLevel.ts';
import { getNoun, isFreePlay, type Level, type Program } from '#worlds/common/programs/program.ts';
import { Button, Lazy, PlayIcon, VisuallyHidden } from '../../ui/index.ts';
import type { PanelAction } from '../lessons/panelStore.ts';
import type { ShownProgram } from '../presenter/shownProgram.ts';
import { setTool } from '../stage/tools/toolStore.ts';
import { CodePanel } from './CodePanel.tsx';
import { LevelTabs } from './LevelTabs.tsx';
import { ActionButton } from './nextAction.tsx';
import { Portal } from './Portal.tsx';
import { ProgramRun } from './ProgramRun.tsx';
import { programModules } from './programModules.ts';
import styles from './SubmittedProgram.module.css';
import { findEarlyLevel, getStepLevels } from './stepLevels.ts';
import { createSubmittedStore } from './submittedStore.ts';

type Props = { readonly shown: ShownProgram; readonly step: Step; readonly leave: PanelAction };

/** A participant's code on the projector, read-only. It opens at the last level that they have passed, preferably the step's. */
export default function SubmittedProgram(props: Props) {
  return (
    <Lazy name="this program" module={programModules.get(props.shown.programId)!}>
      {(program) => <LoadedProgram {...props} program={program} />}
    </Lazy>
  );
}

function LoadedProgram({ shown, step, leave, program: original }: Props & { readonly program: Program }) {
  const isProgramsStep = step.kind === 'program' && step.program === original.id;
  const [program] = useState(() => withEarlyLevel(original, isProgramsStep ? findEarlyLevel(step) : undefined));
  const { own = [], reached: levels = program.levels } = isProgramsStep ? getStepLevels(program, step) : {};
  const isPassed = ({ id }: Level) => shown.passed.includes(id);
  const level = own.find(isFreePlay) ?? own.findLast(isPassed) ?? levels.findLast(isPassed) ?? levels[0]!;
  const [store] = useState(() => createSubmittedStore(program, level, shown));
  const { ranCode, session, mistake, language, linkProblem, passedLevels, level: shownLevel } = useStore(store);
  const freePlay = levels.at(-1)!.milestone === undefined ? program.freePlay : program.milestonePlay!;
  const hasRun = ranCode !== undefined;
  const hasError = shown.failure !== undefined && shown.failure.level === undefined;
  const tabs = levels.includes(shownLevel) || isFreePlay(shownLevel) ? levels : program.levels;

  function describeRecording(): string {
    if (linkProblem !== undefined) return `Its recording can’t be shown. ${asSentence(linkProblem)}`;
    if (shown.link !== undefined) return 'Opening its recording …';
    if (hasError) return 'This code has an error, so it has no recording.';
    return `No recording came with this C#, perhaps because its run is too long for a link. Ask ${shown.author} to try it.`;
  }

  /** The room has just been asked which process to kill. */
  function runToBreak(): void {
    store.run();
    setTool('kill');
  }

  // The button is away from the step's *Next*, and never takes the focus, so that no stray press runs the code.
  const emptyStage = hasRun ? (
    <p className={styles.notice}>{mistake ? 'This code has an error, so it can’t run.' : 'Running this code …'}</p>
  ) : (
    <div className={styles.notice}>
      <p>Read the code first. Which process would you kill, and when?</p>
      {language === 'csharp' ? (
        <>
          <p>{describeRecording()}</p>
          {hasError && <p>{shown.failure?.sentence}</p>}
        </>
      ) : (
        <Button kind="primary" size="large" icon={<PlayIcon />} onClick={runToBreak}>
          Run this code
        </Button>
      )}
    </div>
  );
  const title = (
    <>
      <h2 className={styles.title}>{`${shown.author}’s ${getNoun(program)}`}</h2>
      {language === 'csharp' && (
        <p
          className={styles.score}
        >{`It passes ${passedLevels.length} of ${program.levels.length} levels on its author’s computer.`}</p>
      )}
    </>
  );
  return (
    <ProgramRun store={store}>
      {({ tools, stage, readout, time }) => (
        <>
          <Portal to="bar">
            <VisuallyHidden>
              <h1>{program.title}</h1>
            </VisuallyHidden>
            <LevelTabs store={store} levels={language === 'csharp' ? tabs : [...tabs, freePlay]} />
          </Portal>
          <Portal to="tools">{tools}</Portal>
          <Portal to="stage">{session ? stage : emptyStage}</Portal>
          <Portal to="readout">{readout}</Portal>
          <Portal to="time">{time}</Portal>
          <CodePanel store={store} hasLevelHelp={false} intro={title}>
            <ActionButton action={{ label: leave.label, perform: leave.onPress }} kind={hasRun ? 'primary' : 'quiet'} />
          </CodePanel>
        </>
      )}
    </ProgramRun>
  );
}
