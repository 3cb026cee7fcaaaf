import { useState } from 'react';
import { useStore } from 'zustand';
import { formatPlaybackClock } from '#common/format/clock.ts';
import { keepUnitsAttached } from '#common/format/units.ts';
import type { Session } from '#runs/playback/session.ts';
import type { FaultPlan, FaultStep } from '#worlds/common/programs/faultPlan.ts';
import { getTestKey } from '../../../state/ownTests.ts';
import { Button, formatCounted } from '../../../ui/index.ts';
import { useIsProjected } from '../../session/layout/useIsProjected.ts';
import type { PageStore } from '../pageStore.ts';
import { getHarm, hasStopped, type ProgramState } from '../programStore.ts';
import { moveFocus } from '../StepList.tsx';
import { useIsPageScrolling } from '../useIsPageScrolling.ts';
import { usePlayhead } from '../usePlayhead.ts';
import { isRunCurrent } from '../verdict.ts';
import styles from './Search.module.css';
import type { TestResult } from './searchStore.ts';

/** A longer list is folded beside the picture, so that the code has room. */
const MAX_ROWS = { laptop: 8, projector: 6 };

type Report = {
  readonly status: 'failed' | 'passed' | 'open';
  readonly headline: string;
  readonly detail?: string;
  /** Set if it fails. */
  readonly failure?: { readonly sentence: string; readonly steps: readonly FaultStep[] };
};

function describePass({ seeds }: Extract<TestResult, { kind: 'passed' }>, hasSearched: boolean): string {
  const advice = hasSearched ? '' : ' Your change may only have hidden the bug, so press “Find bugs” to search again.';
  return `We replayed its faults in ${formatCounted(seeds, 'run')}, each with different timing. Your code passed them all.${advice}`;
}

/** It has no count, because the list also has waits and what the servers did by themselves. */
const introduceSteps = ({ length }: readonly FaultStep[]): string =>
  length === 0 ? 'It doesn’t need any fault.' : 'Here’s what leads to it:';

function getReport(state: ProgramState, result: TestResult | undefined, hasSearched: boolean): Report | undefined {
  const { run, ranCode, planMistake } = state;
  const failed = result?.kind === 'failed' ? result : undefined;
  const isStaged = ranCode === undefined ? run !== undefined : isRunCurrent(state);
  if (isStaged ? getHarm(run) : failed) {
    const found = failed?.foundInRuns && `Found a bug in ${formatCounted(failed.foundInRuns, 'run')}.`;
    const steps = (isStaged ? run!.steps : failed!.failure.steps) ?? [];
    const { sentence } = isStaged ? getHarm(run)! : failed!.failure;
    const headline = found || (failed ? 'This run still fails.' : 'This run fails.');
    return { status: 'failed', headline, failure: { sentence, steps } };
  }
  if (ranCode === undefined || hasStopped(state)) return undefined;
  if (result?.kind === 'passed' && planMistake === undefined)
    return { status: 'passed', headline: 'This run no longer fails', detail: describePass(result, hasSearched) };
  if (result?.kind === 'skipped' || (isStaged && run?.limit !== undefined))
    return {
      status: 'open',
      headline: 'These faults can drive your code to one of our limits',
      detail: 'No check fails before the limit, but a bug may be what leads there.',
    };
  return result && { status: 'open', headline: 'Trying this run again, with different timing …' };
}

/** Takes the brief's place in a run that *Find bugs* has found: its steps while it fails, or else its retest. */
export function PlanReport({ store, plan }: { readonly store: PageStore; readonly plan: FaultPlan }) {
  const state = useStore(store);
  const result = useStore(store.bugSearch, ({ results }) => results[getTestKey(plan)]);
  const hasSearched = useStore(store.bugSearch, ({ search }) => search !== undefined);
  const isPageScrolling = useIsPageScrolling(store);
  const maxRows = MAX_ROWS[useIsProjected() ? 'projector' : 'laptop'];
  const [isUnfolded, setUnfolded] = useState(false);
  const report = getReport(state, result, hasSearched);
  if (report === undefined) return null;
  const { status, headline, detail, failure } = report;
  const steps = failure?.steps ?? [];
  const canFold = !isPageScrolling && steps.length > maxRows;
  return (
    <section className={styles.report} aria-label="Found run" data-status={status}>
      <div role="status">
        <h3>
          {headline} {failure && !isPageScrolling && introduceSteps(steps)}
        </h3>
        {/* On a phone, the verdict is below the list. */}
        {failure && isPageScrolling && <p>{`${keepUnitsAttached(failure.sentence)} ${introduceSteps(steps)}`}</p>}
        {detail && <p>{detail}</p>}
      </div>
      {steps.length > 0 && (
        <Steps
          steps={steps}
          shownCount={canFold && !isUnfolded ? maxRows - 1 : steps.length}
          session={state.stagedLevel === state.level ? state.session : undefined}
        />
      )}
      {canFold && (
        <Button kind="plain" size="small" aria-expanded={isUnfolded} onClick={() => setUnfolded(!isUnfolded)}>
          {isUnfolded ? 'Show less' : `Show the remaining ${steps.length - maxRows + 1}`}
        </Button>
      )}
    </section>
  );
}

type StepsProps = {
  readonly steps: readonly FaultStep[];
  readonly shownCount: number;
  readonly session: Session | undefined;
};

/** With a `session`, a step that has a time seeks there. */
function Steps({ steps, shownCount, session }: StepsProps) {
  const first = steps.findIndex(({ atMicros }) => atMicros !== undefined);
  const reached = usePlayhead(({ viewMicros }) =>
    steps.findLastIndex(({ atMicros }) => atMicros !== undefined && atMicros <= viewMicros),
  );
  const canSeek = session !== undefined && first >= 0;
  return (
    <ol
      className={styles.steps}
      aria-label="What leads to it"
      data-own-arrows=""
      onKeyDown={canSeek ? moveFocus : undefined}
    >
      {steps.slice(0, shownCount).map(({ atMicros, text, kind }, index) => {
        const content = (
          <>
            <small>{atMicros !== undefined && formatPlaybackClock(atMicros, 1)}</small>{' '}
            <span>{keepUnitsAttached(text)}</span>
          </>
        );
        return (
          <li key={index} data-kind={kind}>
            {canSeek && atMicros !== undefined ? (
              <button
                type="button"
                aria-current={index === reached ? 'step' : undefined}
                tabIndex={index === first ? 0 : -1}
                onClick={() => session.getState().lookAt(atMicros, '')}
              >
                {content}
              </button>
            ) : (
              <div>{content}</div>
            )}
          </li>
        );
      })}
    </ol>
  );
}
