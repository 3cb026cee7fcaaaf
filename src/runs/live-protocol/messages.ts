import * as v from 'valibot';
import { SIDES } from '#engine/simulation/scenarios/compare.ts';
import { STAGE_VIEWS } from '#engine/simulation/scenarios/stageView.ts';
import { LIVE_LIMITS } from './limits.ts';

/*
 * The messages between presenter, participants and server. All network input is validated here, and an invalid message
 * is rejected whole. Browsers also store submissions, polls and changes, so those schemas must accept what they once did.
 */

const nonNegativeInteger = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const nonNegativeNumber = v.pipe(v.number(), v.finite(), v.minValue(0));
/** A run as a link; the link parser validates its content. */
const link = v.pipe(v.string(), v.startsWith('#/'), v.maxLength(LIVE_LIMITS.maxPresenterMessageLength));

/** Whitespace, control characters and bidirectional overrides. */
const UNSAFE_CHARACTERS = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\s\u200e\u200f\u202a-\u202e\u2066-\u2069]+/gu;

/** User text as the presenter gets it. */
export const toSingleLine = (text: string): string => text.replace(UNSAFE_CHARACTERS, ' ').trim();

/** User text, sanitised to a single line and truncated. */
const sanitizedText = (maxLength: number) =>
  v.pipe(
    v.string(),
    v.transform(toSingleLine),
    v.transform((text) => [...text].slice(0, maxLength).join('')),
  );

/** The presenter's run as opened, its current form if it was changed, and whether it is a playground (`hasDesk`). */
const run = v.strictObject({ opened: link, now: v.optional(link), hasDesk: v.optional(v.literal(true)) });

/**
 * The presenter's playback position at a time on the presenter's clock, and its speed (0 if paused). One instant can
 * hold several events, so `event` gives the total number of events processed.
 */
const clock = v.strictObject({
  viewMicros: nonNegativeInteger,
  atMs: nonNegativeNumber,
  speed: nonNegativeNumber,
  event: v.optional(nonNegativeInteger),
  /** As `event`, for the second side of a comparison. */
  secondEvent: v.optional(nonNegativeInteger),
  /** The choice in the presenter's speed menu. `speed` differs from it in a slowdown. */
  speedSetting: v.union([nonNegativeNumber, v.literal('auto')]),
});

/** The current bet question; empty if there is none. */
const betQuestion = v.pipe(v.string(), v.maxLength(500));

const answerIndex = v.pipe(nonNegativeInteger, v.maxValue(9));

/** The answer that counts for each participant, by id. */
export const countedAnswersSchema = v.record(v.pipe(v.string(), v.maxLength(40)), answerIndex);

/** The presenter's question. It has `answers` once it takes no more bets. If it's asked again, new bets go under `roundKey`. */
const closedBets = v.strictObject({
  ask: betQuestion,
  roundKey: v.optional(betQuestion),
  answers: v.optional(countedAnswersSchema),
});

/** A step's goal or choice. Participants answer it as a bet under `key`: 0 for a goal that they have met, or an option's index. */
export const pollSchema = v.strictObject({
  kind: v.picklist(['goal', 'choice']),
  key: betQuestion,
  question: v.string(),
  /** Empty for a goal. */
  options: v.pipe(v.array(v.strictObject({ text: v.string(), right: v.optional(v.literal(true)) })), v.readonly()),
});

const name = v.pipe(v.string(), v.regex(/^[\w-]{0,40}$/));

/** The steps and the language that the trainer has chosen. */
const plan = v.strictObject({
  steps: v.optional(v.pipe(v.array(name), v.maxLength(200), v.readonly())),
  language: v.optional(v.literal('csharp')),
});

/** What the presenter's panel shows. Outside a lesson, the names are empty. A custom lesson is sent as a link in `own`. */
const lessonLocation = v.strictObject({
  lesson: name,
  stage: name,
  step: v.pipe(v.string(), v.maxLength(100)),
  /** Absent until the panel shows the presenter's latest run. */
  phase: v.optional(v.picklist(['read', 'bet', 'run', 'verdict'])),
  poll: v.optional(pollSchema),
  /** The options of a choice whose results the presenter has shown. */
  tried: v.optional(v.pipe(v.array(answerIndex), v.readonly())),
  plan: v.optional(plan),
  own: v.optional(v.strictObject({ id: v.pipe(v.string(), v.maxLength(100)), link })),
});

