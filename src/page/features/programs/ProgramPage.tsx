import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { accept } from '#engine/simulation/scenarios/validation.ts';
import type { Program } from '#worlds/common/programs/program.ts';
import { saveBookmark } from '../../state/bookmarks.ts';
import { getLoadedWorld } from '../../state/catalogues.ts';
import { getHistoryEntryId } from '../../state/historyEntries.ts';
import { isProgramLink, readProgramLink } from '../../state/programLink.ts';
import { to } from '../../state/route.ts';
import { Lazy } from '../../ui/index.ts';
import { reloadPage } from '../../ui/reloadPage.ts';
import { usePageTitle } from '../../ui/usePageTitle.ts';
import { PlayerLayout } from '../session/layout/PlayerLayout.tsx';
import { useIsProjected } from '../session/layout/useIsProjected.ts';
import { createBrowserStore } from './browserStore.ts';
import { isProgramServed, watchFile } from './buildClient.ts';
import { createConnectedStore, useConnectedFileKey } from './connectedStore.ts';
import { Disconnected } from './FileStatus.tsx';
import { LevelTabs } from './LevelTabs.tsx';
import { UnreadableLink } from './LinkNotice.tsx';
import { keepLevelInUrl } from './openLevel.ts';
import { PagePanel } from './PagePanel.tsx';
import styles from './Program.module.css';
import { ProgramRun } from './ProgramRun.tsx';
import type { PageStore } from './pageStore.ts';
import { programModules } from './programModules.ts';
import { ShareButton } from './ShareButton.tsx';
import { createServedStore, type ServedStore } from './servedStore.ts';
import { useIsPageScrolling } from './useIsPageScrolling.ts';
import { startWorkshopRelay } from './workshopRelay.ts';

export type ProgramPageProps = {
  readonly id: string;
  readonly query: URLSearchParams;
  readonly siteMenu: ReactNode;
  readonly notFound: ReactNode;
};

/** The learner's program beside the picture in which it runs. */
export default function ProgramPage(props: ProgramPageProps) {
  const fileKey = useConnectedFileKey(props.id);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new query signals a navigation, or the page's own change of `level`.
  const entry = useMemo(getHistoryEntryId, [props.query]);
  const module = programModules.get(props.id);
  if (module === undefined) return props.notFound;
  // A link's code and actions stay in the browser, even in a tab that the command serves.
  const Opened = isProgramServed(props.id) && !isProgramLink(props.query) ? ServedProgram : BrowserProgram;
  return (
    <Lazy key={`${props.id} ${entry}`} name="this program" module={module}>
      {(program) => <Opened key={isProgramLink(props.query) ? undefined : fileKey} {...props} program={program} />}
    </Lazy>
  );
}

type OpenedProps = ProgramPageProps & { readonly program: Program };

function ServedProgram({ program, query, siteMenu }: OpenedProps) {
  const [store, setStore] = useState<ServedStore>();
  const [isDisconnected, setDisconnected] = useState(false);
  const [levelId] = useState(query.get('level'));
  useEffect(() => {
    let current: ServedStore | undefined;
    const relay = startWorkshopRelay();
    // The command may have been restarted with another program or file.
    const stopWatching = watchFile((file) => {
      relay.update(file);
      setDisconnected(file === undefined);
      if (file !== undefined && file.program !== program.id) {
        history.replaceState(null, '', to.build(file.program));
        reloadPage();
      } else if (file !== undefined && file.name !== current?.getState().file?.name) {
        current = createServedStore(program, levelId, file);
        setStore(current);
      } else current?.update(file);
    });
    return () => {
      stopWatching();
      relay.stop();
    };
  }, [program, levelId]);
  if (store === undefined) return isDisconnected && <Disconnected />;
  return <ProgramPlayer key={store.getState().file?.name} store={store} siteMenu={siteMenu} />;
}

function BrowserProgram({ program, query, siteMenu }: OpenedProps) {
  // Another history entry mounts it again.
  const [store] = useState(() => {
    const levelId = query.get('level');
    if (!isProgramLink(query))
      return accept(createConnectedStore(program, levelId) ?? createBrowserStore(program, levelId, undefined));
    const link = readProgramLink(getLoadedWorld(program.world)!, program, query);
    return link.ok ? accept(createBrowserStore(program, null, link.value)) : link;
  });
  useEffect(() => (store.ok ? bookmarkOwnWork(store.value) : undefined), [store]);
  if (!store.ok) return <UnreadableLink programId={program.id} sentence={store.problem.sentence} />;
  return <ProgramPlayer store={store.value} siteMenu={siteMenu} />;
}

/** Opening the page stores nothing, and a link's code isn't the user's work. */
const bookmarkOwnWork = (store: PageStore): (() => void) =>
  store.subscribe(({ code, level, link }, before) => {
    if (link !== undefined || (code === before.code && level === before.level)) return;
    const { id, levels } = store.program;
    saveBookmark(`program.${id}`, levels.includes(level) ? { href: `${to.build(id)}?level=${level.id}` } : {});
  });

function ProgramPlayer({ store, siteMenu }: { readonly store: PageStore; readonly siteMenu: ReactNode }) {
  const { title, levels } = store.program;
  const level = useStore(store, (state) => state.level);
  const wideScreen = useIsProjected() ? 'projector' : 'laptop';
  const screen = useIsPageScrolling(store) ? 'phone' : wideScreen;
  useEffect(() => keepLevelInUrl(store), [store]);
  usePageTitle(`${level.title} · ${title}`);
  return (
    <ProgramRun store={store}>
      {(parts) => (
        <PlayerLayout
          {...parts}
          attributes={{ 'data-mode': 'build', 'data-screen': screen, 'data-tool-row': 'shown', 'data-time': 'full' }}
          bar={
            <>
              {siteMenu}
              <h1 className={styles.title}>{title}</h1>
              <LevelTabs store={store} levels={levels} />
              <ShareButton store={store} />
            </>
          }
          panel={<PagePanel store={store} />}
        />
      )}
    </ProgramRun>
  );
}
