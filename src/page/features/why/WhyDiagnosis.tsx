import { type ReactNode, useContext, useMemo } from 'react';
import { type Diagnosis, type Fix, listLeadingFixes } from '#engine/narration/fix.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import { isRound } from '../../state/gameRound.ts';
import { closeWhy } from '../../state/sidePanel/sidePanel.ts';
import type { WhyQuery } from '../../state/sidePanel/whyQuery.ts';
import { CanRevealAnswersContext } from '../session/answerReveal.ts';
import { useSessionStore } from '../session/useSession.ts';
import { compareWithFix, FIXED_SIDE } from './analysis/compareWithFix.ts';
import { DeadlineBand } from './analysis/DeadlineBand.tsx';
import {
  Advice,
  CauseAndFixes,
  Disclosure,
  FixList,
  FixPeriod,
  OtherFailures,
  PastActions,
} from './analysis/diagnosisParts.tsx';
import { FailureName } from './analysis/FailureName.tsx';
import { FixCard } from './analysis/FixCard.tsx';
import { performAt } from './analysis/performAt.ts';
import type { RunAnalysisProps } from './analysis/types.ts';
import styles from './Why.module.css';

type WhyDiagnosisProps = Pick<RunAnalysisProps, 'onOpen'> & {
  readonly query: WhyQuery;
  readonly isEmbedded: boolean;
  readonly steps: ReactNode;
  readonly minimalRun: ReactNode;
};

/** The body of *Why?* in a scenario: the failure's name, the steps and the leading fixes. The rest is folded under *More*. */
export function WhyDiagnosis({ query, isEmbedded, steps, minimalRun, onOpen }: WhyDiagnosisProps) {
  const { about, answer, isLoading, scenario, side, knownMicros } = query;
  const canRevealAnswers = useContext(CanRevealAnswersContext);
  const session = useSessionStore();
  // Decided once for each question, because a link to a time seeks back to before the run's outcome.
  // biome-ignore lint/correctness/useExhaustiveDependencies: see above.
  const isOutcomeKnown = useMemo(canRevealAnswers, [about]);
  // An embed has no bet to give away.
  const showsFixes = !isRound(scenario) && (isEmbedded || isOutcomeKnown);
  const [first, ...others] = (answer?.failures ?? []).map((found) => (showsFixes ? found : withoutFixes(found)));
  const leadingFixes = first ? listLeadingFixes(first) : [];
  const hasFix = leadingFixes.length > 0;
  // The failure's page would give the fix away. An embed has no Back, so its link opens a new tab.
  const nameProps = { hidesLink: !showsFixes, opensNewTab: isEmbedded };
  const period = { knownMicros, untilMicros: msToMicros(scenario.untilMs) };
  function perform({ commands }: Fix) {
    performAt(session, knownMicros, commands);
    closeWhy();
  }
  function compare(fix: Fix) {
    onOpen(compareWithFix(getSideScenario(scenario, side), fix), session.getState().frontierMicros, FIXED_SIDE);
    closeWhy();
  }
  const renderFix = (fix: Fix) => (
    <FixCard fix={fix} onPress={() => compare(fix)}>
      {fix.deadline && <DeadlineBand deadline={fix.deadline} />}
    </FixCard>
  );
  const pastActions = showsFixes ? (answer?.pastActions ?? []) : [];
  const action = showsFixes ? answer?.action : undefined;
  const actionCard = action && <FixCard fix={action} buttonLabel="Do it now" onPress={() => perform(action)} />;
  return (
    <>
      <div className={styles.result} aria-live="polite">
        {first && <FailureName diagnosis={first} {...nameProps} />}
        {answer && isLoading && !first && <p className={styles.pending}>Looking for the cause …</p>}
      </div>
      {steps}
      <div className={styles.result} aria-live="polite">
        {!hasFix && <Advice text={first?.advice} />}
        {hasFix ? (
          <>
            <FixPeriod period={period} />
            <FixList fixes={leadingFixes} renderFix={renderFix} />
          </>
        ) : (
          <>
            {actionCard}
            <PastActions actions={pastActions} isOpen={action === undefined} renderFix={renderFix} />
          </>
        )}
        {first && (
          // Without steps, the cause is the only explanation.
          <Disclosure summary="More" isOpen={answer?.steps.length === 0}>
            <div className={styles.result}>
              <CauseAndFixes
                diagnosis={withoutLeadingRemedies(first, leadingFixes)}
                period={period}
                renderFix={renderFix}
              />
              {hasFix && actionCard}
              {hasFix && <PastActions actions={pastActions} renderFix={renderFix} />}
              <OtherFailures diagnoses={others} period={period} {...nameProps} renderFix={renderFix} />
            </div>
          </Disclosure>
        )}
      </div>
      {answer && (first || !isLoading) && <div className={styles.next}>{minimalRun}</div>}
    </>
  );
}

/** Leaves out what stands above the fold. */
const withoutLeadingRemedies = (diagnosis: Diagnosis, leadingFixes: readonly Fix[]): Diagnosis => ({
  ...diagnosis,
  fixes: diagnosis.fixes.filter((fix) => !leadingFixes.includes(fix)),
  foldedFixes: diagnosis.foldedFixes.filter((fix) => !leadingFixes.includes(fix)),
  advice: leadingFixes.length === 0 ? undefined : diagnosis.advice,
});

const withoutFixes = (diagnosis: Diagnosis): Diagnosis => ({
  ...diagnosis,
  advice: undefined,
  fixes: [],
  foldedFixes: [],
  rejectedFixes: [],
});