/** The presenter's stage view and choices in a comparison, and the address of the selected process. */
const view = v.strictObject({
  stageView: v.picklist(STAGE_VIEWS),
  selectedSide: v.optional(v.picklist(SIDES)),
  showsBoth: v.optional(v.boolean()),
  dareIndex: v.optional(v.picklist<number[]>([0, 1, 2])),
  /** The open card, as in a link. */
  card: v.optional(name),
  selected: v.optional(v.pipe(v.string(), v.maxLength(100))),
});

/**
 * Participants vote on behalf of a cluster's servers. `servers` assigns their names to servers. `asked` holds the
 * server being asked, the question's number in the run, and the question, which is opaque to this server.
 */
const votes = v.strictObject({
  servers: v.record(v.string(), v.array(sanitizedText(LIVE_LIMITS.maxNameLength))),
  asked: v.optional(v.strictObject({ voter: v.string(), number: nonNegativeInteger, question: v.looseObject({}) })),
});

/** For each participant who has acted on the run: their name, and the simulated times of their actions in microseconds. */
const actors = v.array(v.strictTuple([v.string(), v.array(nonNegativeInteger)]));

/** The waiting buttons that are armed, by id. `actor` is a participant's name, and absent for the presenter. */
const armed = v.array(
  v.strictObject({ button: name, actor: v.optional(v.string()), verb: name, deadlineMicros: nonNegativeInteger }),
);

/** A queued action that the presenter did not perform, with its sender's name and the notice for them. */
const refusal = v.strictObject({ number: nonNegativeInteger, by: v.string(), notice: sanitizedText(200) });

/** The presenter's state. `sinceMs` is when it began presenting: of two presenter pages, the newer one wins. */
const presenterUpdate = v.strictObject({
  sinceMs: nonNegativeNumber,
  /** Identifies the page, which sends the same id with its update stream. */
  tab: name,
  run: v.optional(run),
  place: v.optional(lessonLocation),
  view: v.optional(view),
  clock: v.optional(clock),
  ask: v.optional(betQuestion),
  closedBets: v.optional(closedBets),
  /** Whether participants may act on the run now. */
  isOpen: v.optional(v.boolean()),
  /** A sentence for display that describes the last participant action. */
  deed: v.optional(sanitizedText(200)),
  actors: v.optional(actors),
  armed: v.optional(armed),
  /** The senders of these actions keep their turn. */
  refusals: v.optional(v.array(refusal)),
  votes: v.optional(votes),
  /** Content for the notes on the presenter's phone; opaque to the server. */
  notes: v.optional(v.looseObject({})),
  /** Acknowledges the queued actions up to this number. */
  done: v.optional(nonNegativeInteger),
});

/** Text answers by field id. */
const textAnswers = v.pipe(
  v.record(v.pipe(v.string(), v.regex(/^[a-z][a-z-]{0,40}$/)), sanitizedText(LIVE_LIMITS.maxTextAnswerLength)),
  v.check((fields) => Object.keys(fields).length <= LIVE_LIMITS.maxTextAnswers),
);

/** A participant's exercise result, with a link to a run to replay. */
const exerciseResult = v.pipe(
  v.strictObject({
    exercise: v.pipe(v.string(), v.regex(/^[\w-]{1,40}$/)),
    /** How many of the `checks` passed. */
    kept: nonNegativeInteger,
    checks: v.pipe(nonNegativeInteger, v.minValue(1), v.maxValue(LIVE_LIMITS.maxChecks)),
    /** How many of the stress test's `runs` passed. */
    held: v.optional(nonNegativeInteger),
    runs: v.optional(v.pipe(nonNegativeInteger, v.maxValue(LIVE_LIMITS.maxStressTestRuns))),
    link: v.pipe(link, v.startsWith('#/play?')),
  }),
  v.check(({ kept, checks }) => kept <= checks),
  v.check(({ held, runs }) => (held === undefined || runs === undefined ? held === runs : held <= runs)),
);

/** The levels that a participant's program has ever passed in this session, and the code that ran last. */
const submittedProgram = v.strictObject({
  program: name,
  passed: v.pipe(v.array(name), v.maxLength(LIVE_LIMITS.maxLevels), v.readonly()),
  /** Absent if it is too long. */
  code: v.optional(v.pipe(v.string(), v.maxLength(LIVE_LIMITS.maxProgramLength))),
  /** The first level that this code fails. Without a level, the code doesn't compile or run. */
  failure: v.optional(
    v.strictObject({ level: v.optional(name), sentence: sanitizedText(LIVE_LIMITS.maxFailureLength) }),
  ),
  /** A recorded run of C#, which the presenter can't run. Absent if it doesn't fit. */
  link: v.optional(v.pipe(link, v.startsWith('#/build/'))),
});

