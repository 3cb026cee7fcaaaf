import { memo } from 'react';
import { hasBegun } from '../../../state/runProgress.ts';
import { cx, useIsPhone } from '../../../ui/index.ts';
import { useHeadline, useSession } from '../../session/useSession.ts';
import { Scoreboard } from './lazyScoreboard.ts';
import styles from './Readout.module.css';
import { StatusLine } from './StatusLine.tsx';
import { useTextFit } from './useTextFit.ts';

type ReadoutProps = {
  readonly hasStatus: boolean;
  readonly figure: 'meters' | 'headline' | 'none';
};

/** The status line, and the meters or the headline. Its height doesn't depend on what they say. */
export const Readout = memo(function Readout({ hasStatus, figure }: ReadoutProps) {
  // "0 jobs lost" would give away what the bet is about.
  const isQuestionOpen = useSession((state) => state.opened.question !== undefined && !hasBegun(state));
  if (!hasStatus && figure === 'none') return null;
  return (
    <section className={cx(styles.readout, figure === 'meters' && styles.withMeters)} aria-label="How it is doing">
      {figure === 'meters' ? <Scoreboard hasStatus={hasStatus} /> : hasStatus && <StatusLine />}
      {figure === 'headline' && !isQuestionOpen && <Headline />}
    </section>
  );
});

function Headline() {
  const headline = useHeadline(useIsPhone());
  // All digits are equally wide, so a running count needs no new fit.
  const ref = useTextFit(headline.replace(/\d/g, '0'));
  return (
    <p ref={ref} className={styles.headline}>
      {withNonBreakingSpaces(headline)}
    </p>
  );
}

/** Joins each number to the following word. */
const withNonBreakingSpaces = (text: string): string => text.replace(/(\d) (?=[a-z])/g, '$1\u00a0');
