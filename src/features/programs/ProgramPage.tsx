import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { startFrameLoop } from '../../playback/frameLoop.ts';
import { accept } from '../../simulation/scenarios/validation.ts';
import { getLoadedWorld } from '../../state/catalogues.ts';
import { isProgramLink, readProgramLink } from '../../state/programLink.ts';
import { Lazy, useIsPhone } from '../../ui/index.ts';
import type { Program } from '../../worlds/shared/programs/program.ts';
import { Stage } from '../panels/Stage/index.ts';
import { Transport } from '../panels/Transport/index.ts';
import { CanInjectFaultsContext, setTool } from '../panels/toolStore.ts';
import { SessionContext } from '../panels/useSession.ts';
import { PlayerLayout } from '../player/PlayerLayout.tsx';
import { CodePanel } from './CodePanel.tsx';
import { ChosenEdit } from './EditChoice.tsx';
import { Evidence } from './Evidence.tsx';
import { LinkNotice, UnreadableLink } from './LinkNotice.tsx';
import styles from './Program.module.css';
import { ProgramBar } from './ProgramBar.tsx';
import { ProgramTools } from './ProgramTools.tsx';
import { programModules } from './programModules.ts';
import { createProgramStore, type ProgramStore } from './programStore.ts';
import { useCanType } from './useCanType.ts';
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
  return (
    <Lazy key={`${props.id}?${props.query}`} name="this program" module={module}>
      {(program) => <OpenedProgram {...props} program={program} />}
    </Lazy>
  );
}

function OpenedProgram({ program, query, siteMenu }: ProgramPageProps & { readonly program: Program }) {
  // Another address mounts it again.
  const [store] = useState(() => {
    if (!isProgramLink(query)) return accept(createProgramStore(program, query.get('level'), undefined));
    const link = readProgramLink(getLoadedWorld(program.world)!, program, query);
    return link.ok ? accept(createProgramStore(program, null, link.value)) : link;
  });
  if (!store.ok) return <UnreadableLink programId={program.id} sentence={store.problem.sentence} />;
  return <ProgramPlayer store={store.value} siteMenu={siteMenu} />;
}

function ProgramPlayer({ store, siteMenu }: { readonly store: ProgramStore; readonly siteMenu: ReactNode }) {
  const root = useRef<HTMLDivElement>(null);
  const session = useStore(store, (state) => state.session);
  const canAct = useStore(store, isRunCurrent);
  const level = useStore(store, (state) => state.level);
  const ranCode = useStore(store, (state) => state.ranCode);
  const canType = useCanType();
  const screen = useIsPhone() ? 'phone' : 'laptop';
  useEffect(() => store.start(), [store]);
  useEffect(() => setTool('kill'), []);
  useEffect(() => session && startFrameLoop(session).destroy, [session]);
  useEffect(() => {
    document.title = `${level.title} · ${store.program.title} · Lockstep`;
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new run brings a phone back to the picture.
  useEffect(() => {
    if (!canType) root.current?.scrollTo?.({ top: 0 });
  }, [level, ranCode]);
  useProgramKeys(store, canAct);
  return (
    <SessionContext value={session}>
      <CanInjectFaultsContext value={canAct}>
        <PlayerLayout
          ref={root}
          attributes={{ 'data-mode': 'build', 'data-screen': screen, 'data-tool-row': 'shown', 'data-time': 'full' }}
          bar={<ProgramBar store={store} siteMenu={siteMenu} />}
          tools={session && <ProgramTools store={store} />}
          stage={<div className={styles.stage}>{session ? <Stage /> : <LinkNotice store={store} />}</div>}
          readout={session && <Evidence store={store}>{!canType && <ChosenEdit store={store} />}</Evidence>}
          time={session && <Transport />}
          panel={<CodePanel store={store} />}
        >
          {undefined}
        </PlayerLayout>
      </CanInjectFaultsContext>
    </SessionContext>
  );
}
