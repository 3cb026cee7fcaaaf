import type { Caption, Narration, NarrationOptions } from '#engine/narration/types.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import type { Scenario, SideName, World } from '#engine/simulation/scenarios/types.ts';
import type { Session } from '#runs/playback/session.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { hasBegun } from '../../../state/runProgress.ts';
import { requestCaptions } from './requestCaptions.ts';

type Narrate = (scenario: Scenario, world: World, options: NarrationOptions) => Narration;

/** Main-thread fallback for environments without workers. Set by `loadNarration`. */
let narrateOnMainThread: Narrate | undefined;
export const loadNarration = async (): Promise<void> => {
  narrateOnMainThread = (await import('#runs/analysis/narrate.ts')).narrateWithinLimit;
};

type NarrationRequest = Pick<SessionState, 'scenario' | 'speed' | 'isAutoSpeed'>;

/** Delay before prefetching the captions: after the stage has rendered, but usually before the user presses Play. */
const PREFETCH_DELAY_MS = 800;

const isSameRequest = (a: NarrationRequest | undefined, b: NarrationRequest): boolean =>
  a?.scenario === b.scenario && a.speed === b.speed && a.isAutoSpeed === b.isAutoSpeed;

/** The latest caption that has begun, unless it has ended. */
export function findCaptionAt(captions: readonly Caption[], micros: Micros): Caption | undefined {
  const last = captions.findLast(({ atMs }) => msToMicros(atMs) <= micros);
  return last !== undefined && micros < msToMicros(last.untilMs) ? last : undefined;
}

/**
 * The current run's captions, computed in advance by a worker, and again after an edit or a change of speed. It passes
 * the run's slowdowns on to the session, whose subscribers thereby learn of the new captions too.
 */
export class CaptionTrack {
  private loaded: { readonly request: NarrationRequest; readonly captions: readonly Caption[] } | undefined;
  /** Set while a request is pending. There is only one at a time, so that quick edits don't pile up in the worker. */
  private cancel: (() => void) | undefined;
  private prefetchTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly session: Session,
    /** Narrates this side of a comparison as a run of its own, so that no caption or slowdown is about the other. */
    private readonly soleSide?: SideName,
  ) {}

  /** Returns the caption at the playhead. After an edit there is none until the new run has been narrated. */
  at(state: SessionState): Caption | undefined {
    if (hasBegun(state)) this.refresh();
    else if (!isSameRequest(this.loaded?.request, state)) this.schedulePrefetch();
    if (this.loaded?.request.scenario !== state.scenario) return undefined;
    return findCaptionAt(this.loaded.captions, state.viewMicros);
  }

  close(): void {
    clearTimeout(this.prefetchTimer);
    this.cancel?.();
  }

  private schedulePrefetch(): void {
    clearTimeout(this.prefetchTimer);
    this.prefetchTimer = setTimeout(() => this.refresh(), PREFETCH_DELAY_MS);
  }

  private refresh(): void {
    const { world, scenario, speed, isAutoSpeed, isPlayground } = this.session.getState();
    // The playground may have opened since the prefetch was scheduled.
    if (isPlayground) return;
    const request = { scenario, speed, isAutoSpeed };
    if (this.cancel !== undefined || isSameRequest(this.loaded?.request, request)) return;
    if (typeof Worker !== 'undefined') this.requestFromWorker();
    else if (narrateOnMainThread !== undefined)
      this.accept(request, narrateOnMainThread(this.getNarratedRun(scenario), world, { speed, isAuto: isAutoSpeed }));
  }

  private getNarratedRun(scenario: Scenario): Scenario {
    return this.soleSide === undefined ? scenario : getSideScenario(scenario, this.soleSide);
  }

  private requestFromWorker(): void {
    let request: NarrationRequest;
    this.cancel = requestCaptions(
      () => {
        const { scenario, speed, isAutoSpeed } = this.session.getState();
        request = { scenario, speed, isAutoSpeed };
        return { kind: 'narrate', scenario: this.getNarratedRun(scenario), speed, isAuto: isAutoSpeed };
      },
      'narrated',
      (_, narration) => {
        this.cancel = undefined;
        this.accept(request, narration);
      },
    );
  }

  private accept(request: NarrationRequest, { captions, slowdowns }: Narration): void {
    this.loaded = { request, captions };
    this.session.setState({ slowMotion: { scenario: request.scenario, slowdowns } });
  }
}
