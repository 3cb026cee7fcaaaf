import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { startFrameLoop } from '../../playback/frameLoop.ts';
import type { Session } from '../../playback/session.ts';
import { accept } from '../../simulation/scenarios/validation.ts';
import { getLoadedWorld } from '../../state/catalogues.ts';
import { isProgramLink, readProgramLink } from '../../state/programLink.ts';
import { getWorldModule } from '../../state/worldModules.ts';
import { Lazy, useIsPhone } from '../../ui/index.ts';
import { findProgram } from '../../worlds/registry/programs.ts';
import type { Program } from '../../worlds/shared/programs/program.ts';
import { Stage } from '../panels/Stage/index.ts';
import { matchShortcut } from '../panels/shortcuts.ts';
import { Transport } from '../panels/Transport/index.ts';
import { CanInjectFaultsContext, setTool } from '../panels/toolStore.ts';
import { runTransportShortcut } from '../panels/transportKeys.ts';
import { SessionContext } from '../panels/useSession.ts';
import { PlayerLayout } from '../player/PlayerLayout.tsx';
import { areSingleKeysEnabled } from '../player/useKeyboardShortcuts.ts';
import { CodePanel } from './CodePanel.tsx';
import { Evidence } from './Evidence.tsx';
import { LinkNotice, UnreadableLink } from './LinkNotice.tsx';
import styles from './Program.module.css';
import { ProgramBar } from './ProgramBar.tsx';
import { ProgramTools } from './ProgramTools.tsx';
import { createProgramStore, type ProgramStore } from './programStore.ts';

export type ProgramPageProps = {
  readonly id: string;
  readonly query: URLSearchParams;
  readonly siteMenu: ReactNode;
  readonly notFound: ReactNode;
};

/** The learner's program beside the picture in which it runs. */
export default function ProgramPage(props: ProgramPageProps) {
  const program = findProgram(props.id);
  if (program === undefined) return props.notFound;
  const world = getWorldModule(program.world);
  return (
    <Lazy key={`${program.id}?${props.query}`} name={world.name} module={world}>
      {() => <OpenedProgram {...props} program={program} />}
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
  const canAct = useStore(store, ({ ranCode, run }) => ranCode !== undefined && ranCode === run?.scenario.code);
  const screen = useIsPhone() ? 'phone' : 'laptop';
  useEffect(() => store.start(), [store]);
  useEffect(() => setTool('kill'), []);
  useTransport(session, canAct);
  return (
    <SessionContext value={session}>
      <CanInjectFaultsContext value={canAct}>
        <PlayerLayout
          ref={root}
          attributes={{ 'data-mode': 'build', 'data-screen': screen, 'data-tool-row': 'shown', 'data-time': 'full' }}
          bar={<ProgramBar store={store} siteMenu={siteMenu} />}
          tools={session && <ProgramTools store={store} />}
          stage={<div className={styles.stage}>{session ? <Stage /> : <LinkNotice store={store} />}</div>}
          readout={session && <Evidence store={store} />}
          time={session && <Transport />}
          panel={<CodePanel store={store} />}
        >
          {undefined}
        </PlayerLayout>
      </CanInjectFaultsContext>
    </SessionContext>
  );
}

function useTransport(session: Session | undefined, canAct: boolean): void {
  useEffect(() => {
    if (session === undefined) return;
    const frameLoop = startFrameLoop(session);
    const onKeyDown = (event: KeyboardEvent) => {
      const id = event.defaultPrevented ? undefined : matchShortcut(event, areSingleKeysEnabled());
      if (id !== undefined && (canAct || id !== 'kill') && runTransportShortcut(session, id)) event.preventDefault();
    };
    window.addEventListener('keydown', onKeyDown);
    return () => {
      frameLoop.destroy();
      window.removeEventListener('keydown', onKeyDown);
    };
  }, [session, canAct]);
}
