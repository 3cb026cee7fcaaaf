import { SERVICE_FACTS, type ServiceId } from '#engine/curriculum/reference/services.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { renderInlineCode } from '../../../ui/inlineCode.tsx';
import { useSession } from '../../session/useSession.ts';
import styles from './text.module.css';

type RealServiceProps = { readonly scenario: Scenario; readonly hasSource?: boolean };

/** What a run's cloud service really does, and how the model differs. Nothing for a run without a service. */
export function RealService({ scenario: { parameters }, hasSource = false }: RealServiceProps) {
  const service = useSession(({ world }) => world.getService?.(parameters));
  if (service === undefined) return null;
  const { fact, difference, source } = SERVICE_FACTS[parameters.service as ServiceId];
  return (
    <div className={styles.real}>
      <p>
        <span className={styles.vendor}>{`In ${service.name}`}</span> {renderInlineCode(fact)}
      </p>
      <p>
        <span className={styles.vendor}>How ours differs</span> {renderInlineCode(difference)}
      </p>
      {hasSource && <p className={styles.muted}>{`Sources: ${source}`}</p>}
    </div>
  );
}
