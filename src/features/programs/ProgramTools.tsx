import { useStore } from 'zustand';
import { useIsPhone } from '../../ui/index.ts';
import { useCanInjectFaults } from '../panels/toolStore.ts';
import { useSession } from '../panels/useSession.ts';
import { ToolPicker } from '../player/tools/ToolPicker.tsx';
import styles from './Program.module.css';
import { getPositions } from './positions.ts';
import type { ProgramStore } from './programStore.ts';

/** The tools, and the only caption of a program: where a process has stopped. */
export function ProgramTools({ store }: { readonly store: ProgramStore }) {
  const { run, ranCode } = useStore(store);
  const isPhone = useIsPhone();
  const canAct = useCanInjectFaults();
  const stopped = useSession((state) => getPositions(state, run!.calls).find(({ status }) => status !== 'up')?.title);
  const hint =
    ranCode === undefined
      ? 'This is the link’s recording. It may not come from this code, which has not run here.'
      : undefined;
  return (
    <div className={styles.tools}>
      {ranCode !== undefined && (
        <div inert={!canAct}>
          <ToolPicker isFolded={isPhone} />
        </div>
      )}
      <p>{hint ?? stopped}</p>
    </div>
  );
}
