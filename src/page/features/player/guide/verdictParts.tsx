import type { ReactNode } from 'react';
import type { RunVerdict } from '#engine/curriculum/verdict.ts';
import type { WhySubject } from '#engine/narration/why.ts';
import { isRound } from '../../../state/gameRound.ts';
import { CheckIcon, cx, WarningIcon } from '../../../ui/index.ts';
import { askWhy } from '../../session/askWhy.ts';
import { useSecondSession } from '../../session/useSecondSession.ts';
import { useSessionStore } from '../../session/useSession.ts';
import { PanelLink } from './PanelLink.tsx';
import styles from './text.module.css';

/** A run's result, in a few words. */
type BadgeProps = {
  readonly tone: RunVerdict['tone'];
  /** A bad result is orange only if it violates a guarantee. */
  readonly isViolation?: boolean;
  readonly children: ReactNode;
};

export function Badge({ tone, isViolation = false, children }: BadgeProps) {
  return (
    <strong
      className={cx(styles.result, tone === 'good' && styles.good, tone === 'bad' && isViolation && styles.broken)}
    >
      {tone === 'bad' && <WarningIcon size={16} />}
      {tone === 'good' && <CheckIcon size={16} />}
      <span>{children}</span>
    </strong>
  );
}

export function VerdictTitle({ badge, children }: { readonly badge?: ReactNode; readonly children: ReactNode }) {
  return (
    <div className={styles.outcome} data-verdict="">
      <h2 className={styles.title}>{children}</h2>
      {badge}
    </div>
  );
}

/** The invariants that are violated at the furthest moment of the run, or of either side of a comparison. */
export function useViolations() {
  const session = useSessionStore();
  return [session, useSecondSession(session)].flatMap((side) =>
    (side?.getState().frontier.invariants ?? []).flatMap(({ id, title, verdict }) =>
      verdict.kind === 'broken' ? [{ id, title, side: side! }] : [],
    ),
  );
}

type WhyLinkProps = {
  /** The run has no harm, unless it violates a guarantee. */
  readonly isHarmless?: boolean;
  /** The written verdict's tone, if the run has one. */
  readonly tone?: RunVerdict['tone'];
  readonly subject?: WhySubject | undefined;
};

/** Asks about the verdict's subject, or else about the first violation, or else about the run's worst harm. */
export function WhyLink({ isHarmless = false, tone, subject }: WhyLinkProps) {
  const session = useSessionStore();
  const [first] = useViolations();
  const isGame = isRound(session.getState().opened);
  if (first === undefined && (isHarmless || isGame)) return null;
  const side = first?.side ?? session;
  function ask() {
    if (subject === undefined) return askWhy(side, first ? { kind: 'promise', id: first.id } : { kind: 'run' });
    // A written verdict overrules the analysis, which counts even a normal failover's gap as a harm.
    const standsForRun = tone === 'bad' || (first !== undefined && tone !== 'good');
    // A verdict can come just before its subject is in the trace, such as a client that gives up.
    askWhy(session, subject, subject.kind === 'run' ? session.getState().untilMicros : undefined, { standsForRun });
  }
  return <PanelLink onPress={ask}>Why?</PanelLink>;
}
