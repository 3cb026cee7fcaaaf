import { Button, IconButton, StepIcon } from '../../../ui/index.ts';
import { useSessionStore } from '../useSession.ts';
import styles from './StepButtons.module.css';
import { takeStep } from './stepping.ts';

/** *Step back* and *Step*. */
export function StepButtons({
  isIcon = false,
  isPlain = isIcon,
}: {
  readonly isIcon?: boolean;
  readonly isPlain?: boolean;
}) {
  const session = useSessionStore();
  const kind = isPlain ? 'plain' : 'quiet';
  const forward = { kind, icon: <StepIcon />, onClick: () => takeStep(session, 1) } as const;
  return (
    <>
      <IconButton
        kind={kind}
        label="Step back"
        keys="←"
        className={styles.back}
        icon={<StepIcon />}
        onClick={() => takeStep(session, -1)}
      />
      {isIcon ? (
        <IconButton label="Step" keys="→" {...forward} />
      ) : (
        <Button title="Go to the next thing that happens (→)" {...forward}>
          Step
        </Button>
      )}
    </>
  );
}
