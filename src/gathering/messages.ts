import * as v from 'valibot';
import { STAGE_VIEWS } from '../scenarios/stageView.ts';
import { CAPS } from './caps.ts';

/*
 * What wall, phones and server say to one another. Whatever comes over the network is read here first, and what is not expected is
 * refused as a whole.
 */

const whole = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const finite = v.pipe(v.number(), v.finite(), v.minValue(0));
/** A run as a link; the reader of links checks what is in it. */
const link = v.pipe(v.string(), v.startsWith('#/'), v.maxLength(CAPS.lead));

/** What controls a terminal, or turns the direction of what stands beside it. */
const NO_TEXT = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\s\u200e\u200f\u202a-\u202e\u2066-\u2069]+/gu;

/** What people write stays text, on one line, and is cut where it is too long. */
const words = (most: number) =>
  v.pipe(
    v.string(),
    v.transform((text) => text.replace(NO_TEXT, ' ').trim()),
    v.transform((text) => [...text].slice(0, most).join('')),
  );

/** The run on the wall as it was opened, and as it is now where something was done to it. */
const run = v.strictObject({ opened: link, now: v.optional(link) });

/**
 * Where the wall's run stood at a moment of the wall's own clock, and how fast it goes on from there: 0 where it stands. One instant can
 * hold several events: `event` says after how many in all it stands.
 */
const clock = v.strictObject({ viewMicros: whole, atMs: finite, speed: finite, event: v.optional(whole) });

/** Which question the wall asks; empty where it asks nothing. */
const ask = v.pipe(v.string(), v.maxLength(500));

/** Which stage of which lesson the wall shows; both are empty where it shows none. Somebody's own lesson is a link, and shows a card. */
const name = v.pipe(v.string(), v.regex(/^[\w-]{0,40}$/));
const place = v.strictObject({
  lesson: name,
  stage: name,
  own: v.optional(v.strictObject({ id: v.pipe(v.string(), v.maxLength(100)), link, card: whole })),
});

/** The view of the wall's stage, and the address of the process that is selected there. */
const view = v.strictObject({
  stageView: v.picklist(STAGE_VIEWS),
  selected: v.optional(v.pipe(v.string(), v.maxLength(100))),
});

/**
 * People answer for the servers of a cluster: who for which one, by their names. `asked`: the server that is asked now, the number of
 * this question in the run, and the question itself, which the pages alone understand.
 */
const votes = v.strictObject({
  servers: v.record(v.string(), v.array(words(CAPS.name))),
  asked: v.optional(v.strictObject({ voter: v.string(), number: whole, question: v.looseObject({}) })),
});

/** What the wall decides. `sinceMs` says when it began to lead: of two walls, the one that was opened last leads. */
const led = v.strictObject({
  sinceMs: finite,
  run: v.optional(run),
  place: v.optional(place),
  view: v.optional(view),
  clock: v.optional(clock),
  ask: v.optional(ask),
  /** Whether phones may act on the wall's run at present. */
  isOpen: v.optional(v.boolean()),
  /** Who did what on it last. */
  deed: v.optional(words(200)),
  votes: v.optional(votes),
  /** What the notes on the trainer's phone show. Only they look into it. */
  notes: v.optional(v.looseObject({})),
  /** Up to which number the presses of others are done. */
  done: v.optional(whole),
});

/** What people wrote, by the id of the text field. */
const sentences = v.pipe(
  v.record(v.pipe(v.string(), v.regex(/^[a-z][a-z-]{0,40}$/)), words(CAPS.sentence)),
  v.check((fields) => Object.keys(fields).length <= CAPS.sentences),
);

/** How a rule that people wrote stands: how many checks it keeps, how many of the runs that attack it hold, and a run to watch. */
const tried = v.strictObject({
  exercise: v.pipe(v.string(), v.regex(/^[\w-]{1,40}$/)),
  kept: whole,
  checks: whole,
  held: v.optional(whole),
  runs: v.optional(whole),
  link,
});

/** What a phone says of itself. */
const said = v.strictObject({
  name: v.optional(words(CAPS.name)),
  /** The question, and the place of the answer on which its owner bets. */
  bet: v.optional(v.strictObject({ ask, place: v.pipe(whole, v.maxValue(9)) })),
  sentences: v.optional(sentences),
  tried: v.optional(tried),
});

/**
 * What somebody wants the wall to do: a command for its run, or a step that its trainer's phone asks for. The wall alone knows whether that
 * makes sense.
 */
const press = v.looseObject({ do: v.pipe(v.string(), v.maxLength(40)) });

export type RunOnWall = v.InferOutput<typeof run>;
export type PlaceOnWall = v.InferOutput<typeof place>;
export type ViewOnWall = v.InferOutput<typeof view>;
export type ClockOnWall = v.InferOutput<typeof clock>;
export type VotesOnWall = v.InferOutput<typeof votes>;
export type Led = v.InferOutput<typeof led>;
export type Said = v.InferOutput<typeof said>;
export type Tried = v.InferOutput<typeof tried>;
export type Press = v.InferOutput<typeof press>;

/** What a phone is answered: how its owner is called here, and how long they wait before they can act again. */
export type Answered = { readonly name: string; readonly waitMs: number };

/** What somebody else wants of the wall. `by`: their name; the trainer has none. */
export type Pressed = { readonly number: number; readonly press: Press; readonly by?: string };

/** For the trainer alone: how many are here, and how many of them bet on each answer to the question on the wall. */
export type Counts = { readonly here: number; readonly ask: string; readonly bets: readonly number[] };

/** For the trainer alone: what people wrote, by the text field, without their names. */
export type Sentences = { readonly [field: string]: readonly string[] };

/** For the trainer alone: the last rule of a person or a pair, and when they changed it, by the server's clock. */
export type OnBoard = Tried & { readonly name: string; readonly atMs: number };

/** One line of news: all topics that a listener has not heard in their latest form. */
export type News = {
  /** What the listener names when it asks again. It begins with another word after the server was started anew. */
  readonly heard: string;
  readonly run?: RunOnWall;
  readonly place?: PlaceOnWall;
  readonly view?: ViewOnWall;
  readonly clock?: ClockOnWall;
  readonly isOpen?: boolean;
  readonly deed?: string;
  readonly votes?: VotesOnWall;
  /** For the wall alone: the names of all who are here. */
  readonly people?: readonly string[];
  readonly counts?: Counts;
  readonly sentences?: Sentences;
  readonly board?: readonly OnBoard[];
  /** For the wall alone: at which addresses phones can come in, the best first, and the key of the trainer's own phone. */
  readonly ways?: { readonly addresses: readonly string[]; readonly notesKey: string };
  /** For the wall alone: what it has not done yet. */
  readonly presses?: readonly Pressed[];
  /** For the trainer's phone alone. */
  readonly notes?: { readonly [name: string]: unknown };
};

const reader =
  <Message>(schema: v.GenericSchema<unknown, Message>) =>
  (text: string): Message | undefined => {
    try {
      const { success, output } = v.safeParse(schema, JSON.parse(text));
      return success ? (output as Message) : undefined;
    } catch {
      return undefined;
    }
  };

/** Undefined where the text is no message of this kind. */
export const readLed = reader<Led>(led);
export const readSaid = reader<Said>(said);
export const readPress = reader<Press>(press);
