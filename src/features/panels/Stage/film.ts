import { type Comparison, createComparison } from '../../../playback/comparison.ts';
import { createSession, type Session, type SessionOptions } from '../../../playback/session.ts';
import type { Size } from '../../../scene/parts/box.ts';
import type { Stop } from '../../../simulation/scenarios/types.ts';
import { getWorldModule } from '../../../state/worldModules.ts';
import { type Caption, captionOf, drawFoot, FOOT_PX, heightOf } from './filmWords.ts';
import { createPane, type Pane } from './pane.ts';
import { createResolve } from './resolve.ts';

/** What is filmed: a run, and where the film begins. */
export type Filmed = Pick<SessionOptions, 'world' | 'scenario' | 'presetOf' | 'viewMicros'>;

/**
 * How wide the stage is that fills a picture of any size: the narrower, the larger is all that stands there. Two runs, and a cluster with
 * what is said of each server, need more room.
 */
const stageWidthOf = ({ scenario: { compare, world } }: Filmed): number =>
  compare !== undefined || world === 'replicated-queue' ? 800 : 640;

/** A run on a canvas of its own. The page's run stays where it is, and the screen's pixels play no part. */
export type Film = {
  readonly canvas: HTMLCanvasElement;
  /** What the run says of itself; only the film moves it. */
  readonly session: Session;
  /** Goes to a moment, and says there what somebody said, else what the run says. */
  lookAt(micros: number, said?: Pick<Stop, 'why' | 'at'>): Promise<void>;
  /** Lets it play for so much wall time, however long the machine takes over it. */
  advance(wallMs: number): void;
  /** `light`: how bright those are whom the remark doesn't mean, from 0 to 1. */
  draw(light?: number): void;
  end(): void;
};

/** While it goes far, the page gets a turn after so much work. */
const TURN_MS = 30;
const DIM = 0.3;

/**
 * Opens a film of so many pixels. Where it `plays`, it keeps the room that its longest remark needs, so that the stage stays where it is; else only the
 * room for what is said at its moment.
 */
export async function createFilm(
  filmed: Filmed,
  { width: widthPx, height: heightPx }: Size,
  plays = false,
): Promise<Film> {
  const { drawing: stage } = await getWorldModule(filmed.world.id).load();
  // A run that plays is never slow: each frame shows its moment. On the way to a moment the page wants its turns.
  let isOnItsWay = true;
  const now = () => (isOnItsWay ? performance.now() : 0);
  const session = createSession({ ...filmed, now });
  const comparison = createComparison(session, { now });

  const probe = document.body.appendChild(document.createElement('span'));
  probe.hidden = true;
  const { resolve } = createResolve(probe);
  const canvas = document.createElement('canvas');
  [canvas.width, canvas.height] = [widthPx, heightPx];
  const brush = canvas.getContext('2d', { willReadFrequently: plays })!;
  const width = stageWidthOf(filmed);
  const ratio = widthPx / width;
  const height = heightPx / ratio;

  let wallMs = 0;
  let panes: readonly Pane[] = [];
  let roomFor: number | undefined;

  const captionHere = (): Caption | undefined => {
    const { stoppedBecause } = session.getState();
    return stoppedBecause === undefined ? undefined : captionOf(brush, stoppedBecause, width, resolve);
  };
  const roomOf = (caption: Caption | undefined): number => {
    const later = plays ? session.getState().stops : [];
    const all = [caption, ...later.map(({ why }) => captionOf(brush, why, width, resolve))];
    return Math.max(...all.map(heightOf));
  };

  async function arrive(): Promise<void> {
    isOnItsWay = true;
    for (;;) {
      const going = sessionsOf(session, comparison).filter((one) => one.getState().goingMicros !== undefined);
      if (going.length === 0) break;
      await new Promise((done) => setTimeout(done));
      for (const one of going) one.getState().advance(0, TURN_MS);
    }
    isOnItsWay = false;
    const words = [session.getState().stoppedBecause, ...session.getState().stops.map(({ why }) => why)].join('');
    await Promise.all(['words', 'numbers'].map((font) => loadFont(resolve(`var(--font-${font})`), words)));
  }
  await arrive();

  return {
    canvas,
    session,
    async lookAt(micros, said) {
      const { seek, lookAt } = session.getState();
      if (said === undefined) seek(micros);
      else lookAt(micros, said.why, said.at);
      await arrive();
    },
    advance(passedMs) {
      wallMs += passedMs;
      comparison.playable.getState().advance(passedMs);
    },
    draw(light = DIM) {
      const caption = captionHere();
      const foot = FOOT_PX + roomOf(caption);
      if (foot !== roomFor) {
        roomFor = foot;
        const sides = sessionsOf(session, comparison);
        const room = { width: width / sides.length, height: height - foot };
        panes = sides.map((side) => createPane(side, stage, { size: room, ratio }, resolve, () => wallMs));
      }
      brush.setTransform(ratio, 0, 0, ratio, 0, 0);
      brush.globalAlpha = 1;
      brush.fillStyle = resolve('var(--surface)');
      brush.fillRect(0, 0, width, height);
      for (const [place, pane] of panes.entries()) {
        brush.save();
        brush.translate((place * width) / panes.length, 0);
        pane.draw(brush, light);
        brush.restore();
      }
      drawFoot(brush, { width, height }, session.getState(), caption, resolve);
    },
    end: () => probe.remove(),
  };
}

const sessionsOf = (first: Session, comparison: Comparison): readonly Session[] => {
  const { second } = comparison.getState();
  return second === undefined ? [first] : [first, second];
};

/** Whatever letters are in the text: a font comes in parts. */
async function loadFont(family: string, text: string): Promise<void> {
  await document.fonts?.load(`600 16px ${family}`, `Aa1${text}`);
}
