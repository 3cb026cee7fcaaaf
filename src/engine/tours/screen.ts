import { invariant } from '../simulation/kernel/invariant.ts';
import type { Address, Command, Micros } from '../simulation/kernel/types.ts';
import { continueFrom, type Moment, openMoment } from './moment.ts';
import type { Beat, Patch, Story, Tag, Text, Tour } from './tour.ts';

/*
 * A screen is a pure function of the screen before it and the reader's choice. It's computed before anything plays, so
 * neither the machine's speed nor a skipped animation can change it.
 */

/** A tapped target or a bet's answer. `null` is the main button, which never bets for the reader. */
export type Choice = string | null;

/** The stretch of the run that plays on the way to a screen. */
export type Clip = {
  readonly fromMicros: Micros;
  readonly end: Moment;
  readonly parts: readonly string[];
  readonly text: string;
  readonly speed: number;
  /** The screen's own text is already up, so the reader can go on without waiting for the end. */
  readonly isBackground: boolean;
};

/** `isWon` is undefined until the run has decided. */
type PlacedBet = { readonly beat: number; readonly answer: string; readonly isWon?: boolean };

export type Screen = {
  /** The index of its beat. */
  readonly beat: number;
  readonly kind: 'tap' | 'press' | 'bet' | 'turn' | 'result';
  /** The choice that has led here. */
  readonly choice: Choice;
  readonly clip: Clip | undefined;
  readonly moment: Moment;
  readonly story: Story<unknown>;
  readonly text: string;
  readonly parts: readonly string[];
  /** What can be tapped in the picture. */
  readonly targets: readonly Address[];
  /** A bet's buttons. */
  readonly answers: readonly string[];
  readonly highlighted: readonly string[];
  readonly tags: readonly Tag[];
  readonly patches: readonly Patch[];
  /** All of the reader's bets so far. */
  readonly bets: readonly PlacedBet[];
};

/** What a screen inherits from the way that has led to it. */
type Progress = Pick<Screen, 'beat' | 'choice' | 'clip' | 'moment' | 'story' | 'bets'>;

const getBeat = (tour: Tour, index: number): Beat<unknown, string> => tour.beats[index]!;

export const isLastScreen = (tour: Tour, { beat, kind }: Screen): boolean =>
  beat === tour.beats.length - 1 && kind === 'result';

export const getFirstScreen = (tour: Tour): Screen => enterBeat(tour, 0, { choice: null, clip: undefined, bets: [] });

/** Throws if the run doesn't do what the beat expects. A choice that the screen doesn't offer counts as the main button. */
export function getNextScreen(tour: Tour, screen: Screen, wanted: Choice): Screen {
  const { tap, press, bet } = getBeat(tour, screen.beat);
  const { beat, moment, story, targets, answers, bets } = screen;
  const choice = [...targets, ...answers].find((option) => option === wanted) ?? null;
  if (screen.kind === 'result' || screen.kind === 'turn')
    return enterBeat(tour, beat + 1, { choice, clip: undefined, moment, bets });
  const now = tour.read(moment.instant);
  if (tap !== undefined) {
    const target = choice ?? targets[0]!;
    const tapped = [...story.tapped, target];
    return play(tour, { ...screen, choice, story: { ...story, tapped } }, tap.commands(target, now));
  }
  const placed = choice === null ? bets : [...bets, { beat, answer: choice }];
  return play(tour, { ...screen, choice, bets: placed }, (press ?? bet)?.commands?.(now) ?? []);
}

