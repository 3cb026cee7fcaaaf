import * as v from 'valibot';
import { STAGE_VIEWS } from '../scenarios/stageView.ts';
import { CAPS } from './caps.ts';

/*
 * The messages between presenter, participants and server. All network input is validated here, and an invalid message
 * is rejected whole.
 */

const nonNegativeInteger = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const nonNegativeNumber = v.pipe(v.number(), v.finite(), v.minValue(0));
/** A run as a link; the link parser validates its content. */
const link = v.pipe(v.string(), v.startsWith('#/'), v.maxLength(CAPS.lead));

/** Whitespace, control characters and bidirectional overrides. */
const UNSAFE_CHARACTERS = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\s\u200e\u200f\u202a-\u202e\u2066-\u2069]+/gu;

/** User text, sanitised to a single line and truncated. */
const sanitizedText = (maxLength: number) =>
  v.pipe(
    v.string(),
    v.transform((text) => text.replace(UNSAFE_CHARACTERS, ' ').trim()),
    v.transform((text) => [...text].slice(0, maxLength).join('')),
  );

/** The presenter's run as opened, and its current form if it was changed. */
const run = v.strictObject({ opened: link, now: v.optional(link) });

/**
 * The presenter's playback position at a time on the presenter's clock, and its speed (0 if paused). One instant can
 * hold several events, so `event` gives the total number of events processed.
 */
const clock = v.strictObject({
  viewMicros: nonNegativeInteger,
  atMs: nonNegativeNumber,
  speed: nonNegativeNumber,
  event: v.optional(nonNegativeInteger),
});

/** The current bet question; empty if there is none. */
const ask = v.pipe(v.string(), v.maxLength(500));

/**
 * The presenter's lesson and stage; both empty if there is none. A custom lesson is sent as a link and a card index.
 */
const name = v.pipe(v.string(), v.regex(/^[\w-]{0,40}$/));
const place = v.strictObject({
  lesson: name,
  stage: name,
  own: v.optional(v.strictObject({ id: v.pipe(v.string(), v.maxLength(100)), link, card: nonNegativeInteger })),
});

/** The presenter's stage view, and the address of the selected process. */
const view = v.strictObject({
  stageView: v.picklist(STAGE_VIEWS),
  selected: v.optional(v.pipe(v.string(), v.maxLength(100))),
});

/**
 * Participants vote on behalf of a cluster's servers. `servers` assigns their names to servers. `asked` holds the
 * server being asked, the question's number in the run, and the question, which is opaque to this server.
 */
const votes = v.strictObject({
  servers: v.record(v.string(), v.array(sanitizedText(CAPS.name))),
  asked: v.optional(v.strictObject({ voter: v.string(), number: nonNegativeInteger, question: v.looseObject({}) })),
});

/** The presenter's state. `sinceMs` is when it began presenting: of two presenter pages, the newer one wins. */
const presenterUpdate = v.strictObject({
  sinceMs: nonNegativeNumber,
  run: v.optional(run),
  place: v.optional(place),
  view: v.optional(view),
  clock: v.optional(clock),
  ask: v.optional(ask),
  /** Whether participants may act on the run now. */
  isOpen: v.optional(v.boolean()),
  /** A description of the last participant action. */
  deed: v.optional(sanitizedText(200)),
  votes: v.optional(votes),
  /** Content for the notes on the presenter's phone; opaque to the server. */
  notes: v.optional(v.looseObject({})),
  /** Acknowledges the queued actions up to this number. */
  done: v.optional(nonNegativeInteger),
});

/** Text answers by field id. */
const sentences = v.pipe(
  v.record(v.pipe(v.string(), v.regex(/^[a-z][a-z-]{0,40}$/)), sanitizedText(CAPS.sentence)),
  v.check((fields) => Object.keys(fields).length <= CAPS.sentences),
);

/** A participant's exercise result: checks passed, stress test runs passed, and a run to replay. */
const tried = v.strictObject({
  exercise: v.pipe(v.string(), v.regex(/^[\w-]{1,40}$/)),
  kept: nonNegativeInteger,
  checks: nonNegativeInteger,
  held: v.optional(nonNegativeInteger),
  runs: v.optional(nonNegativeInteger),
  link,
});

/** A participant's update. */
const participantUpdate = v.strictObject({
  name: v.optional(sanitizedText(CAPS.name)),
  /** The question, and the index of the chosen answer. */
  bet: v.optional(v.strictObject({ ask, place: v.pipe(nonNegativeInteger, v.maxValue(9)) })),
  sentences: v.optional(sentences),
  tried: v.optional(tried),
});

/**
 * An action for the presenter's page: a command for its run, or a step from the remote control. Only that page
 * validates its content.
 */
const press = v.looseObject({ do: v.pipe(v.string(), v.maxLength(40)) });

export type RunOnWall = v.InferOutput<typeof run>;
export type PlaceOnWall = v.InferOutput<typeof place>;
export type ViewOnWall = v.InferOutput<typeof view>;
export type ClockOnWall = v.InferOutput<typeof clock>;
export type VotesOnWall = v.InferOutput<typeof votes>;
export type Led = v.InferOutput<typeof presenterUpdate>;
export type Said = v.InferOutput<typeof participantUpdate>;
export type Tried = v.InferOutput<typeof tried>;
export type Press = v.InferOutput<typeof press>;

/** The reply to a participant: their assigned name and remaining cooldown. */
export type Answered = { readonly name: string; readonly waitMs: number };

/** A queued action. `by` is the participant's name, absent for the presenter's phone. */
export type Pressed = { readonly number: number; readonly press: Press; readonly by?: string };

/** Presenter only: the number of participants, and of bets on each answer to the current question. */
export type Counts = { readonly here: number; readonly ask: string; readonly bets: readonly number[] };

/** Presenter only: anonymous text answers by field id. */
export type Sentences = { readonly [field: string]: readonly string[] };

/** Presenter only: a participant's or pair's latest result, with the server time of the change. */
export type OnBoard = Tried & { readonly name: string; readonly atMs: number };

/** One line of the update stream: the latest value of each topic that the listener has not received. */
export type News = {
  /** The resume cursor for reconnecting. Its prefix changes when the server restarts. */
  readonly heard: string;
  readonly run?: RunOnWall;
  readonly place?: PlaceOnWall;
  readonly view?: ViewOnWall;
  readonly clock?: ClockOnWall;
  readonly isOpen?: boolean;
  readonly deed?: string;
  readonly votes?: VotesOnWall;
  /** Presenter's page only: the names of the connected participants. */
  readonly people?: readonly string[];
  readonly counts?: Counts;
  readonly sentences?: Sentences;
  readonly board?: readonly OnBoard[];
  /** Presenter's page only: the join addresses (best first), and the key for the presenter's phone. */
  readonly ways?: { readonly addresses: readonly string[]; readonly notesKey: string };
  /** Presenter's page only: unacknowledged actions. */
  readonly presses?: readonly Pressed[];
  /** Presenter's phone only. */
  readonly notes?: { readonly [name: string]: unknown };
};

const createParser =
  <Message>(schema: v.GenericSchema<unknown, Message>) =>
  (text: string): Message | undefined => {
    try {
      const { success, output } = v.safeParse(schema, JSON.parse(text));
      return success ? (output as Message) : undefined;
    } catch {
      return undefined;
    }
  };

/** These parsers return undefined for an invalid message. */
export const readLed = createParser<Led>(presenterUpdate);
export const readSaid = createParser<Said>(participantUpdate);
export const readPress = createParser<Press>(press);
