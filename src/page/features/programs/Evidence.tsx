import { type ReactNode, useLayoutEffect } from 'react';
import { useStore } from 'zustand';
import { formatPlaybackClock } from '#common/format/clock.ts';
import { keepUnitsAttached } from '#common/format/units.ts';
import { withDisplayNames } from '#engine/simulation/scenarios/names.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import { describeFailure } from '#runs/grader/programs/evidenceCards.ts';
import type { Selection } from '#runs/playback/types.ts';
import { type Harm, isFreePlay, type Program, showsOnlyTable } from '#worlds/common/programs/program.ts';
import { Button, CheckIcon, WarningIcon } from '../../ui/index.ts';
import { highlightStore } from '../session/highlightStore.ts';
import { useSession, useSessionStore } from '../session/useSession.ts';
import { useTool } from '../stage/tools/toolStore.ts';
import { useClickVerb } from '../stage/tools/useToolInstruction.ts';
import { Counts } from './Counts.tsx';
import styles from './Evidence.module.css';
import { ExampleNotice } from './LevelQuestion.tsx';
import { areRulesHidden, getShownTask } from './opening.ts';
import type { RunStore } from './pageStore.ts';
import { findStagedQuestion, type ProgramState, showsExample } from './programStore.ts';
import { AllStepsButton, StepList } from './StepList.tsx';
import { useDiagnosis } from './useDiagnosis.ts';
import { listOwnMoments, useEvidence } from './useEvidence.ts';
import { useIsPageScrolling } from './useIsPageScrolling.ts';
import {
  describeForecast,
  describeVerdict,
  findPattern,
  getVerdict,
  getWaitingVerdict,
  isRunCurrent,
  type Verdict,
} from './verdict.ts';

const describeSelection = (world: World, { kind, id }: Selection): string =>
  kind === 'item' ? `Calls about job ${id}` : `Calls made by ${withDisplayNames(world, id)}`;

/** The old recording can't say how the run ends after a new action. A failure stays, so that its steps don't flicker. */
function getShownVerdict(program: Program, state: ProgramState): Verdict {
  const recorded = getVerdict(program, state);
  return state.isActionPending && recorded.kind !== 'failed' ? getWaitingVerdict(state) : recorded;
}

/** A graded run that passes still shows as failed if the code fails an earlier level. */
function getStatus(verdict: Verdict, ownFaultCount: number): Verdict['kind'] {
  const hasRegression = verdict.kind === 'passed' && verdict.regression !== undefined;
  return hasRegression && ownFaultCount === 0 ? 'failed' : verdict.kind;
}

