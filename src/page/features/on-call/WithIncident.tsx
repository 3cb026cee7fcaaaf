import type { ReactNode } from 'react';
import type { PlayedIncident } from '#runs/on-call/playIncident.ts';
import { getListing, type Stage } from '#runs/on-call/shift.ts';
import { openLink } from '../../state/openLink.ts';
import { to } from '../../state/route.ts';
import { Button } from '../../ui/index.ts';
import { WithWorld } from '../story/WithWorld.tsx';
import styles from './OnCall.module.css';
import { useIncident } from './useIncident.ts';

type Props = { readonly stage: Stage; children(played: PlayedIncident): ReactNode };

/** Waits for an incident's replays, and for its world alone. Another stage needs another `key`. */
export function WithIncident({ stage, children }: Props) {
  const { played, retry } = useIncident(stage);
  return (
    <WithWorld open={() => openLink(to.play(getListing(stage).setup))}>
      {() =>
        played ? (
          children(played)
        ) : (
          <section className={styles.sheet} role="status">
            <p>
              {retry
                ? 'We couldn’t start this incident. Check your connection. Your tries are saved.'
                : 'Starting the system …'}
            </p>
            {retry && (
              <Button kind="primary" onClick={retry}>
                Try again
              </Button>
            )}
          </section>
        )
      }
    </WithWorld>
  );
}
