import { type CaptionWindow, getCaptionWindows, joinWindows } from '#engine/narration/captionWindow.ts';
import type { Caption } from '#engine/narration/types.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { findFirstScriptDifference, haveSameStart } from '#engine/simulation/scenarios/runDifference.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { findCaptionAt } from './captionTrack.ts';
import { requestCaptions } from './requestCaptions.ts';

type NarratedWindow = {
  readonly window: CaptionWindow;
  readonly captions: readonly Caption[];
};

const isSameWindow = (a: CaptionWindow, b: CaptionWindow): boolean =>
  a.fromMicros === b.fromMicros && a.speed === b.speed;

/** The time before which two runs are the same. Their lengths don't matter, so an extension changes nothing. */
const getSharedUntilMicros = (a: Scenario, b: Scenario): Micros =>
  haveSameStart(a, b) ? (findFirstScriptDifference(a.script, b.script) ?? Number.POSITIVE_INFINITY) : 0;

/** The captions of a playground. A worker computes them for the windows around the playhead. */
export class PlaygroundCaptionTrack {
  private narrated: readonly NarratedWindow[] = [];
  /** Set while a request is pending. There is only one at a time, so that quick actions don't pile up in the worker. */
  private cancel: (() => void) | undefined;

  /** `onResponse` must call `at`, which also sends the next request. */
  constructor(
    /** The run that all of `narrated` are valid for. */
    private scenario: Scenario,
    private readonly onResponse: () => void,
  ) {}

  /** Returns the caption at the playhead. After an action there is none until its window has been narrated again. */
  at({ scenario, speed, viewMicros, pendingSeekMicros }: SessionState): Caption | undefined {
    if (scenario !== this.scenario) {
      const sharedUntilMicros = getSharedUntilMicros(this.scenario, scenario);
      this.narrated = this.narrated.filter(({ window }) => window.horizonMicros < sharedUntilMicros);
      this.scenario = scenario;
    }
    const needed = getCaptionWindows(scenario, speed, pendingSeekMicros ?? viewMicros);
    this.narrated = this.narrated.filter(({ window }) => needed.some((other) => isSameWindow(window, other)));
    const missing = needed.find((window) => !this.narrated.some((other) => isSameWindow(window, other.window)));
    if (missing !== undefined) this.request(missing);
    // An earlier window's last caption may have been replaced in the window that is still missing.
    if (missing === needed[0]) return undefined;
    const captions = this.narrated
      .toSorted((a, b) => a.window.fromMicros - b.window.fromMicros)
      .reduce<readonly Caption[]>((earlier, later) => joinWindows(earlier, later.captions, speed), []);
    return findCaptionAt(captions, viewMicros);
  }

  close(): void {
    this.cancel?.();
  }

  private request(window: CaptionWindow): void {
    if (this.cancel !== undefined || typeof Worker === 'undefined') return;
    this.cancel = requestCaptions(
      () => ({ kind: 'narrateWindow', scenario: this.scenario, window }),
      'windowNarrated',
      ({ scenario }, { captions }) => {
        this.cancel = undefined;
        if (captions !== undefined && window.horizonMicros < getSharedUntilMicros(scenario, this.scenario))
          this.narrated = [...this.narrated, { window, captions }];
        this.onResponse();
      },
    );
  }
}
