import { Button, IconButton, StepIcon, useIsPhone } from '../../ui/index.ts';
import { takeStep } from '../session/steps/stepping.ts';
import { useSessionStore } from '../session/useSession.ts';
import styles from './StepButtons.module.css';

/** *Step back* and *Step*, which always shows its label. */
export function StepButtons({ showsLabel }: { readonly showsLabel?: boolean }) {
  const session = useSessionStore();
  const kind = useIsPhone() ? 'plain' : 'quiet';
  return (
    <>
      <IconButton
        kind={kind}
        label="Step back"
        showsLabel={showsLabel}
        keys="←"
        className={styles.back}
        icon={<StepIcon />}
        onClick={() => takeStep(session, -1)}
      />
      <Button
        kind={kind}
        className={styles.forward}
        title="Go to the next thing that happens (→)"
        icon={<StepIcon />}
        onClick={() => takeStep(session, 1)}
      >
        Step
      </Button>
    </>
  );
}