/** A set-up's preset and one of its dares: `preset/dare`. */
export const DARE_ID_PATTERN = /^[\w-]{1,40}\/[\w-]{1,40}$/;

/** Names a game's round, or a goal's setting. The presenter ignores a key that it hasn't shown. */
const tallyKey = v.pipe(v.string(), v.maxLength(200));

/** The best score in each round of a game, in seconds of waiting. */
const scores = v.pipe(
  v.record(tallyKey, v.pipe(nonNegativeInteger, v.maxValue(LIVE_LIMITS.maxScoreSeconds))),
  v.maxEntries(LIVE_LIMITS.maxScores),
);

/** The values that were tried for each setting of a goal. */
const triedValues = v.pipe(
  v.record(tallyKey, v.pipe(v.array(v.pipe(v.number(), v.finite())), v.maxLength(LIVE_LIMITS.maxTriedValues))),
  v.maxEntries(LIVE_LIMITS.maxSettings),
);

const incidentTries = v.pipe(v.array(name), v.maxLength(LIVE_LIMITS.maxTries), v.readonly());

/** The options that were tried at each incident of a shift. The presenter checks them, and computes the score. */
const shifts = v.pipe(
  v.record(tallyKey, v.pipe(v.array(incidentTries), v.maxLength(LIVE_LIMITS.maxIncidents), v.readonly())),
  v.maxEntries(LIVE_LIMITS.maxShifts),
);

/** Everything that one participant has handed in. */
const submission = v.strictObject({
  /** The index of the chosen answer, by question. */
  bets: v.record(betQuestion, answerIndex),
  sentences: textAnswers,
  /** One result for each exercise, the latest last. */
  results: v.array(exerciseResult),
  /** One entry for each program, the latest last. Absent if there are none. */
  programs: v.optional(v.pipe(v.array(submittedProgram), v.maxLength(LIVE_LIMITS.maxPrograms))),
  /** The solved dares. Absent if there are none. */
  dares: v.optional(
    v.pipe(v.array(v.pipe(v.string(), v.regex(DARE_ID_PATTERN))), v.maxLength(LIVE_LIMITS.maxSolvedDares)),
  ),
  scores: v.optional(scores),
  triedValues: v.optional(triedValues),
  shifts: v.optional(shifts),
});

/** Submissions by participant id, without names. */
export const submissionsSchema = v.record(v.pipe(v.string(), v.maxLength(40)), submission);

/** A participant always sends their whole submission. With an empty name, the server assigns one. */
const participantUpdate = v.strictObject({ name: sanitizedText(LIVE_LIMITS.maxNameLength), ...submission.entries });

/** What a participant's page merges into its submission, and stores. It is never sent in this shape. */
const submissionChange = v.strictObject({
  ...v.partial(participantUpdate).entries,
  /** The question, and the index of the chosen answer. */
  bet: v.optional(v.strictObject({ ask: betQuestion, place: answerIndex })),
  /** Their latest exercise result. */
  tried: v.optional(exerciseResult),
});

/**
 * An action for the presenter's page: a command for its run, or a step from the remote control. Only that page
 * validates its content.
 */
const remoteAction = v.looseObject({ do: v.pipe(v.string(), v.maxLength(40)) });

/** An action of several commands, which are performed together or not at all. */
const gesture = v.strictObject({
  do: v.literal('gesture'),
  commands: v.pipe(v.array(remoteAction), v.minLength(1), v.maxLength(LIVE_LIMITS.maxGestureCommands)),
});

/** A single command is an action by itself. */
export const packGesture = (commands: readonly RemoteAction[]): RemoteAction =>
  commands.length === 1 ? commands[0]! : { do: 'gesture', commands };

/** The commands of a participant's action. Anything but a valid gesture counts as one command. */
export const unpackGesture = (action: RemoteAction): readonly RemoteAction[] =>
  v.is(gesture, action) ? action.commands : [action];