/** The verdict on the run, with the calls that were measured for it. `children` stand between the two. */
export function Evidence({ store, children }: { readonly store: RunStore; readonly children: ReactNode }) {
  const { world, select } = useSessionStore().getState();
  const state = useStore(store);
  const isPageScrolling = useIsPageScrolling(store);
  const hasHandlers = store.program.library !== undefined;
  const { scenario } = state.run!;
  const verdict = getShownVerdict(store.program, state);
  const harm = verdict.kind === 'failed' ? verdict.harm : undefined;
  const diagnosis = useDiagnosis(store);
  const selection = useSession((session) => session.selection);
  const ownFaultCount = useSession((session) => listOwnMoments(session).length);
  const evidence = useEvidence(state.run!, selection, harm);
  useLayoutEffect(() => {
    highlightStore.setState({ caption: harm?.sentence });
    return () => highlightStore.setState({ caption: undefined });
  }, [harm]);

  const status = selection ? 'open' : getStatus(verdict, ownFaultCount);
  const showsForecast = ownFaultCount > 0 && !selection && isRunCurrent(state) && !state.isActionPending;
  const isAsking = areRulesHidden(state) && findStagedQuestion(state) !== undefined && ownFaultCount === 0;
  function getSummary(): string {
    if (harm !== undefined) return describeFailure(harm.sentence, evidence?.crash);
    if (isAsking && verdict.kind === 'open' && !isPageScrolling)
      return 'Watch the run. A question follows when it fails.';
    const summary = describeVerdict(verdict, state.level, ownFaultCount, !hasHandlers);
    if (!isPageScrolling) return summary;
    // The task and the pattern can be below the fold.
    if (verdict.kind === 'open' && ownFaultCount === 0)
      return diagnosis ?? getShownTask(state).brief.replaceAll('`', '');
    const pattern = findPattern(store.program, state);
    return pattern?.name === undefined ? summary : `${summary} Pattern: ${pattern.name}.`;
  }
  const sentence = selection ? describeSelection(world, selection) : getSummary();
  const canKill = state.ranCode !== undefined && !state.isDisconnected;
  const hasSteps = evidence !== undefined && evidence.cards.length > 0;
  return (
    <section className={styles.evidence} aria-label="What happened">
      {showsExample(state) && <ExampleNotice store={store} />}
      <div className={styles.head}>
        <p role="status" data-status={status}>
          {status === 'failed' && <WarningIcon />}
          {status === 'passed' && <CheckIcon />}
          <span>
            {keepUnitsAttached(sentence)}
            {showsForecast && (
              <span className={styles.forecast}> {keepUnitsAttached(describeForecast(state.run!))}</span>
            )}
          </span>
        </p>
        {!isFreePlay(state.level) && (
          <small>{ownFaultCount > 0 ? 'Not graded' : `Run ${scenario.seed} of ${state.level.seedCount}`}</small>
        )}
        {hasSteps && <AllStepsButton caption={sentence} steps={evidence} />}
        {selection && (
          <Button size="small" onClick={() => select(undefined)}>
            Close
          </Button>
        )}
      </div>
      {children}
      <Calls
        evidence={evidence}
        harm={evidence?.harmMicros === undefined ? undefined : harm}
        hasHandlers={hasHandlers}
        isActionPending={state.isActionPending}
      />
      {evidence === undefined && !showsExample(state) && !isAsking && canKill && (
        <KillInstruction hasHandlers={hasHandlers} />
      )}
    </section>
  );
}

type CallsProps = {
  readonly evidence: ReturnType<typeof useEvidence>;
  /** Set if the evidence is about it, and not about the user's selection or action. */
  readonly harm: Harm | undefined;
  readonly hasHandlers: boolean;
  readonly isActionPending: boolean | undefined;
};

function Calls({ evidence, harm, hasHandlers, isActionPending }: CallsProps) {
  const steps = harm && showsOnlyTable(harm) ? undefined : evidence;
  const noCalls =
    harm?.subject && !hasHandlers
      ? `Up to this point, the program hadn’t made any calls about ${harm.subject}.`
      : 'There are no calls to show.';
  return (
    <>
      {steps?.fromMicros !== undefined && (
        <p className={styles.since}>Since your action at {formatPlaybackClock(steps.fromMicros, 1)}:</p>
      )}
      <div className={styles.body}>
        {harm?.table && <Counts table={harm.table} />}
        {steps && steps.cards.length > 0 && <StepList steps={steps} />}
        {steps?.cards.length === 0 && !isActionPending && <p className={styles.empty}>{noCalls}</p>}
      </div>
    </>
  );
}

function KillInstruction({ hasHandlers }: { readonly hasHandlers: boolean }) {
  const verb = useClickVerb();
  const showsMessages = useSession(({ stageView }) => stageView === 'messages');
  const tool = useTool();
  if (showsMessages || (tool !== 'kill' && tool !== 'inspect')) return null;
  const purpose = tool === 'kill' ? 'to kill it' : 'to open its card, where you can kill it';
  return (
    <p className={styles.empty}>
      {hasHandlers
        ? `${verb} a server in the picture ${purpose}, and see what the others do.`
        : `${verb} a process’s name in the picture ${purpose}. If it runs your code, you’ll see where it stops.`}
    </p>
  );
}
