import { type ReactNode, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { startFrameLoop } from '#runs/playback/frameLoop.ts';
import { FollowingContext, NOT_FOLLOWING } from '../../state/liveSession.ts';
import { lazyExport, lazyModule, useIsPhone } from '../../ui/index.ts';
import { FloatingCard } from '../cards/FloatingCard.tsx';
import { PanelBoundary } from '../session/PanelBoundary.tsx';
import { SessionContext, useSession } from '../session/useSession.ts';
import { Stage } from '../stage/index.ts';
import { SeekProgress } from '../stage/SeekProgress.tsx';
import { CanInjectFaultsContext, resetTool } from '../stage/tools/toolStore.ts';
import { Transport } from '../timeline/index.ts';
import { ChecksAtPicture } from './Checks.tsx';
import { ChosenEdit } from './EditChoice.tsx';
import { Evidence } from './Evidence.tsx';
import { FileNotice, FileProblem } from './FileStatus.tsx';
import { LinkNotice } from './LinkNotice.tsx';
import styles from './Program.module.css';
import { ProgramEditor } from './ProgramEditor.tsx';
import { ProgramDock, ProgramTools } from './ProgramTools.tsx';
import type { RunStore } from './pageStore.ts';
import { hasStopped } from './programStore.ts';
import { keepRunForReload } from './reloadedRun.ts';
import { SearchReport } from './search/SearchReport.tsx';
import { clearSelectedStep } from './selectedStep.ts';
import { useCanType } from './useCanType.ts';
import { useIsPageScrolling } from './useIsPageScrolling.ts';
import { useProgramKeys } from './useProgramKeys.ts';
import { isRunCurrent } from './verdict.ts';

const secondaryViews = lazyModule(() => import('../views/secondaryViews.ts'));
const Messages = lazyExport('the messages', secondaryViews, (views) => views.Messages);

type RunParts = { readonly [slot in 'tools' | 'stage' | 'readout' | 'time']: ReactNode };

type Props = { readonly store: RunStore };

type ProgramRunProps = Props & {
  /** A text that stands below the picture. */
  readonly intro?: ReactNode;
  /** It stands right below the run's verdict. */
  readonly afterVerdict?: ReactNode;
  readonly children: (parts: RunParts) => ReactNode;
};

/** Starts the store and plays its run. `children` places the run's parts, on a page or in a workshop's step. */
export function ProgramRun({ store, intro, afterVerdict, children }: ProgramRunProps) {
  const stage = useRef<HTMLDivElement>(null);
  const session = useStore(store, (state) => state.session);
  const canAct = useStore(store, (state) => isRunCurrent(state) && !state.isDisconnected);
  const level = useStore(store, (state) => state.level);
  const ranCode = useStore(store, (state) => state.ranCode);
  const isPhone = useIsPhone();
  const hasDock = useIsPageScrolling(store);
  const hasEditor = useCanType() && store.kind === 'browser';
  useEffect(() => store.start(), [store]);
  useEffect(() => keepRunForReload(store), [store]);
  useEffect(() => clearSelectedStep, []);
  useEffect(() => {
    resetTool();
    // A level is a program's setup.
    return store.subscribe((state, before) => state.level === before.level || resetTool());
  }, [store]);
  useEffect(() => session && startFrameLoop(session).destroy, [session]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new run scrolls back to the picture, unless the user is typing.
  useEffect(() => {
    if (!hasEditor) stage.current?.closest('[data-mode]')?.scrollTo?.({ top: 0 });
  }, [level, ranCode]);
  useProgramKeys(store, canAct);
  const parts: RunParts = {
    tools: <ToolRow store={store} />,
    stage: (
      <div ref={stage} className={styles.stage}>
        {session ? <RunView /> : <EmptyStage store={store} />}
      </div>
    ),
    readout: (
      <>
        {hasDock && 'bugSearch' in store && <SearchReport store={store} />}
        {hasDock && <ChecksAtPicture store={store} />}
        {intro}
        {session && (
          <Evidence store={store}>
            {afterVerdict}
            {store.kind === 'browser' && !hasEditor && <ChosenEdit store={store} />}
            {store.kind === 'starter' && isPhone && <ProgramEditor store={store} onChange={undefined} />}
          </Evidence>
        )}
      </>
    ),
    time: session && (
      <>
        <Transport variant={hasDock ? 'track' : 'full'} />
        {hasDock && <ProgramDock store={store} />}
        <FloatingCard className={styles.card} />
      </>
    ),
  };
  // In a live room, everyone controls the run of their own code.
  return (
    <FollowingContext value={NOT_FOLLOWING}>
      <SessionContext value={session}>
        <CanInjectFaultsContext value={canAct}>{children(parts)}</CanInjectFaultsContext>
      </SessionContext>
    </FollowingContext>
  );
}

function RunView() {
  const view = useSession(({ stageView }) => stageView);
  return (
    <PanelBoundary name="the stage">
      {view === 'messages' ? <Messages /> : <Stage />}
      <SeekProgress />
    </PanelBoundary>
  );
}

function ToolRow({ store }: Props) {
  const { session, file, mistake, isDisconnected } = useStore(store);
  if (file && (mistake || isDisconnected)) return <FileProblem store={store} file={file} />;
  return session && <ProgramTools store={store} />;
}

function EmptyStage({ store }: Props) {
  const state = useStore(store);
  const { file, ranCode, linkProblem } = state;
  if (state.planMistake && !hasStopped(state))
    return <p className={styles.empty}>An error in your code ends this run, so it has no picture.</p>;
  if (file) return <FileNotice store={store} file={file} />;
  if (store.kind === 'starter' && linkProblem !== undefined)
    return (
      <p role="alert" className={styles.empty}>
        {`${linkProblem} Press “Watch again” to retry.`}
      </p>
    );
  if (ranCode === undefined) return <LinkNotice store={store} />;
  return (
    <p role="status" className={styles.empty}>
      {hasStopped(state) ? 'The picture appears once the code runs.' : 'Running the code …'}
    </p>
  );
}
