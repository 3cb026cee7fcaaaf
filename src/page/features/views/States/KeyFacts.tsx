import { formatFact } from '#engine/narration/formatFact.ts';
import type { ProcessView } from '#engine/simulation/kernel/types.ts';
import { getMachineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import { cx } from '../../../ui/index.ts';
import { useSession } from '../../session/useSession.ts';
import styles from './KeyFacts.module.css';

/** The few values of a process that its machine names as the most important. A crashed process has none. */
export function KeyFacts({ process, className }: { readonly process: ProcessView; readonly className?: string }) {
  const world = useSession((state) => state.world);
  const parameters = useSession((state) => state.scenario.parameters);
  const machine = getMachineProcess(process);
  if (machine === undefined || process.data === undefined) return null;
  return (
    <dl className={cx(styles.facts, className)}>
      {Object.entries(machine.keyFacts(process.data, parameters)).map(([label, value]) => (
        <div key={label}>
          <dt>{applyTerms(world, label)}</dt>
          <dd>{formatFact(world, value)}</dd>
        </div>
      ))}
    </dl>
  );
}
