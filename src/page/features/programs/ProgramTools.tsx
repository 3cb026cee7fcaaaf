import type { ComponentProps } from 'react';
import { useStore } from 'zustand';
import { keepUnitsAttached } from '#common/format/units.ts';
import { withDisplayNamesCapitalised } from '#engine/simulation/scenarios/names.ts';
import { describeFault } from '#runs/grader/programs/evidenceCards.ts';
import { withFileNames } from '#runs/grader/programs/listing.ts';
import { PAST_CHANGED } from '#runs/playback/editActions.ts';
import { isFreePlay } from '#worlds/common/programs/program.ts';
import { Button, IconButton, MessagesIcon, useIsPhone } from '../../ui/index.ts';
import { useIsProjected } from '../session/layout/useIsProjected.ts';
import { useElementSize } from '../session/parts/useElementSize.ts';
import { useStepStore } from '../session/steps/stepStore.ts';
import { useSession, useSessionStore } from '../session/useSession.ts';
import { ToolPicker } from '../stage/tools/ToolPicker.tsx';
import { useCanInjectFaults } from '../stage/tools/toolStore.ts';
import { Dock } from '../timeline/index.ts';
import { getShownTask } from './opening.ts';
import styles from './Program.module.css';
import type { RunStore } from './pageStore.ts';
import { getActiveFaults } from './positions.ts';
import { useSelectedStep } from './selectedStep.ts';
import { listOwnMoments } from './useEvidence.ts';
import { useIsPageScrolling } from './useIsPageScrolling.ts';

/** All five tools, a caption of two lines, and *Messages*. */
const UNFOLDED_WIDTH_PX = 660;

type Props = { readonly store: RunStore };

/** The row above the stage: the caption, with the tools and the switch to the Messages view unless the dock has them. */
export function ProgramTools({ store }: Props) {
  const isRecording = useStore(store, ({ ranCode }) => ranCode === undefined);
  const [row, { width }] = useElementSize();
  const isPhone = useIsPhone();
  const isProjected = useIsProjected();
  const hasDock = useIsPageScrolling(store);
  const isNarrow = width > 0 && width < UNFOLDED_WIDTH_PX;
  return (
    <div ref={row} className={styles.tools}>
      {!hasDock && <Tools store={store} isFolded={isPhone || isProjected || isNarrow} />}
      {isRecording && store.kind !== 'starter' ? (
        <p>{`You’re watching ${store.kind === 'submitted' ? 'the author’s' : 'the link’s'} recording. The code hasn’t run here, so the two may not match.`}</p>
      ) : (
        <Caption store={store} isPhone={isPhone} />
      )}
      {!hasDock && <MessagesToggle />}
    </div>
  );
}

export function ProgramDock({ store }: Props) {
  return (
    <div className={styles.dock}>
      <Dock>
        <Tools store={store} isFolded isDocked />
        <MessagesToggle showsLabel />
      </Dock>
    </div>
  );
}

function Tools({ store, ...picker }: Props & ComponentProps<typeof ToolPicker>) {
  const isRecording = useStore(store, ({ ranCode }) => ranCode === undefined);
  const showsMessages = useSession(({ stageView }) => stageView === 'messages');
  const canAct = useCanInjectFaults();
  if (isRecording || showsMessages) return null;
  return (
    <div inert={!canAct}>
      <ToolPicker {...picker} without={store.program.library && 'slow'} />
    </div>
  );
}

function MessagesToggle({ showsLabel = false }: { readonly showsLabel?: boolean }) {
  const { setStageView } = useSessionStore().getState();
  const showsMessages = useSession(({ stageView }) => stageView === 'messages');
  const toggle = { pressed: showsMessages, onClick: () => setStageView(showsMessages ? 'picture' : 'messages') };
  if (useIsPhone()) return <IconButton label="Messages" icon={<MessagesIcon />} showsLabel={showsLabel} {...toggle} />;
  return (
    <Button size="small" {...toggle}>
      Messages
    </Button>
  );
}

/** The line of the selected step, or the one in which a process has stopped. A phone has the code below the fold. */
function Caption({ store, isPhone }: Props & { readonly isPhone: boolean }) {
  const { calls, scenario } = useStore(store, ({ run }) => run!);
  const world = useSession((state) => state.world);
  const step = useSelectedStep();
  const stepText = useStepStore(({ shown, isOnCard }) => (isOnCard ? undefined : shown?.text));
  // Above a verdict, a director's kill would read as its cause. The steps show the kills that matter.
  const isDirected = useStore(store, ({ stagedLevel }) => stagedLevel?.direct !== undefined);
  const fault = useSession((state) =>
    getActiveFaults(state, calls).findLast(
      ({ kind, atMicros }) => !isDirected || kind === 'exited' || listOwnMoments(state).includes(atMicros),
    ),
  );
  // No run before is kept here. Any other notice says why a click did nothing.
  const refusal = useSession(({ notice }) => notice?.replace(PAST_CHANGED, '').trim());
  const { level, isActionPending } = useStore(store);
  const { goal } = useStore(store, getShownTask);
  // A phone has the task below the fold too.
  const showsGoal = isPhone && store.kind === 'browser' && !isFreePlay(level);
  function getCaption(): { readonly text?: string; readonly line?: number | undefined } {
    // While the code runs again, the session reports that its old tape has ended.
    if (refusal && !isActionPending) return { text: refusal };
    if (stepText !== undefined) return { text: stepText };
    const isAtFault = step?.process === fault?.process && step?.line === fault?.lines[0];
    if (step?.line !== undefined && !isAtFault)
      return {
        text: `${withDisplayNamesCapitalised(world, step.process)}, ${step.hasEnded ? 'just after' : 'in'} line ${step.line}${step.caller ? `, called from line ${step.caller}` : ''}`,
        line: step.line,
      };
    if (fault === undefined) return showsGoal ? { text: `Goal: ${keepUnitsAttached(goal)}` } : {};
    return { text: describeFault(fault, withDisplayNamesCapitalised(world, fault.process)), line: fault.lines[0] };
  }
  const { text, line } = getCaption();
  return (
    <p aria-live="polite">
      <span>{text && withFileNames(text, scenario.code)}</span>
      {isPhone && line !== undefined && <code translate="no">{scenario.code?.split('\n')[line - 1]?.trim()}</code>}
    </p>
  );
}
