import type { Session } from '../../../playback/session.ts';
import type { Frame, SessionState, Told } from '../../../playback/types.ts';
import { msToMicros } from '../../../simulation/kernel/time.ts';
import { hasBegun } from '../../../state/isShown.ts';
import { formatDuration } from '../../../ui/index.ts';
import { type Captions, isHeld, type Line, nextCaption, SILENCE } from './nextCaption.ts';
import { Track } from './track.ts';

/** Two runs are compared where the old one had gone on for at least this long in front of the page after the change. */
const COMPARED_FROM_MS = 2_000;

/** No sentence can be read in less. */
const READ_LEAST_MS = 1_500;

/** How far the old run had come, and with what. */
type LeftRun = { readonly atMicros: number; readonly words: string };

/**
 * Tells a run in single sentences: what happened, which promise broke, why it pauses, and after a change in the past what
 * both runs came to. A job that somebody presses is answered at once, with the last that happened to it.
 */
export class Narrator {
  private captions: Captions = SILENCE;
  private before: SessionState;
  private left: LeftRun | undefined;
  /** What the commentator said last. */
  private telling: string | undefined;
  /** Promises whose breaking was told, or seen already when the scenario was opened. */
  private broken: ReadonlySet<string>;

  constructor(
    private readonly session: Session,
    /** More can be said now than when somebody looked last. */
    onMore: () => void = () => {},
    private readonly nowMs: () => number = () => performance.now(),
    private readonly track = new Track(session, onMore),
  ) {
    this.before = session.getState();
    // The run may have been opened at a remark.
    this.captions = { ...SILENCE, shown: stopOf(this.before, { stoppedBecause: undefined })[0] };
    this.broken = new Set(brokenIn(this.before.frame).map(({ id }) => id));
  }

  close(): void {
    this.track.close();
  }

  /** Looks at the session again, and answers what to say now. */
  look(): Line | undefined {
    const state = this.session.getState();
    const { before } = this;
    this.before = state;
    if (state.opened !== before.opened) {
      Object.assign(this, new Narrator(this.session, undefined, this.nowMs, this.track));
      return this.lineOf(state);
    }
    const news = [...this.newlyBroken(state, before), ...this.bothOutcomes(state, before), ...stopOf(state, before)];
    const hasMoved = state.viewMicros !== before.viewMicros;
    // What was said of a moment goes with it: a moment later it may be false.
    if (before.stoppedBecause !== undefined && state.stoppedBecause === undefined)
      if (this.captions.shown?.text === before.stoppedBecause) this.captions = { ...this.captions, shown: undefined };
    if (state.playing) {
      if (state.viewMicros < before.viewMicros) this.captions = SILENCE;
      this.captions = nextCaption(this.captions, news, this.nowMs());
    } else if (before.playing || news.length > 0) {
      // What stands on the stage when the run stops can be read, and its button pressed.
      const standing = isHeld(this.captions, this.nowMs()) ? this.captions.shown : undefined;
      const latest = [standing, ...this.captions.waiting, ...news].findLast((line) => line?.isNews);
      this.captions = { ...SILENCE, shown: latest };
    } else if (hasMoved || state.scenario !== before.scenario) this.captions = SILENCE;
    if (state.selection !== before.selection && state.selection?.kind === 'item') this.showJob(state.selection.id);
    return this.lineOf(state);
  }

  /** What came of the run goes first, then the commentator. */
  private lineOf(state: SessionState): Line | undefined {
    const { shown } = this.captions;
    if (shown !== undefined && (!state.playing || isHeld(this.captions, this.nowMs()))) return shown;
    if (!hasBegun(state)) return undefined;
    const caption = this.track.at(state);
    if (caption === undefined) return undefined;
    // One that has nearly gone when its place becomes free could not be read any more.
    const leftMs = (caption.untilMs - state.viewMicros / 1_000) / state.speed;
    if (state.playing && caption.text !== this.telling && leftMs < READ_LEAST_MS) return undefined;
    this.telling = caption.text;
    const { line, atMs, text, brokeMicros, isSilence } = caption;
    const broken = brokeMicros && brokenIn(state.frame).find((one) => one.atMicros === brokeMicros);
    return {
      id: `${line} ${atMs}`,
      text,
      // What to look at is no news.
      isEarlier: line !== 'watch' && !state.playing && msToMicros(atMs) < state.viewMicros,
      ...(isSilence && { about: { kind: 'noLeader' } }),
      ...(broken && { about: { kind: 'promise', id: broken.id } }),
    };
  }

