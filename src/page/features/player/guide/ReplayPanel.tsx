import { useEffect, useEffectEvent, useMemo } from 'react';
import type { Phase } from '#engine/curriculum/step.ts';
import { getPageAddress } from '#engine/failures/pageId.ts';
import { type JsonObject, sortedJson } from '#engine/simulation/scenarios/json.ts';
import type { ReplayKind } from '#tools/config-check/replayTexts.ts';
import { REPLAY_VERDICTS } from '#tools/config-check/replayVerdicts.ts';
import { useReplayOrigin } from '../../../state/replayOrigin.ts';
import { to } from '../../../state/route.ts';
import { hasBegun } from '../../../state/runProgress.ts';
import { cx } from '../../../ui/index.ts';
import { type PanelAction, usePanelControls } from '../../lessons/panelStore.ts';
import { useSession, useSessionStore } from '../../session/useSession.ts';
import { useStepEvidence } from '../../views/evidenceStore.ts';
import { KeepPlayingLink } from './KeepPlayingLink.tsx';
import { PanelRecipe } from './PanelRecipe.tsx';
import styles from './text.module.css';
import { usePlaybackAction } from './usePlaybackAction.tsx';
import { useRunPhase } from './useRunPhase.ts';
import { useVerdictStage } from './useVerdictStage.ts';
import { Badge, VerdictTitle, WhyLink } from './verdictParts.tsx';

type ReplayPanelProps = {
  readonly kind: ReplayKind;
  readonly watchAgain: PanelAction;
  readonly onPhase: (phase: Phase) => void;
};

/** Leads to the form as the user left it, or else to one that is filled from the replay. A run without a finding leads to the empty form. */
function useBackAction(finding: JsonObject | undefined): PanelAction {
  const origin = useReplayOrigin((state) => state.origin);
  if (finding === undefined) return { label: 'Check your configuration', onPress: () => location.assign(to.check()) };
  const isFromForm = origin !== undefined && sortedJson(origin.finding) === sortedJson(finding);
  return {
    label: 'Back to the finding',
    onPress() {
      useReplayOrigin.setState(isFromForm ? { returnsTo: origin.findingId } : { linked: finding, origin: undefined });
      location.assign(isFromForm ? origin.href : to.check());
    },
  };
}

/** The replay of a configuration's finding or fix. It must be remounted for each run. */
export function ReplayPanel({ kind, watchAgain, onPhase }: ReplayPanelProps) {
  const session = useSessionStore();
  const { title, watch, finding } = useSession((state) => state.opened);
  const isStarted = useSession(hasBegun);
  const run = useRunPhase('bet');
  const phase = run.phase === 'verdict' ? 'verdict' : 'run';
  const reportPhase = useEffectEvent(onPhase);
  useEffect(() => reportPhase(phase), [phase]);

  const { finished } = run;
  const end = useMemo(() => finished && session.getState().frontier, [finished, session]);
  const verdict = useMemo(() => end && REPLAY_VERDICTS[kind]((id) => end.metrics.get(id)?.value ?? 0), [end, kind]);
  useStepEvidence(verdict?.evidence, end?.atMicros);
  const stage = useVerdictStage({ ...run, phase }, { hasMoment: false, hasEvidence: true, opensAtVerdict: true });
  const playback = usePlaybackAction();
  const backAction = useBackAction(finding);
  usePanelControls({
    layout: stage.showsTimeline ? 'run' : 'text',
    primary: phase === 'run' ? playback.action : stage.showsTimeline ? stage.showVerdict : backAction,
    back: phase === 'run' ? backAction : watchAgain,
  });

  if (stage.showsTimeline)
    return (
      <p className={cx(styles.muted, styles.overTimeline)} data-optional="">
        {title}
      </p>
    );
  if (verdict === undefined)
    return (
      <>
        <h2 className={styles.question}>{title}</h2>
        {/* A replay has no bet, so the status line has the hint only until the start. */}
        {isStarted && <p className={styles.prose}>{watch}</p>}
      </>
    );
  const { hasFailed, failure, text } = verdict;
  return (
    <>
      <VerdictTitle
        badge={
          <Badge tone={hasFailed ? 'bad' : 'good'} isViolation>
            {hasFailed ? 'Fails' : 'Holds'}
          </Badge>
        }
      >
        {verdict.title}
      </VerdictTitle>
      <div className={styles.prose} role="status">
        <p>{text}</p>
        {hasFailed && (
          <p>
            Known as: <a href={getPageAddress(failure.pageId)}>{failure.name}</a>
          </p>
        )}
      </div>
      <div className={styles.links}>
        {hasFailed && <WhyLink />}
        <KeepPlayingLink />
      </div>
      {!hasFailed && verdict.code && <PanelRecipe source={verdict.code} isFolded />}
    </>
  );
}
