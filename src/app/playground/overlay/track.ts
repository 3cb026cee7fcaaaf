import { askLab } from '../../../features/panels/labWorker.ts';
import type { Caption } from '../../../narration/commentator.ts';
import type { Session } from '../../../playback/session.ts';
import type { SessionState } from '../../../playback/types.ts';
import type { Micros } from '../../../simulation/kernel/types.ts';
import type { Scenario, World } from '../../../simulation/scenarios/types.ts';
import { isReplaced, NewVersion } from '../../../ui/index.ts';
import { keepTrying } from '../../../ui/keepTrying.ts';

type Narrate = (scenario: Scenario, world: World, speed: number) => readonly Caption[];

/** Where no worker can be made, a run is told in this thread, as soon as this part is here. */
let narrateHere: Narrate | undefined;
export const loadNarration = async (): Promise<void> => {
  narrateHere = (await import('../../../analysis/narrate.ts')).narrate;
};

type Wanted = Pick<SessionState, 'scenario' | 'untilMicros' | 'speed'>;

/** The stage comes first; then there is time to tell the run before somebody presses Play. */
const IDLE_MS = 800;

/** Speeds that differ by less change no pace. */
const SPEED_DIGITS = 2;
const isSame = (one: Wanted, other: Wanted): boolean =>
  one.scenario === other.scenario &&
  one.untilMicros === other.untilMicros &&
  one.speed.toPrecision(SPEED_DIGITS) === other.speed.toPrecision(SPEED_DIGITS);

/**
 * The captions of the present run, told beside the page. What is said never depends on what comes later, so the whole run can be
 * told in advance; after a change it is told again, and what was said up to the change stays as it was.
 */
export class Track {
  private captions: readonly Caption[] = [];
  private wanted: Wanted | undefined;
  private unhear = () => {};
  private readonly early: ReturnType<typeof setTimeout>;

  constructor(
    private readonly session: Session,
    /** New captions have come. */
    private readonly onTold: () => void,
  ) {
    this.early = setTimeout(() => this.at(session.getState()), IDLE_MS);
  }

  /** The caption that belongs to the moment in view. */
  at(state: SessionState): Caption | undefined {
    if (this.wanted === undefined || !isSame(this.wanted, state)) this.ask(state);
    const nowMs = state.viewMicros / 1_000;
    const last = this.captions.findLast(({ atMs }) => atMs <= nowMs);
    return last === undefined || last.untilMs < nowMs ? undefined : last;
  }

  /** Whether a caption tells what broke a promise at this moment. */
  tellsBreak(atMicros: Micros): boolean {
    return this.captions.some(({ brokeMicros }) => brokeMicros === atMicros);
  }

  close(): void {
    clearTimeout(this.early);
    this.unhear();
  }

  private ask({ scenario: whole, untilMicros, speed }: SessionState): void {
    this.wanted = { scenario: whole, untilMicros, speed };
    const scenario = { ...whole, untilMs: Math.round(untilMicros / 1_000) };
    if (typeof Worker === 'undefined') {
      const { world } = this.session.getState();
      this.captions = narrateHere?.(scenario, world, speed) ?? [];
      return;
    }
    this.unhear();
    let unhear = () => {};
    const narrate = () =>
      new Promise<readonly Caption[]>((resolve, reject) => {
        unhear = askLab({ kind: 'narrate', scenario, speed }, (message) => {
          unhear();
          if (message.kind === 'told') return resolve(message.captions);
          // What is known may be of the run before a change.
          this.take([]);
          isReplaced().then((is) => reject(is ? new NewVersion() : new Error('The run could not be told.')));
        });
      });
    const stop = keepTrying(narrate, (captions) => this.take(captions));
    this.unhear = () => {
      stop();
      unhear();
    };
  }

  private take(captions: readonly Caption[]): void {
    this.captions = captions;
    this.onTold();
  }
}
