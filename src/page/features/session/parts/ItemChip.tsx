import type { CSSProperties } from 'react';
import { capitalize } from '#common/utils/text.ts';
import { getItemHue } from '#engine/scene/parts/hue.ts';
import { getJobName, withDisplayNamesCapitalised } from '#engine/simulation/scenarios/names.ts';
import { openCard } from '../cards/openCard.ts';
import { useSession, useSessionStore } from '../useSession.ts';
import styles from './shared.module.css';

/** A job's number in its hue, as on the stage. Clicking it opens the job's trace. */
export function ItemChip({ id, poison }: { readonly id: number; readonly poison?: boolean }) {
  const session = useSessionStore();
  const noun = useSession((state) => getJobName(state.world));
  const isSelected = useSession((state) => state.selection?.kind === 'item' && state.selection.id === id);
  return (
    <button
      type="button"
      className={styles.chip}
      style={{ '--hue': getItemHue(id) } as CSSProperties}
      aria-pressed={isSelected}
      aria-label={`${capitalize(noun)} ${id}${poison ? ', poison' : ''}`}
      onClick={() => openCard(session, { kind: 'job', id })}
    >
      {id}
      {poison && <span aria-hidden="true">☠</span>}
    </button>
  );
}

/** A process's name. Clicking it opens the process's card. */
export function AddressChip({ address }: { readonly address: string }) {
  const session = useSessionStore();
  const world = useSession((state) => state.world);
  return (
    <button type="button" className={styles.address} onClick={() => openCard(session, { kind: 'process', address })}>
      {withDisplayNamesCapitalised(world, address)}
    </button>
  );
}
