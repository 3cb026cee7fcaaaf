import { useStore } from 'zustand';
import { isFreePlay, type Program } from '#worlds/common/programs/program.ts';
import { fileTabStore, requestPlan, requestRun } from '../../state/fileTab.ts';
import { addPassedLevels, saveOpenLevel } from '../../state/programProgress.ts';
import { createServedStore, type ServedStore } from './servedStore.ts';

const findFileKey = (programId: string, { file, isRelayed } = fileTabStore.getState()): string | undefined =>
  file?.program === programId ? `${file.name} ${isRelayed}` : undefined;

/** Undefined unless this tab is connected to a file of the program. Another key needs another store. */
export const useConnectedFileKey = (programId: string): string | undefined =>
  useStore(fileTabStore, (state) => findFileKey(programId, state));

/** Shows the connected file in the workshop's tab. It leaves the page's own draft alone. Undefined without such a file. */
export function createConnectedStore(
  program: Program,
  levelId: string | null,
  earlyLevel?: string,
): ServedStore | undefined {
  const key = findFileKey(program.id);
  if (key === undefined) return undefined;
  const first = fileTabStore.getState();
  const store = createServedStore(program, levelId, first.file!, requestRun, requestPlan, earlyLevel);
  store.setState({ fileTab: first, isDisconnected: first.status !== 'connected' });
  const { start } = store;

  /** The file's report counts its levels only in the program's own order. */
  const savePassedLevels = () => addPassedLevels(program.id, store.getState().passedLevels);

  function follow(): void {
    const { file, status, isRelayed } = fileTabStore.getState();
    const shown = store.getState();
    if (findFileKey(program.id) !== key || (file === shown.file && status === shown.fileTab?.status)) return;
    store.setState({ fileTab: { status, isRelayed } });
    store.update(status === 'connected' ? file : undefined);
    savePassedLevels();
  }

  return Object.assign(store, {
    start(): () => void {
      follow();
      savePassedLevels();
      const stop = start();
      const stopFollowing = fileTabStore.subscribe(follow);
      const stopSaving = store.subscribe(({ level }, before) => {
        if (level !== before.level && !isFreePlay(level)) saveOpenLevel(program.id, level.id);
      });
      return () => {
        stop();
        stopFollowing();
        stopSaving();
      };
    },
  });
}
