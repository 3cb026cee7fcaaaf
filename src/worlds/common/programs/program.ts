import type { RecordedRun } from '#engine/narration/runHistory.ts';
import type {
  Address,
  CommandOf,
  Json,
  Micros,
  ParamOverrides,
  Process,
  TraceEntry,
  WorldTypes,
  WorldView,
} from '#engine/simulation/kernel/types.ts';
import {
  type Notice,
  type PendingCall,
  type ProgramWarning,
  RESTART_MICROS,
} from '#engine/simulation/programs/protocol.ts';
import { getCommands } from '#engine/simulation/scenarios/commands.ts';
import type { Checked, ScenarioEntry, World } from '#engine/simulation/scenarios/types.ts';
import type { Answers } from './edits.ts';
import type { FaultPlan, FaultStep } from './faultPlan.ts';

export const FREE_PLAY_ID = 'free-play';
/** The level that plays a fault plan. Like free play, it counts towards nothing. */
export const PLAN_LEVEL_ID = `${FREE_PLAY_ID}-plan`;

/** What became of a call, which its result doesn't say: "took effect: entry 8". */
export type CallNote = {
  /** The id of its `programCalled` entry. */
  readonly entryId: number;
  readonly text: string;
  /** The harm's sentence is about this call, so it is shown whatever its subject. */
  readonly isMarked?: boolean;
  /** The mistake is in this call, although other marked calls may follow it. */
  readonly isCause?: boolean | undefined;
};

/** Counts by process, up to a harm. `title` heads the rows' names. */
export type CountTable = {
  readonly title: string;
  readonly columns: readonly string[];
  readonly rows: readonly { readonly name: string; readonly counts: readonly number[] }[];
  /** Such as "3 rejected". */
  readonly totals: readonly string[];
};

/** The mistake behind a harm. Levels name it by its `id`. */
export type HarmCause = { readonly id: string; readonly sentence: string };

/** A measured outcome that fails a check. The sentence never guesses at the code. */
export type Harm = {
  readonly atMicros: Micros;
  readonly sentence: string;
  /** Set only if the trace proves it. */
  readonly cause?: HarmCause | undefined;
  /** How bad it gets in the whole run. The grader appends it to the sentence. */
  readonly extent?: string | undefined;
  /** When the harmful call was made, if there is one. Only a crash before it is named in the sentence. */
  readonly causeMicros?: Micros;
  /** A service that every program needs is unavailable, so a crash of the program doesn't explain the harm. */
  readonly isDuringOutage?: boolean;
  /** The first one for each call counts. */
  readonly notes?: readonly CallNote[];
  /** For a cause that no single call shows. Without a `subject`, it takes the place of the calls. */
  readonly table?: CountTable;
  /** The evidence is the calls with this subject, or else the calls of these processes, or else all calls. */
  readonly subject?: string;
  readonly processes?: readonly Address[];
  /** Further evidence: the calls with these names that `processes` made, or were waiting for, since `fromMicros`. */
  readonly related?: { readonly names: readonly string[]; readonly fromMicros: Micros };
  /** What the world did to a process without a call, such as "lease expired". */
  readonly events?: readonly { readonly atMicros: Micros; readonly process: Address; readonly text: string }[];
};

export const showsOnlyTable = ({ table, subject }: Harm): boolean => table !== undefined && subject === undefined;

export type Check<W extends WorldTypes = WorldTypes> = {
  /** The goal, in a few words: "Every photo reaches the album". */
  readonly title: string;
  findHarm(run: RecordedRun<W>): Harm | undefined;
};

/** Why a run passed. It has a `name` only if the run shows that pattern at work. `link` is the route of the level's recipe. */
export type Pattern = { readonly name?: string | undefined; readonly sentence: string; readonly link: string };

/** What a level's director does next: it gives a command, or lets the run go on until something is true. */
export type Direction<W extends WorldTypes = WorldTypes> =
  CommandOf<W> | { readonly do?: undefined; readonly forMs: number; readonly until?: () => boolean };

/** A rule of the protocol that the learner implements. It replaces an earlier level's rule with the same name. */
export type ProtocolRule = {
  readonly name: string;
  readonly text: string;
  /** Where the protocol's paper has it: "§5.2" or "Figure 2". */
  readonly section: string;
};

/** A question about a failing run. Exactly one answer is right. */
export type Question = {
  /** The run's harm without its cause, which would give the answer away. */
  readonly symptom: Harm;
  readonly text: string;
  readonly answers: readonly { readonly text: string; readonly explanation: string; readonly isRight?: true }[];
};

/** A breach of one of the protocol's rules. It fails no run, because some breaches are safe. */
export type RuleWarning = ProgramWarning & { readonly rule: string };

