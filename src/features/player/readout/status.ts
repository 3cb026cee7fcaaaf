import type { Phase } from '../../../curriculum/step.ts';
import { getSampleMicros } from '../../../playback/alarms.ts';
import type { MetricSample } from '../../../playback/metricSamples.ts';
import type { Session } from '../../../playback/session.ts';
import type { SessionState } from '../../../playback/types.ts';
import { isOnCall } from '../../../simulation/scenarios/onCall.ts';
import { isPlaygroundPreset } from '../../../simulation/scenarios/playgroundPreset.ts';
import { hasBet } from '../../../state/bets.ts';
import { isRound } from '../../../state/gameRound.ts';
import { hasBegun } from '../../../state/runProgress.ts';
import { isChangedRun } from '../../../state/scenarioChanges.ts';
import { lazyModule } from '../../../ui/index.ts';
import { worldLoaders } from '../../../worlds/registry/loaders.ts';
import type { CurrentHarm } from '../../panels/currentHarms.ts';
import type { TwinReading } from '../../panels/twin/twinReading.ts';
import { readTwin } from '../../panels/twin/useTwin.ts';
import { type PlaygroundStatus, RECENT_SAMPLES } from './meters.ts';
import { getPlaygroundReading } from './usePlaygroundReading.ts';

export type Status =
  /** Naming the harm, or its absence, could give away an answer. */
  | { readonly kind: 'undecided' }
  /** Not known until a long seek has ended, or the harm rules have loaded. */
  | { readonly kind: 'seeking' | 'loading' }
  /** The scenario's verdict names a harm that neither detector measures, so “No harm” would contradict it. */
  | { readonly kind: 'unmeasured' }
  | ({ readonly kind: 'alarm' } & PlaygroundStatus)
  | ({ readonly kind: 'harm' } & CurrentHarm)
  /** Any harm is old, so the twin's sentence has the line to itself. */
  | { readonly kind: 'twin' }
  | { readonly kind: 'calm' };

/** Each world's harm rules, by world id. The first picture doesn't need them. */
export const harmFinders = new Map(
  Object.entries(worldLoaders).map(([worldId, { outcome }]) => [
    worldId,
    lazyModule(async () => {
      const [{ harmRules, verdicts }, { findCurrentHarms }] = await Promise.all([
        outcome(),
        import('../../panels/currentHarms.ts'),
      ]);
      return (session: Session, since?: MetricSample): Status => {
        const [worst] = findCurrentHarms(session, harmRules, since);
        if (worst !== undefined) return { kind: 'harm', ...worst };
        const { opened, scenario, isPlayground } = session.getState();
        const hasVerdict = !isPlayground && scenario.compare === undefined && !isChangedRun(opened, scenario);
        return { kind: hasVerdict && verdicts[opened.preset ?? '']?.tone === 'bad' ? 'unmeasured' : 'calm' };
      };
    }),
  ]),
);

/** Whether a run has yet to start, or its bet, round or goal has yet to reach the guide's verdict. */
export function isRunUndecided(state: SessionState, phase: Phase | undefined, task?: 'goal' | 'choice'): boolean {
  const { isPlayground, opened, scenario } = state;
  if (isPlayground) return false;
  // After a wrong option, *Why?* would name the right one.
  if (!hasBegun(state) || task === 'choice') return true;
  return phase !== 'verdict' && (task === 'goal' || isRound(opened) || isOnCall(opened) || hasBet(opened, scenario));
}

/** The status of one side at its playhead. The alarms know what has just happened, and the harm rules what has lasted. */
export function readStatus(side: Session, isUndecided: boolean): Status {
  const state = side.getState();
  if (isUndecided) return { kind: 'undecided' };
  if (state.pendingSeekMicros !== undefined) return { kind: isUntouchedPlayground(state) ? 'calm' : 'seeking' };
  const { status } = getPlaygroundReading(side);
  if (status !== undefined) return { kind: 'alarm', ...status };
  const findHarms = harmFinders.get(state.world.id)?.get();
  if (findHarms === undefined) return { kind: isUntouchedPlayground(state) ? 'calm' : 'loading' };
  const twin = readTwin(side);
  const found = findHarms(side, twin && getRecentSample(twin, state));
  return twin === undefined || found.kind === 'harm' ? found : { kind: 'twin' };
}

/** The sample after which a harm is news: as far back as an alarm looks, or where the twin ended. */
function getRecentSample({ samples }: TwinReading, { scenario, viewMicros }: SessionState): MetricSample {
  const fromMicros = viewMicros - RECENT_SAMPLES * getSampleMicros(scenario);
  return samples.find(({ atMicros }) => atMicros >= fromMicros) ?? samples.at(-1)!;
}

/** Playgrounds are built to be healthy, so the first visit says so without waiting for a seek or the harm rules. */
const isUntouchedPlayground = ({ opened, scenario }: SessionState): boolean =>
  isPlaygroundPreset(scenario) && scenario.script.length === 0 && !isChangedRun(opened, scenario);
