import type { CSSProperties } from 'react';
import { Legend, LegendItem } from '../parts/Legend.tsx';
import styles from './LogGrid.module.css';

const HUE = { '--hue': 250 } as CSSProperties;

export function LogLegend() {
  return (
    <Legend>
      <LegendItem mark={<Swatch status="applied" />}>committed and applied, as far as this server knows</LegendItem>
      <LegendItem mark={<Swatch status="uncommitted" />}>not committed yet, as far as this server knows</LegendItem>
      <LegendItem mark={<Swatch status="uncommitted" isOnDisk={false} />}>in memory, not on disk yet</LegendItem>
      <LegendItem
        mark={
          <span className={styles.swatch} style={HUE}>
            <span className={styles.struck} data-label="x=1" />
          </span>
        }
      >
        crossed out: the leader has a different entry here
      </LegendItem>
      <LegendItem mark={<span className={styles.snapshotMark}>▣ 9</span>}>
        a snapshot replaces all entries up to 9
      </LegendItem>
      <LegendItem mark={<span className={styles.edgeMark} />}>
        this server knows that everything up to here is committed
      </LegendItem>
      <LegendItem mark="▲">the leader knows that the follower has everything up to here</LegendItem>
      <LegendItem mark="△">
        the leader sends this entry next (“?” means it’s still looking for where the logs agree)
      </LegendItem>
      <LegendItem mark={<span className={styles.hatch} />}>
        the server has crashed: these entries are on its disk
      </LegendItem>
      <LegendItem mark="no-op">an empty entry that a new leader adds to commit the earlier ones</LegendItem>
      <LegendItem mark="config">a change to the cluster’s membership</LegendItem>
      <LegendItem mark="x=1?">a write that takes effect only if the old value is the expected one</LegendItem>
    </Legend>
  );
}

function Swatch({ status, isOnDisk = true }: { readonly status: string; readonly isOnDisk?: boolean }) {
  return (
    <span className={styles.swatch} data-entry-status={status} data-disk={isOnDisk} style={HUE}>
      <span className={styles.entry}>x=1</span>
    </span>
  );
}