  private showJob(itemId: number): void {
    const { tell, viewMicros } = this.session.getState();
    const last = tell({ itemId, untilMicros: viewMicros }).findLast(isWorthTelling);
    if (last === undefined) return;
    const { entry, sentence } = last;
    const side = firstSide(this.session.getState());
    const text = side === undefined ? sentence.text : `${side}: ${sentence.text}`;
    const isEarlier = entry.atMicros < viewMicros;
    const shown: Line = { id: entry.id, text, isEarlier, isNews: true, about: { kind: 'job', id: itemId } };
    this.captions = { shown, sinceMs: this.nowMs(), waiting: [] };
  }

  /** Only what breaks before one's eyes, each promise once, and only where no caption tells how. */
  private newlyBroken(state: SessionState, before: SessionState): readonly Line[] {
    const fresh = brokenIn(state.frame).filter(({ id }) => !this.broken.has(id));
    if (fresh.length > 0) this.broken = new Set([...this.broken, ...fresh.map(({ id }) => id)]);
    // Whoever goes to a later moment sees the promises as they are there.
    if (!state.playing && !before.playing) return [];
    const side = firstSide(state);
    return fresh
      .filter(({ atMicros }) => !this.track.tellsBreak(atMicros))
      .map(({ id, title }) => ({
        id,
        text: `A promise is broken${side === undefined ? '' : ` in “${side}”`}: “${title}”.`,
        isNews: true,
        about: { kind: 'promise', id },
      }));
  }

  /** Once the present run has come as far as the one that it left behind. */
  private bothOutcomes(state: SessionState, before: SessionState): readonly Line[] {
    if (state.runA !== before.runA) {
      const { atMicros } = before.frontier;
      const isLong = atMicros - state.viewMicros >= COMPARED_FROM_MS * 1_000 * state.speed;
      this.left =
        state.runA !== undefined && isLong ? { atMicros, words: outcomeOf(before, before.frontier) } : undefined;
    }
    const { left } = this;
    if (left === undefined || state.viewMicros < left.atMicros) return [];
    this.left = undefined;
    const now = outcomeOf(state, state.frame);
    // It may stand there while the run goes on, so it names its moment.
    const at = `At ${formatDuration(Math.round(left.atMicros / 100_000) * 100_000)}`;
    const text =
      now === left.words ? `${at}, both runs: ${now}.` : `${at}, this run: ${now}. The other run: ${left.words}.`;
    return [{ id: `both ${left.atMicros}`, text, isNews: true }];
  }
}

/** In a comparison, the name of the run that this session plays. */
const firstSide = ({ scenario }: SessionState): string | undefined => scenario.compare?.first.label;

/** Why the run stands still, where nobody stopped it. */
function stopOf(
  { viewMicros, stoppedBecause, meant }: SessionState,
  before: Pick<SessionState, 'stoppedBecause'>,
): readonly Line[] {
  if (stoppedBecause === undefined || stoppedBecause === before.stoppedBecause) return [];
  return [{ id: `stop ${viewMicros}`, text: stoppedBecause, meant, isNews: true }];
}

/** The stage shows where a message is lost. */
const isWorthTelling = ({ entry, sentence }: Told): boolean =>
  sentence.level !== 'detail' && entry.kind !== 'messageDropped';

function brokenIn(frame: Frame) {
  return frame.promises.flatMap(({ id, title, verdict }) =>
    verdict.kind === 'broken' ? [{ id, title, atMicros: verdict.atMicros }] : [],
  );
}

/** The one number at a moment, within a sentence. */
function outcomeOf({ world, scenario }: SessionState, frame: Frame): string {
  return world.headline(scenario.headline ?? '', frame.figures).replaceAll(' · ', ', ');
}