function enterBeat(
  tour: Tour,
  index: number,
  arrival: Pick<Progress, 'choice' | 'clip' | 'bets'> & { readonly moment?: Moment },
): Screen {
  const { id, start, prepare = [], ask, turn } = getBeat(tour, index);
  let moment = start === undefined ? arrival.moment : openMoment(start);
  invariant(moment !== undefined, 'the first beat starts no run');
  for (const { commands, until, lingerMs } of prepare) {
    const before = tour.read(moment.instant);
    moment = continueFrom(moment, {
      commands: commands?.(before) ?? [],
      until: until && ((instant) => until(tour.read(instant), before)),
      lingerMs,
    });
  }
  const progress = { ...arrival, beat: index, moment, story: { before: tour.read(moment.instant), tapped: [] } };
  if (ask !== undefined && turn === undefined) return showQuestion(tour, progress, ask);
  invariant(arrival.clip === undefined, `the beat ${id} plays by itself, so the beat before it needs a result`);
  return ask === undefined ? play(tour, progress, []) : showQuestion(tour, progress, ask);
}

function play(tour: Tour, progress: Progress, commands: readonly Command[]): Screen {
  const { beat, story } = progress;
  const { ask, tap, until, lingerMs, watch, result, speed = tour.speed } = getBeat(tour, beat);
  const moment = continueFrom(progress.moment, {
    commands,
    until: until && ((instant) => until(tour.read(instant), story)),
    lingerMs,
  });
  const now = tour.read(moment.instant);
  // An instruction that has been carried out doesn't stay up, but a statement can be read while it plays.
  const isBackground = ask === undefined && watch === undefined;
  const text = isBackground ? write(result!, now, story) : (watch ?? '');
  const fromMicros = progress.moment.micros;
  const isWatchable = moment.micros > fromMicros + 1;
  const clip = isWatchable
    ? { fromMicros, end: moment, parts: getAnsweredParts(tour, beat), text, speed, isBackground }
    : undefined;
  const stopped = { ...progress, moment, clip };
  const again = tap?.again?.(now, story);
  if (again !== undefined) return showQuestion(tour, stopped, again);
  return result === undefined ? enterBeat(tour, beat + 1, stopped) : showResult(tour, stopped, result);
}

const write = (text: Text<unknown>, now: unknown, story: Story<unknown>): string =>
  typeof text === 'string' ? text : text(now, story);

const getParts = ({ beats }: Tour, index: number): readonly string[] => [
  ...beats.slice(0, index + 1).flatMap(({ reveal = [] }) => reveal),
  ...(beats[index]!.show ?? []),
];

const getAnsweredParts = (tour: Tour, index: number): readonly string[] => [
  ...getParts(tour, index),
  ...(getBeat(tour, index).showAfterQuestion ?? []),
];

function showQuestion(tour: Tour, progress: Progress, text: Text<unknown>): Screen {
  const { id, tap, bet, turn, tags } = getBeat(tour, progress.beat);
  const { story } = progress;
  const now = tour.read(progress.moment.instant);
  const options = tap?.targets ?? bet?.options;
  const targets = typeof options === 'function' ? options(now, story) : [];
  invariant(typeof options !== 'function' || targets.length > 0, `the beat ${id} has nothing to tap`);
  return {
    ...progress,
    kind: turn ? 'turn' : tap ? 'tap' : bet ? 'bet' : 'press',
    text: write(text, now, story),
    parts: getParts(tour, progress.beat),
    targets,
    answers: typeof options === 'object' ? options : [],
    highlighted: [],
    tags: turn ? [] : (tags?.(now, story) ?? []),
    patches: [],
  };
}

function showResult(tour: Tour, progress: Progress, text: Text<unknown>): Screen {
  const { beat, story } = progress;
  const { bet, highlight, tags, patches } = getBeat(tour, beat);
  const now = tour.read(progress.moment.instant);
  const outcome = bet?.outcome(now, story);
  return {
    ...progress,
    kind: 'result',
    text: write(text, now, story),
    parts: getAnsweredParts(tour, beat),
    targets: [],
    answers: [],
    highlighted: highlight?.(now, story) ?? [],
    tags: tags?.(now, story) ?? [],
    patches: patches?.(now, story) ?? [],
    bets: progress.bets.map((placed) =>
      placed.beat === beat ? { ...placed, isWon: placed.answer === outcome } : placed,
    ),
  };
}