export type Level<W extends WorldTypes = WorldTypes> = {
  readonly id: string;
  /** One or two words, for its tab. */
  readonly title: string;
  /** What can go wrong here, in one or two sentences. It claims nothing about the learner's code. */
  readonly brief: string;
  /** Replaces the folded brief. It fits one line, and names no call, because it serves every language. */
  readonly goal: string;
  /** Its new idea, in a sentence that doesn't give the code away. */
  readonly idea: string;
  /** The rules that this level adds. They are part of its brief. */
  readonly rules?: readonly ProtocolRule[];
  /** The page shows this goal and brief, and no rules, until the learner has answered or skipped the question. */
  readonly opening?: {
    readonly goal: string;
    readonly brief: string;
    /** It must find one for the previous level's solution, with seed 1. */
    findQuestion(run: RecordedRun<W>): Question | undefined;
  };
  /** Where the same mistake happens at work, and a public report of it. Shown once the level passes. */
  readonly atWork?: { readonly sentence: string; readonly report: { readonly text: string; readonly url: string } };
  /** Shown once this level and all before it pass, if they complete a part of the program. */
  readonly milestone?: string;
  readonly hint: string;
  /** The ids of the causes that its brief, rules and hint address. A harm with another cause replaces the hint. */
  readonly teaches?: readonly string[];
  /** Names what a run that has passed was measured to do. */
  getPattern(run: RecordedRun<W>): Pattern;
  /** Two typical wrong edits of the previous level's solution. A phone offers them beside this level's. */
  readonly wrongEdits: readonly [string, string];
  /** A program that passes this level and all before it. */
  readonly solution: string;
  /** For a plan that takes this level before the previous one: the answers without that level, and its wrong edits of them. */
  readonly early?: Answers & { readonly wrongEditsOfPrevious: Answers['wrongEdits'] };
  /** It is graded with seeds 1 to this. Links name a run by its seed, so add seeds instead of changing released ones. */
  readonly seedCount: number;
  readonly untilMs: number;
  /** Where the playback of a passing run starts. */
  readonly opensAtMs?: number;
  readonly parameters: ParamOverrides<W>;
  /** For what a program must not be able to learn by heart. */
  getParameters?(seed: number): ParamOverrides<W>;
  /** The names of the API's entries that stand below the code. */
  readonly introduces: readonly string[];
  /** Seeds count from 1. */
  getScript(seed: number): readonly ScenarioEntry<W>[];
  /** Writes the script of a run that has none, while it watches the run. The run ends with its last direction. */
  direct?(view: WorldView<W>, seed: number, trace: readonly TraceEntry[]): Iterable<Direction<W>>;
  /** A run is reported by the first of them that it fails. */
  readonly checks: readonly Check<W>[];
  /** Checks each step of a run against the rules that have been taught so far. */
  listWarnings?(run: RecordedRun<W>): readonly RuleWarning[];
  /** Set if it plays a fault plan. Its only run has the plan's seed. */
  readonly plan?: FaultPlan;
  /** What was done to a plan's run until that moment. */
  listSteps?(entries: readonly TraceEntry[], untilMicros: Micros): readonly FaultStep[];
};

/** Random faults for a program that must be safe under all of them. `grader/search` runs them. */
export type FaultSearch<W extends WorldTypes = WorldTypes, Move = Json> = {
  /** Explains the method, and where it's used. */
  readonly method: { readonly text: string; readonly sources: readonly { name: string; url: string }[] };
  /** Runs count from 1. A later release may create other plans, so store the plan and never its number. */
  createPlan(seed: number, run: number): FaultPlan<Move>;
  /** Validates and limits a plan from a link, a file or a request. */
  checkPlan(value: unknown): Checked<FaultPlan<Move>>;
  toLevel(plan: FaultPlan<Move>): Level<W>;
  /** Plans with simpler settings, simplest first. */
  listSimplerSettings(plan: FaultPlan<Move>): readonly FaultPlan<Move>[];
  /** Simpler forms of a move, simplest first. */
  listSimplerMoves(move: Move): readonly Move[];
};

/** The sandbox's half of an API with handlers and observed state. */
export type Library = {
  /** Its code, in `grader/guest`. */
  readonly guestFile: 'raftLibrary';
  /** The calls that it makes besides those that the API lists. */
  readonly callNames: readonly string[];
  /** The calls that go on all the time, and would hide what has followed from the user's fault. */
  readonly routineCalls: readonly string[];
  /** Words a call that the program can await. `value` is what the call has returned. */
  describeCall(call: PendingCall, value?: Json): Notice | undefined;
};

