import { Button } from '../../../ui/index.ts';
import styles from './parts.module.css';

type OtherRunNoticeProps = {
  /** Omit it where the primary button leads back, and for a participant who follows the projector. */
  readonly onBack?: (() => void) | undefined;
  readonly children?: string;
};

/** Says that the open run isn't the one that the step is about. */
export function OtherRunNotice({
  onBack,
  children = 'This step’s text is hidden because it describes a different run.',
}: OtherRunNoticeProps) {
  return (
    <p className={styles.muted}>
      {`${children} `}
      {onBack && (
        <Button size="small" onClick={onBack}>
          Back to the step’s run
        </Button>
      )}
    </p>
  );
}
