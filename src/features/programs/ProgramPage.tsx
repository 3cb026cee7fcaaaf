import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { startFrameLoop } from '../../playback/frameLoop.ts';
import { accept } from '../../simulation/scenarios/validation.ts';
import { getLoadedWorld } from '../../state/catalogues.ts';
import { isProgramLink, readProgramLink } from '../../state/programLink.ts';
import { to } from '../../state/route.ts';
import { Lazy } from '../../ui/index.ts';
import type { Program } from '../../worlds/shared/programs/program.ts';
import { PlayerLayout } from '../panels/layout/PlayerLayout.tsx';
import { Stage } from '../panels/Stage/index.ts';
import { Transport } from '../panels/Transport/index.ts';
import { CanInjectFaultsContext, setTool } from '../panels/toolStore.ts';
import { SessionContext } from '../panels/useSession.ts';
import { createBrowserStore } from './browserStore.ts';
import { isProgramServed, watchFile } from './buildClient.ts';
import { CodePanel } from './CodePanel.tsx';
import { ChosenEdit } from './EditChoice.tsx';
import { Evidence } from './Evidence.tsx';
import { Disconnected, FileNotice, FileProblem } from './FileStatus.tsx';
import { LinkNotice, UnreadableLink } from './LinkNotice.tsx';
import styles from './Program.module.css';
import { ProgramBar } from './ProgramBar.tsx';
import { ProgramTools } from './ProgramTools.tsx';
import type { PageStore } from './pageStore.ts';
import { programModules } from './programModules.ts';
import { createServedStore, type ServedStore } from './servedStore.ts';
import { useCanType } from './useCanType.ts';
import { useIsPageScrolling } from './useIsPageScrolling.ts';
import { useProgramKeys } from './useProgramKeys.ts';
import { isRunCurrent } from './verdict.ts';

export type ProgramPageProps = {
  readonly id: string;
  readonly query: URLSearchParams;
  readonly siteMenu: ReactNode;
  readonly notFound: ReactNode;
};

/** The learner's program beside the picture in which it runs. */
export default function ProgramPage(props: ProgramPageProps) {
  const module = programModules.get(props.id);
  if (module === undefined) return props.notFound;
  // A link's code and actions stay in the browser, even in a tab that the command serves.
  const Opened = isProgramServed(props.id) && !isProgramLink(props.query) ? ServedProgram : BrowserProgram;
  return (
    <Lazy key={`${props.id}?${props.query}`} name="this program" module={module}>
      {(program) => <Opened {...props} program={program} />}
    </Lazy>
  );
}

type OpenedProps = ProgramPageProps & { readonly program: Program };

function ServedProgram({ program, query, siteMenu }: OpenedProps) {
  const [store, setStore] = useState<ServedStore>();
  const [isDisconnected, setDisconnected] = useState(false);
  const levelId = query.get('level');
  useEffect(() => {
    let current: ServedStore | undefined;
    // The command may have been restarted with another program or file.
    return watchFile((file) => {
      setDisconnected(file === undefined);
      if (file !== undefined && file.program !== program.id) {
        history.replaceState(null, '', to.build(file.program));
        location.reload();
      } else if (file !== undefined && file.name !== current?.getState().file?.name) {
        current = createServedStore(program, levelId, file);
        setStore(current);
      } else current?.update(file);
    });
  }, [program, levelId]);
  if (store === undefined) return isDisconnected && <Disconnected />;
  return <ProgramPlayer key={store.getState().file?.name} store={store} siteMenu={siteMenu} />;
}

function BrowserProgram({ program, query, siteMenu }: OpenedProps) {
  // Another address mounts it again.
  const [store] = useState(() => {
    if (!isProgramLink(query)) return accept(createBrowserStore(program, query.get('level'), undefined));
    const link = readProgramLink(getLoadedWorld(program.world)!, program, query);
    return link.ok ? accept(createBrowserStore(program, null, link.value)) : link;
  });
  if (!store.ok) return <UnreadableLink programId={program.id} sentence={store.problem.sentence} />;
  return <ProgramPlayer store={store.value} siteMenu={siteMenu} />;
}

function ToolRow({ store }: { readonly store: PageStore }) {
  const { session, file, mistake, isDisconnected } = useStore(store);
  if (file && (mistake || isDisconnected)) return <FileProblem store={store} file={file} />;
  return session && <ProgramTools store={store} />;
}

function EmptyStage({ store }: { readonly store: PageStore }) {
  const file = useStore(store, (state) => state.file);
  return file ? <FileNotice store={store} file={file} /> : <LinkNotice store={store} />;
}

function ProgramPlayer({ store, siteMenu }: { readonly store: PageStore; readonly siteMenu: ReactNode }) {
  const root = useRef<HTMLDivElement>(null);
  const session = useStore(store, (state) => state.session);
  const canAct = useStore(store, (state) => isRunCurrent(state) && !state.isDisconnected);
  const level = useStore(store, (state) => state.level);
  const ranCode = useStore(store, (state) => state.ranCode);
  const hasEditor = useCanType() && store.kind === 'browser';
  const screen = useIsPageScrolling(store) ? 'phone' : 'laptop';
  useEffect(() => store.start(), [store]);
  useEffect(() => setTool('kill'), []);
  useEffect(() => session && startFrameLoop(session).destroy, [session]);
  useEffect(() => {
    document.title = `${level.title} · ${store.program.title} · Lockstep`;
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new run scrolls back to the picture, unless the user is typing.
  useEffect(() => {
    if (!hasEditor) root.current?.scrollTo?.({ top: 0 });
  }, [level, ranCode]);
  useProgramKeys(store, canAct);
  return (
    <SessionContext value={session}>
      <CanInjectFaultsContext value={canAct}>
        <PlayerLayout
          ref={root}
          attributes={{ 'data-mode': 'build', 'data-screen': screen, 'data-tool-row': 'shown', 'data-time': 'full' }}
          bar={<ProgramBar store={store} siteMenu={siteMenu} />}
          tools={<ToolRow store={store} />}
          stage={<div className={styles.stage}>{session ? <Stage /> : <EmptyStage store={store} />}</div>}
          readout={
            session && (
              <Evidence store={store}>
                {store.kind === 'browser' && !hasEditor && <ChosenEdit store={store} />}
              </Evidence>
            )
          }
          time={session && <Transport />}
          panel={<CodePanel store={store} />}
        >
          {undefined}
        </PlayerLayout>
      </CanInjectFaultsContext>
    </SessionContext>
  );
}
