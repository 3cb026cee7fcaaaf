import { useId, useLayoutEffect, useRef } from 'react';
import { formatCounted } from '#common/format/format.ts';
import { type Diagnosis, type Fix, formatFailureName } from '#engine/narration/fix.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { OnCallQuery } from '../../../state/sidePanel/runAnalysisQuery.ts';
import { closeRunAnalysis } from '../../../state/sidePanel/sidePanel.ts';
import { Button, CloseIcon, IconButton, useEscape, VisuallyHidden } from '../../../ui/index.ts';
import { useIsSharedRun, useSession, useSessionStore } from '../../session/useSession.ts';
import { compareWithFix, FIXED_SIDE } from './compareWithFix.ts';
import { DeadlineBand } from './DeadlineBand.tsx';
import { describeError } from './describeError.ts';
import { CauseAndFixes, FixList, OtherFailures, PastActions } from './diagnosisParts.tsx';
import { FailureName } from './FailureName.tsx';
import { FixCard } from './FixCard.tsx';
import styles from './OnCallResult.module.css';
import { describeAttempt, findPlayerMicros } from './onCallAttempt.ts';
import type { RunAnalysisProps } from './types.ts';

/** The result of an on-call round: the player's changes, then the failure and its fixes, each with its deadline. */
export function OnCallResult({ query, onOpen }: RunAnalysisProps & { readonly query: OnCallQuery }) {
  const { report, state, run, attempt } = query;
  const session = useSessionStore();
  const world = useSession((state) => state.world);
  const player = useIsSharedRun() ? 'The room' : 'You';
  const titleId = useId();
  const section = useRef<HTMLElement>(null);
  useEscape(closeRunAnalysis);
  useLayoutEffect(() => {
    section.current!.focus({ preventScroll: true });
    section.current!.scrollIntoView?.({ block: 'start' });
  }, []);

  const { failures = [], actions = [], playerFixes = [] } = report ?? {};
  const [first, ...others] = failures;
  const played = [...playerFixes, ...actions.filter((fix) => findPlayerMicros(fix, attempt) !== undefined)];
  const otherActions = actions.filter((fix) => !played.includes(fix));
  const outcome = describeAttempt(attempt, state === 'over' ? played : undefined, world, player);
  const untilMicros = msToMicros(run.untilMs);
  const period = { knownMicros: untilMicros, untilMicros };
  const tryFix = (fix: Fix) => onOpen(compareWithFix(run, fix), session.getState().viewMicros, FIXED_SIDE);
  const renderFix = (fix: Fix) => (
    <FixCard fix={fix} onPress={() => tryFix(fix)}>
      {fix.deadline && (
        <DeadlineBand
          deadline={fix.deadline}
          violationMicros={attempt.violationMicros}
          playerMicros={played.includes(fix) ? findPlayerMicros(fix, attempt) : undefined}
        />
      )}
    </FixCard>
  );
  return (
    <section ref={section} className={styles.results} aria-labelledby={titleId} tabIndex={-1}>
      <div className={styles.head}>
        <h2 id={titleId}>{outcome.title}</h2>
        <Button size="small" onClick={attempt.retry}>
          Try again
        </Button>
        <IconButton label="Close" size="small" icon={<CloseIcon />} onClick={closeRunAnalysis} />
      </div>
      <p>{outcome.sentence}</p>
      <FixList fixes={played} renderFix={renderFix} />
      {first && (
        <>
          <p className={styles.eyebrow}>If nobody acts</p>
          <FailureName diagnosis={first} />
          <CauseAndFixes diagnosis={first} period={period} renderFix={renderFix} />
        </>
      )}
      <OtherFailures diagnoses={others} period={period} renderFix={renderFix} />
      <PastActions actions={otherActions} isOpen renderFix={renderFix} />
      <p role="status" className={styles.status}>
        {first && <VisuallyHidden>{`${outcome.title}. ${summarize(first)}`}</VisuallyHidden>}
        <span>{describeProgress(query)}</span>
      </p>
    </section>
  );
}

/** What screen readers announce when the answer arrives. */
function summarize(diagnosis: Diagnosis): string {
  const { harm, fixes } = diagnosis;
  const name = formatFailureName(diagnosis);
  const count = fixes.length === 0 ? 'No fix' : formatCounted(fixes.length, 'fix', 'fixes');
  return [name && `${name}.`, harm, `${count}. `].filter(Boolean).join(' ');
}

function describeProgress(query: OnCallQuery): string {
  const { report, state } = query;
  if (state === 'failed') return describeError(query);
  if (report === undefined) return 'Looking for the cause …';
  return state === 'looking' ? 'Looking for what an operator could have done …' : '';
}
