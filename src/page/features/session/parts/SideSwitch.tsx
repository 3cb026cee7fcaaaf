import { useStore } from 'zustand';
import { SIDES } from '#engine/simulation/scenarios/compare.ts';
import type { SideName } from '#engine/simulation/scenarios/types.ts';
import type { Session } from '#runs/playback/session.ts';
import { Segmented } from '../../../ui/index.ts';
import styles from './SideSwitch.module.css';

export type SideSwitchProps = {
  readonly session: Session;
  readonly value: SideName;
  /** Without the bar and the label that it has at the top of Details. */
  readonly isInline?: boolean;
  readonly onChange: (side: SideName) => void;
};

/** Says which side of a comparison Details or an answer is about, and switches to the other. */
export function SideSwitch({ session, value, isInline = false, onChange }: SideSwitchProps) {
  const compare = useStore(session, (state) => state.scenario.compare);
  if (compare === undefined) return null;
  const options = SIDES.map((side) => ({ value: side, label: compare[side].label }));
  return (
    <div className={isInline ? styles.inline : styles.sideSwitch}>
      <Segmented label="Shown for" hideLabel={isInline} value={value} options={options} onChange={onChange} />
    </div>
  );
}
