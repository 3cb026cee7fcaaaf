import { ChevronRightIcon } from '../../../ui/index.ts';
import { useIsPlainProjector } from '../../lessons/projectorContext.ts';
import styles from './text.module.css';

type PanelLinkProps = {
  readonly children: string;
  readonly onPress: () => void;
  /** The projector shows it even without *Tools*. */
  readonly isAlwaysShown?: boolean | undefined;
};

/** A quiet way out of the panel's text: to an optional step, or to an explanation. */
export function PanelLink({ children, onPress, isAlwaysShown }: PanelLinkProps) {
  if (useIsPlainProjector() && !isAlwaysShown) return null;
  return (
    <button type="button" className={styles.link} onClick={onPress}>
      {`${children}\u00a0`}
      <ChevronRightIcon size={14} />
    </button>
  );
}