export type Actors = v.InferOutput<typeof actors>;
export type ArmedButtons = v.InferOutput<typeof armed>;
export type ClosedBets = v.InferOutput<typeof closedBets>;
export type Refusal = v.InferOutput<typeof refusal>;
export type PresenterRun = v.InferOutput<typeof run>;
export type PresenterLocation = v.InferOutput<typeof lessonLocation>;
export type Poll = v.InferOutput<typeof pollSchema>;
export type PresenterView = v.InferOutput<typeof view>;
export type PresenterClock = v.InferOutput<typeof clock>;
export type PresenterVotes = v.InferOutput<typeof votes>;
export type PresenterUpdate = v.InferOutput<typeof presenterUpdate>;
export type ParticipantUpdate = v.InferOutput<typeof participantUpdate>;
export type SubmissionChange = v.InferOutput<typeof submissionChange>;
export type Submission = v.InferOutput<typeof submission>;
export type Submissions = { readonly [id: string]: Submission };
export type ExerciseScore = v.InferOutput<typeof exerciseResult>;
export type SubmittedProgram = v.InferOutput<typeof submittedProgram>;
export type RemoteAction = v.InferOutput<typeof remoteAction>;

/** The reply to a participant: their id, assigned name and remaining cooldown. */
export type ParticipantReply = { readonly id: string; readonly name: string; readonly waitMs: number };

/** A queued action (`press`). `by` is the participant's name, absent for the presenter's phone. */
export type QueuedAction = { readonly number: number; readonly press: RemoteAction; readonly by?: string };

/** Presenter only: the number of participants (`here`), and of bets on each answer to the question `ask`. */
export type BetCounts = { readonly here: number; readonly ask: string; readonly bets: readonly number[] };

/** Presenter only: anonymous text answers by field id. */
export type TextAnswers = { readonly [field: string]: readonly string[] };

/** Presenter only: a participant's or pair's latest result, with the server time of the change. */
export type ScoreboardEntry = ExerciseScore & { readonly name: string; readonly atMs: number };

/** Presenter only: a participant's progress with a program. The code is in the submission with this `id`. */
export type ProgramBoardEntry = Pick<SubmittedProgram, 'program' | 'passed'> & {
  readonly id: string;
  readonly name: string;
  readonly hasCode: boolean;
};

/** One line of the update stream: the latest value of each topic that the listener has not received. */
export type SessionUpdate = {
  /** The resume cursor, `<boot id>.<version>`. A client sends it back as `?heard=` to get only later changes. */
  readonly heard: string;
  readonly run?: PresenterRun;
  /** The presenter's lesson, step and phase. */
  readonly place?: PresenterLocation;
  readonly view?: PresenterView;
  readonly clock?: PresenterClock;
  readonly closedBets?: ClosedBets;
  /** Whether participants may act on the run now. */
  readonly isOpen?: boolean;
  /** A sentence for display that describes the last participant action. */
  readonly deed?: string;
  readonly actors?: Actors;
  readonly armed?: ArmedButtons;
  /** The latest refusals, oldest first. */
  readonly refusals?: readonly Refusal[];
  readonly votes?: PresenterVotes;
  /** Presenter's page only: the names of the connected participants. */
  readonly people?: readonly string[];
  readonly counts?: BetCounts;
  /** Presenter's page only: the number of participants who are connected or have handed something in. */
  readonly total?: number;
  /** Presenter's page only: the submissions that have changed. */
  readonly submissions?: Submissions;
  /** Presenter's page only: the `sinceMs` of the page that presents. */
  readonly presenterSinceMs?: number;
  /** Presenter's page only: the `tab` of the page that presents. Empty once that page is gone. */
  readonly presenterTab?: string;
  /** Presenter only: the participants' text answers. */
  readonly sentences?: TextAnswers;
  /** Presenter only: the scoreboard. */
  readonly board?: readonly ScoreboardEntry[];
  readonly programBoard?: readonly ProgramBoardEntry[];
  /** Presenter's page only: the addresses at which to join (best first), and the key for the presenter's phone. */
  readonly ways?: { readonly addresses: readonly string[]; readonly notesKey: string };
  /** Presenter's page only: unacknowledged actions. */
  readonly presses?: readonly QueuedAction[];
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
export const parsePresenterUpdate = createParser<PresenterUpdate>(presenterUpdate);
export const parseParticipantUpdate = createParser<ParticipantUpdate>(participantUpdate);
export const parseSubmissionChange = createParser<SubmissionChange>(submissionChange);
export const parseSubmissions = createParser<Submissions>(submissionsSchema);
export const parseRemoteAction = createParser<RemoteAction>(remoteAction);
