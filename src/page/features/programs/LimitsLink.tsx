import { to } from '../../state/route.ts';
import styles from './Links.module.css';

/** Opens a new tab, so that the run and a connection to a workshop stay as they are. */
export const LimitsLink = () => (
  <a className={styles.limits} href={to.worldLimits('programs')} target="_blank" rel="noopener">
    What this does not model
  </a>
);
