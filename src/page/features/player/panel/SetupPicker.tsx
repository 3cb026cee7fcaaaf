import { findForWorld } from '#worlds/registry/ids.ts';
import { PLAYGROUNDS } from '#worlds/registry/playgrounds.ts';
import { Segmented } from '../../../ui/index.ts';
import { useSession } from '../../session/useSession.ts';
import styles from './PlaygroundPanel.module.css';

/** The set-ups of the open world, if it has several. */
export function SetupPicker({ onSelect }: { readonly onSelect: (preset: string) => void }) {
  const { world, preset = '' } = useSession((state) => state.opened);
  const setups = findForWorld(PLAYGROUNDS, world)?.setups ?? [];
  if (setups.length < 2) return null;
  const options = setups.map((setup) => ({ value: setup.preset, label: setup.name }));
  return (
    <div className={styles.setups}>
      <Segmented label="Setup" hideLabel value={preset} options={options} onChange={onSelect} />
    </div>
  );
}