/** A process that the learner writes as a whole.  */
export type Program<W extends WorldTypes = WorldTypes> = {
  /** Also the name of the function that the program exports. */
  readonly id: string;
  readonly title: string;
  /** What a sentence calls it after "your", if not by its id. */
  readonly noun?: string;
  /** The paper whose sections the levels' rules cite. */
  readonly paper?: { readonly name: string; readonly url: string };
  readonly world: string;
  /** The kind of process that runs the learner's code, and the process that takes its place. */
  readonly processKind: string;
  readonly driver: Process;
  /** The platform restarts a killed process, as it does one that has crashed by itself. */
  readonly restartsAfterKill?: true;
  /** Nothing is left to do. After its script's last entry, such a run ends before the level's `untilMs`. */
  isIdle?(view: WorldView<W>): boolean;
  /** What happens to the work in a whole run, whether it passes or not. A clause in the present tense, without a full stop. */
  describeOutcome(run: RecordedRun<W>): string;
  /** The speed at which its runs play. By default, real time. */
  readonly speed?: number;
  readonly starter: string;
  /** What a program that passes every level still doesn't guarantee, in a sentence each. */
  readonly limitations: readonly string[];
  /** A signature with brackets, such as `queue.delete(job)`, defines a call. Any other only documents a value. */
  readonly api: readonly { readonly signature: string; readonly sentence: string }[];
  /** The calls that need no `await`. Any other gets a warning without one. */
  readonly backgroundCalls?: readonly string[];
  readonly library?: Library;
  readonly levels: readonly Level<W>[];
  /** A long run without faults, for the learner's own. It has one seed, names no pattern, and counts towards nothing. */
  readonly freePlay: Level<W>;
  /** Free play that needs only the levels up to the one with a `milestone`. Its title labels the button that opens it. */
  readonly milestonePlay?: Level<W>;
  readonly search?: FaultSearch<W>;
};

function withoutMenuItem(world: World, verb: string): World['commands'] {
  const command = getCommands(world).find((known) => known.do === verb)!;
  return [{ ...command, on: [] }, ...world.commands];
}

/** The world in which a program's runs are recorded and replayed. No other run needs to load the driver. */
export function withProgram(world: World, { processKind, driver, restartsAfterKill, library }: Program): World {
  const { kernel } = world;
  const runsProgram = (address: Address) => address === processKind || address.startsWith(`${processKind}-`);
  return {
    ...world,
    // They read the insides of the built-in process.
    ...(library && { checkers: [] }),
    // Handlers take no time, so there is nothing to slow down.
    ...(library && { commands: withoutMenuItem(world, 'slow') }),
    kernel: {
      ...kernel,
      processes: (parameters) =>
        kernel
          .processes(parameters)
          .map((member) => (runsProgram(member.address) ? { ...member, process: driver } : member)),
      getRestartDelayMicros: (address, view) =>
        restartsAfterKill && runsProgram(address) ? RESTART_MICROS : kernel.getRestartDelayMicros?.(address, view),
    },
  };
}

/** `queue.delete` for the entry `queue.delete(job)`. */
export const getApiName = ({ signature }: Program['api'][number]): string => signature.replace(/\(.*/, '');

export const getCallNames = ({ api }: Pick<Program, 'api'>): readonly string[] =>
  api.flatMap(({ signature }) => /^[a-z][\w.]*(?=\()/.exec(signature) ?? []);

export const countRuns = (levels: readonly Pick<Level, 'seedCount'>[]): number =>
  levels.reduce((sum, { seedCount }) => sum + seedCount, 0);

export const isFreePlay = ({ id }: Pick<Level, 'id'>): boolean => id.startsWith(FREE_PLAY_ID);

export const getNoun = ({ id, noun }: Program): string => noun ?? id;

/** Everything that a link or a workshop's step can name, in the order in which a learner meets it. */
export const listPlayableLevels = ({ levels, freePlay, milestonePlay }: Program): readonly Level[] => [
  ...levels.flatMap((level) => (level.milestone && milestonePlay ? [level, milestonePlay] : [level])),
  freePlay,
];

/** `plan` must be valid. Only the level `PLAN_LEVEL_ID` needs one. */
export function findPlayableLevel(program: Program, id: unknown, plan?: FaultPlan): Level | undefined {
  if (id === PLAN_LEVEL_ID) return plan && program.search?.toLevel(plan);
  return listPlayableLevels(program).find((level) => level.id === id);
}

/** The graded levels that come before a level or a free play. */
export function listEarlierLevels({ levels, milestonePlay }: Program, level: Level): readonly Level[] {
  if (level === milestonePlay) return levels.slice(0, levels.findIndex(({ milestone }) => milestone) + 1);
  return isFreePlay(level) ? levels : levels.slice(0, levels.indexOf(level));
}
