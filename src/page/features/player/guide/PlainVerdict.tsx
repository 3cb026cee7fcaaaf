import type { ReactNode } from 'react';
import { getLogFindings } from '#engine/simulation/log-evidence/finding.ts';
import type { AnswerOption, Scenario } from '#engine/simulation/scenarios/types.ts';
import { useAuthoredText } from '../../session/useAuthoredText.ts';
import { useIsSharedRun, useSession } from '../../session/useSession.ts';
import { BetResult } from './BetResult.tsx';
import { KeepPlayingLink } from './KeepPlayingLink.tsx';
import styles from './text.module.css';
import { Badge, useViolations, WhyLink } from './verdictParts.tsx';

type PlainVerdictProps = {
  /** The scenario, if its answer holds for the run. */
  readonly answered: Scenario | undefined;
  /** The user has changed the run. */
  readonly isChanged: boolean;
  readonly bet: AnswerOption | undefined;
  /** On a projector: how the room has bet. */
  readonly roomResult?: ReactNode;
  /** A lesson's text for after the run. */
  readonly after: ReactNode;
  readonly links: ReactNode;
};

/** For a run without a written verdict: the answer to its question, or else its violated guarantees. */
export function PlainVerdict({ answered, isChanged, bet, roomResult, after, links }: PlainVerdictProps) {
  const changedTitle = useIsSharedRun() ? 'The changed run' : 'Your changed run';
  const answerText = useAuthoredText('answers');
  const right = answered?.answers?.find((answer) => answer.right);
  const titles = [...new Set(useViolations().map(({ title }) => title))];
  const undecided = useSession(({ scenario, frontier }) =>
    getLogFindings(scenario).length > 0
      ? frontier.invariants.find(({ verdict }) => verdict.kind === 'unknown')?.title
      : undefined,
  );
  return (
    <>
      {answered && right ? (
        <>
          <h2 className={styles.title}>The result</h2>
          <BetResult scenario={answered} bet={bet} />
          {roomResult}
          {right.because && (
            <p className={styles.prose} {...answerText}>
              {right.because}
            </p>
          )}
        </>
      ) : (
        <>
          <p className={styles.outcome}>
            {titles.length === 0 && undecided ? (
              <Badge tone="bad">{`“${undecided}” is undecided`}</Badge>
            ) : (
              <Badge tone={titles.length === 0 ? 'good' : 'bad'} isViolation>
                {titles.length === 0 ? 'No guarantee violated' : `${titles.length} violated`}
              </Badge>
            )}
          </p>
          <h2 className={styles.title}>{isChanged ? changedTitle : 'The run has ended'}</h2>
          {titles.length > 0 && (
            <div className={styles.prose}>
              {/* Alone, a title such as "No job is lost" reads as the result. */}
              <p className={styles.violated}>
                {titles.length === 1 ? 'This guarantee was violated:' : 'These guarantees were violated:'}
              </p>
              <ul aria-label="Violated guarantees">
                {titles.map((title) => (
                  <li key={title}>{title}</li>
                ))}
              </ul>
            </div>
          )}
        </>
      )}
      {after && <div className={styles.prose}>{after}</div>}
      <div className={styles.links}>
        <WhyLink />
      </div>
      <div className={styles.links}>
        <KeepPlayingLink />
        {links}
      </div>
    </>
  );
}
