import type { Checker } from '../invariants/checker.ts';
import type {
  Address,
  Command,
  CommandOf,
  Fields,
  Json,
  KernelWorld,
  Parameters,
  ParamName,
  ParamOverrides,
  Process,
  ProcessKind,
  TraceEntry,
  WorldTypes,
  WorldView,
} from '../kernel/types.ts';
import type { FaultKind } from '../metrics/faultTimeline.ts';
import type { Metric, MetricValue } from '../metrics/metric.ts';

/**
 * The single source of truth for a parameter. Sliders, validation, error messages, the catalogue and the reference
 * derive from it.
 */
export type ParameterDescription = {
  /** Ends with the unit: `visibilityTimeoutMs`. */
  readonly name: string;
  /** For the slider: "Visibility timeout". */
  readonly label: string;
  /** One sentence on what it does. */
  readonly sentence: string;
  readonly group: string;
  /** When a change takes effect. */
  readonly changes: 'now' | 'nextUse' | 'restart';
  /** Outside a playground, the settings restart the run for it, because a scenario's one incident may be over. */
  readonly restartsScenario?: true;
  /** A change during the run leaves the ones in progress as they are. The page says so. */
  readonly appliesToNew?: 'attempts' | 'retries' | 'timeouts' | 'messages';
  /**
   * Process kinds that are notified immediately (`parameterChanged`). Omit if reading the value at its next use is
   * enough.
   */
  readonly hearers?: readonly string[];
  /**
   * Applies only to a run that starts from an imported log. The user's first action there turns it off. The name is
   * part of the JSON that `lockstep worlds` prints.
   */
  readonly ofRecord?: true;
  /** It decides the world's terms. Its texts describe both systems, so they keep their words. */
  readonly selectsTerms?: true;
  /** Invariants that some value, or a change during the run, may violate. All others hold for every value. */
  readonly mayBreak?: readonly string[];
  /**
   * Without a role it is a setting, which the search for fixes tries. So it does `capacity`, of which more costs money.
   * `workload`, `hardware` and a `fault` can be a cause, but never a fix. What is `given`, such as an invariant's limit,
   * is neither.
   */
  readonly role?: 'capacity' | 'workload' | 'hardware' | 'fault' | 'given';
  /** A clause that names it as a cause: "a job takes 1 min". `count` is a list's length. */
  readonly phrase?: (value: string, count: number) => string;
  /** The values that give up a guarantee, each with a clause that says how. They are never offered as a fix. */
  readonly unsafe?: { readonly [value: string]: string };
  /** Like `unsafe`, for values that are correct until a fault hits. They can be a fix, but a safer value ranks higher. */
  readonly fragile?: { readonly [value: string]: string };
  /** Prices that a run may not show: by the new value, or for a number by `raised` and `lowered`. */
  readonly hiddenCosts?: { readonly [change: string]: string };
} & (
  | {
      readonly kind: 'number';
      readonly unit: 'ms' | 'perSecond' | 'probability' | 'count' | 'factor' | 'ppm';
      /** What a rate counts, in the singular. `job` if absent. */
      readonly noun?: string;
      /** The default is `noun` with an "s". */
      readonly plural?: string;
      readonly min: number;
      readonly max: number;
      /** The end of the teaching range, which the slider covers. Values up to `max` can be typed. `max` if absent. */
      readonly sliderMax?: number;
      /** A playground's controls stop here. `min` if absent. */
      readonly playgroundMin?: number;
      readonly step: number;
      readonly default: number;
      /** Labels for special values: `{ 0: 'off' }`. */
      readonly words?: { readonly [value: number]: string };
      /** Linear by default. */
      readonly scale?: 'log';
      /** 0 acts like an infinite value: no limit, or never. */
      readonly isZeroUnlimited?: true;
      /** A fix never lowers it, because that throws work away, or can't be done in a real system. */
      readonly onlyRaised?: true;
      /** A fix never raises it, because that could help only by shifting the timing. */
      readonly onlyLowered?: true;
      /** The range that an operator would consider for a fix. */
      readonly sane?: readonly [min: number, max: number];
      /** The setting that must be greater. A fix that moves one past the other takes that one along. */
      readonly staysBelow?: string;
    }
  | { readonly kind: 'boolean'; readonly default: boolean }
  | {
      readonly kind: 'choice';
      readonly choices: readonly { readonly value: string; readonly label: string; readonly sentence: string }[];
      readonly default: string;
    }
  | {
      readonly kind: 'numbers';
      readonly default: readonly number[];
      readonly min: number;
      readonly max: number;
      /** The maximum length of the list. */
      readonly most: number;
      /** The numbers are ids of this, and would otherwise read as a count: "worker". */
      readonly noun: string;
      readonly plural?: string;
      /** What listing one does to it: "Break". */
      readonly verb: string;
    }
);

/** A command's field. Validation, menus and error messages all derive from this. */
export type FieldDescription = {
  readonly name: string;
  readonly kind:
    | 'address'
    | 'target'
    | 'number'
    | 'text'
    | 'boolean'
    | 'sides'
    | 'parameterName'
    | 'value'
    | 'item'
    | 'count';
  readonly optional?: true;
  /** For a flag that makes its command another action to users: the label of that action. */
  readonly label?: string;
  /** A target that may also be a group, such as `other-workers`. */
  readonly allowsGroup?: true;
  readonly min?: number;
  readonly max?: number;
  readonly sentence: string;
};

/** How a lasting fault ends. */
export type FaultEnd = {
  /** The command that ends it, without its target. Absent if it only ends by itself. */
  readonly recovery?: Command;
  /** Its kind in the fault timeline, which knows when it ended, however that came about. */
  readonly faultKind: FaultKind;
};

/** A command. Its verb is the same on the button, in the script, in lessons and in the code. */
export type CommandDescription = {
  /** The verb: `crash`. */
  readonly do: string;
  /** For the button: "Crash". */
  readonly label: string;
  readonly sentence: string;
  readonly fields: readonly FieldDescription[];
  /** The process kinds whose node menu offers it. If absent, it is in no node menu. */
  readonly on?: readonly string[];
  /** It deals with trouble that is there, as a redrive does, so it counts as a fix and never as a fault. */
  readonly isRemedy?: true;
  /** It is a fault that needs no command to end it. */
  readonly isOneOffFault?: true;
  /** Set if it begins a fault that can end. */
  readonly end?: FaultEnd;
};

/**
 * A control on a world's stage: a button, a parameter slider, or the "Partition" slider. The target is resolved on use,
 * and the result is an ordinary script command.
 */
export type StageAction<W extends WorldTypes = WorldTypes> = {
  readonly id: string;
  /** "Kill the leader". */
  readonly label: string;
  /** For a goal that has one label for all of its buttons: "S1". */
  readonly shortLabel?: string;
  readonly icon: 'kill' | 'pause' | 'cut' | 'lose' | 'fail' | 'add' | 'write' | 'outage' | 'redrive';
  readonly sentence: string;
} & (
  | {
      readonly kind: 'press';
      /** The key that the button shows and that performs it. At most one action of a world has it. */
      readonly key?: 'K';
      /** Undefined if there is currently no target. */
      command(view: WorldView<W>): CommandOf<W> | undefined;
      /** A sentence that says why `command` is undefined. Only a button that always has a target may omit it. */
      getDisabledReason?(view: WorldView<W>): string;
      /** The current label of a button that toggles: "End the outage". */
      getCurrentLabel?(view: WorldView<W>): string;
      /** Set if a press only arms the button, because its fault does harm only at some moments. */
      readonly wait?: {
        /** It follows the words "Waiting for". */
        readonly text: string;
        isReady(view: WorldView<W>): boolean;
      };
    }
  | {
      readonly kind: 'parameter';
      readonly parameter: ParamName<W>;
      /** Ends the slider earlier than the parameter's own, so that small values are easy to hit. */
      readonly max?: number;
    }
  | {
      readonly kind: 'cutOff';
      /** The links whose cuts can add up to a partition. */
      getClusterLinks?(view: WorldView<W>): readonly (readonly [Address, Address])[];
      /** How many processes can be cut off, out of how many, and how many currently are. */
      range(view: WorldView<W>): { readonly most: number; readonly of: number; readonly now: number };
      /** The partition sides for `cutOff.ts`. The first is the cut-off side, with the leader and its neighbours. */
      sides(view: WorldView<W>, count: number): readonly (readonly string[])[];
    }
);

/**
 * One kind of process, which a world lists in pipeline order: its addresses and its implementation. The kernel,
 * menus, lanes, random faults and display names know a world's kinds only from these descriptions.
 */
export type ProcessDescription<W extends WorldTypes = WorldTypes> = {
  readonly kind: ProcessKind<W>;
  /** The display name: "worker". */
  readonly label: string;
  /** Shorter words for it, in lower case, which an author's name replaces too. */
  readonly synonyms?: readonly string[];
  /** The title of its card, where the picture's name for it depends on the run: "DynamoDB". */
  getTitle?(parameters: W['params']): string;
  /** The world's main kind. The States view opens with its machine, and the world's README shows it. */
  readonly isMain?: true;
  /** The parameter that holds the count (addresses `<kind>-1` …). Absent for a singleton (`<kind>`). */
  readonly countParameter?: ParamName<W>;
  /** A parameter that holds the number of spare processes, whose numbers continue the sequence. */
  readonly spareParameter?: ParamName<W>;
  /** The program name in the `started` entry, if it differs from the kind. */
  readonly program?: string;
} & (
  | { readonly process: Process }
  /** For a process that depends on the parameters. Undefined means that there is none. */
  | { selectProcess(parameters: W['params']): Process | undefined }
);

/** An author's name for one of our nouns. Only a noun that can be counted needs `many`. */
export type Name = { readonly one: string; readonly many?: string };

/** A word whose plural ends in "s", or both forms. A proper noun, such as "Redis", takes no "the". */
export type Term = string | (Name & { readonly isProperNoun?: boolean });

/**
 * Replacements for a world's words, in lower case and singular. "A" or "an" is adapted. A
 * phrase that is mapped to itself keeps the words in it.
 */
export type Terms = Readonly<Record<string, Term>>;

/** A cloud service's words and advice, selected by the parameter `service`. It never changes a run. */
export type Service = Readonly<{
  name: string;
  /** The library scenario that shows it. Services that share one differ only in `service`. */
  preset: string;
  /** The only parameters that the page offers, with the fix first. Others would build a system that it can't be. */
  settings: readonly string[];
  /** By setting, the only choices that it has. */
  choices?: { readonly [setting: string]: readonly string[] };
  /** Only nouns. A sentence that differs in more is composed from the other fields of its world's record. */
  terms: Terms;
  /** The fixes that it has a setting for. Each is a clause that follows “In DynamoDB,”. */
  fixes: { readonly [fixId: string]: string };
  /** The other fixes that may be offered. They need no vendor's setting, mostly because they are in the customer's code. */
  generalFixes: readonly string[];
}>;

/** What a world simulates, and what users can do to it. */
type WorldModel<W extends WorldTypes> = {
  readonly id: string;
  readonly title: string;
  /** A summary of what the world teaches. */
  readonly teaches: string;
  /** What users call a job in this world, if not "job". Its plural ends in "s". */
  readonly jobNoun?: string;
  /** For parameters or a library scenario that make it a model of a system with other words. The result is a constant. */
  getTerms?(parameters: W['params'], preset: string | undefined): Terms | undefined;
  /** The word for the unit of work that an author can name, if it depends on the parameters. */
  getWorkNoun?(parameters: W['params']): string;
  /** The stores that an author can name although they are no process. The id is our word. */
  readonly stores?: readonly { readonly id: string; isInRun(parameters: W['params']): boolean }[];
  /** In a run with an author's names: neutral words for those of our own example, and the phrases to keep. */
  readonly neutralTerms?: Terms;
  /** The letters that abbreviate something other than a process, so that an author's name can't have them. */
  readonly takenInitials?: readonly string[];
  getService?(parameters: W['params']): Service | undefined;
  /** The terms of one run. Only `withTerms` sets them. */
  readonly terms?: Terms;
  readonly parameters: readonly ParameterDescription[];
  /** False for a parameter that has no effect under these values. *What if* then lists it only in a search. */
  isParameterUsed?(name: string, parameters: W['params']): boolean;
  readonly commands: readonly CommandDescription[];
  /** In display order. A scenario may choose a subset. */
  readonly actions: readonly StageAction<W>[];
  /** The subset for a scenario that chooses none, if it depends on the settings. Otherwise it is the first three. */
  getDefaultActionIds?(parameters: W['params']): readonly string[];
  /**
   * In a manually controlled run, the commands that a click on a node issues during playback, instead of opening its
   * menu. An empty list does nothing; undefined opens the menu as usual.
   */
  getClickCommands?(address: string, view: WorldView<W>): readonly CommandOf<W>[] | undefined;
  /** For a world whose processes the user can step through their programs. */
  readonly stepping?: {
    /** The commands that only move such a run on. A scenario that offers them keeps its bet after any number. */
    readonly verbs: readonly string[];
    /** The id of the action to suggest after the latest of these commands. */
    getNextActionId(view: WorldView<W>, latest: CommandOf<W> | undefined): string | undefined;
  };
  readonly roles: readonly { readonly name: string; readonly sentence: string }[];
  readonly processes: readonly ProcessDescription<W>[];
  readonly kernel: KernelWorld<W>;
  /** Validates an initial state (`kernel.startDisks`). Returns an error message, or undefined if it is valid. */
  checkStart?(start: Json, parameters: W['params']): string | undefined;
  /** Folds that compute the values and charts of a run. The JSON of the CLI calls them `measures`. */
  readonly metrics: readonly Metric[];
  /**
   * The random faults that the parameters request, drawn from the seed and sorted by time. They are merged into the
   * script.
   */
  randomFaults?(parameters: W['params'], seed: number): readonly ScenarioEntry<W>[];
  /** The ids of the world's optional panels (`features/details/registry.tsx`). */
  readonly panels: readonly string[];
  /** Formats the headline metric shown above the stage. The short form fits the narrowest phone. */
  headline(id: string, metrics: ReadonlyMap<string, MetricValue>, isShort?: boolean): string;
};

/** Something that a model leaves out. `real` says how a real service differs. */
export type Limitation = {
  readonly what: string;
  readonly real: string;
  /** Scenarios of other worlds that show it. */
  readonly seeAlso?: readonly { readonly preset: string; readonly label: string }[];
};

/** A world's definition. Sliders, validation, the catalogue, invariant indicators and charts derive from it. */
export type World<W extends WorldTypes = WorldTypes> = WorldModel<W> & {
  /** One checker per invariant. */
  readonly checkers: readonly Checker[];
  /**
   * An event log sentence for an entry, or undefined if it is not worth showing. The log filters by `level`. `view`, the
   * world at that entry, adds what the trace doesn't record. A caller without it can give the run's `parameters`.
   */
  describeEntry(entry: TraceEntry<W>, view?: WorldView, parameters?: W['params']): Sentence | undefined;
  /** By kind of message, the entry that a job's trace needs. The page keeps no others, to save memory. */
  readonly tracedMessages?: Readonly<Record<string, 'messageSent' | 'messageDelivered'>>;
  /** Beyond this many entries, the page's event log forgets the older half, except for faults and actions. */
  readonly maxLoggedEntries?: number;
};

export type Sentence = {
  readonly text: string;
  readonly level: 'action' | 'trouble' | 'milestone' | 'detail';
  readonly itemId?: number;
  /** It reports a change of a setting with nothing but the setting's label and value. */
  readonly isLabelAndValue?: true;
};

/** A timed command. Addresses and roles are resolved when it runs. */
export type ScenarioEntry<W extends WorldTypes = WorldTypes> = CommandOf<W> & { readonly atMs: number };

/** A script entry as read from a link. Its verb and fields have not been validated yet. */
export type RawEntry = Fields & { readonly atMs: number };

export type AnswerOption = {
  readonly text: string;
  readonly right?: true;
  readonly because?: string;
  /** The run has changed since this answer was marked as right, so nobody bets until its author reviews it. */
  readonly stale?: true;
};

/** An expected outcome. A test runs every library scenario and checks these. */
export type Expectation<MetricId extends string = string> =
  | { readonly promise: string; readonly is: 'kept' | 'broken'; readonly byMs?: number; readonly side?: SideName }
  | {
      readonly figure: MetricId;
      readonly atMs: number;
      readonly min?: number;
      readonly max?: number;
      readonly side?: SideName;
    }
  /** The minimum ratio of the metric on the first side to that on the second. */
  | { readonly figure: MetricId; readonly atMs: number; readonly firstOverSecond: number };

export type SideName = 'first' | 'second';

/** One side of a comparison: its label and its overrides. Its script is merged into the scenario's. */
export type Side<W extends WorldTypes = WorldTypes> = {
  readonly label: string;
  /** A preset of the same world to use for this side. Allowed in files; validation expands it into its differences. */
  readonly preset?: string;
  readonly seed?: number;
  readonly parameters?: ParamOverrides<W>;
  readonly script?: readonly ScenarioEntry<W>[];
};

/** Two runs on one clock. User actions apply to both sides. */
export type Comparison<W extends WorldTypes = WorldTypes> = { readonly [side in SideName]: Side<W> };

/**
 * A condition on a run: a metric enters a range, or an invariant is kept or violated. With `after`, it counts only
 * after a command with that verb.
 */
export type RunCondition<MetricId extends string = string> = {
  readonly after?: string;
  /** A metric id. `min` and `max` bound its value. */
  readonly figure?: MetricId;
  readonly min?: number;
  readonly max?: number;
  /** An invariant id. `is` gives the required verdict. */
  readonly promise?: string;
  readonly is?: 'kept' | 'broken';
};

/** An automatic pause, at a time or when a condition is met, with an explanation for the viewer. */
export type Stop<MetricId extends string = string> = {
  readonly when: RunCondition<MetricId> | { readonly atMs: number };
  readonly why: string;
  /** The addresses and roles that the explanation refers to. */
  readonly at?: readonly string[];
  /** The run has changed since this stop was written, so it is disabled until its author reviews it. */
  readonly stale?: true;
  /** A story's step that its author hasn't rewritten, so the editor keeps it up to date. */
  readonly drafted?: true;
};

/** An author's text, which is `stale` like a stop. */
export type Explanation = { readonly text: string; readonly stale?: true };

/** Marks a story that an author has edited. Its headline is the scenario's title, and its steps are the stops. */
type EditedStory = {
  /** The story's figures cover the run up to here. */
  readonly endMs: number;
  /** The run has changed since the headline was written, so readers don't get it until its author reviews it. */
  readonly stale?: true;
  /** The meter that the story is about. If the run has no such harm, that's its worst. */
  readonly outcomeId?: string;
  /** In place of the drafted *Why*. */
  readonly why?: Explanation;
  /** In place of the drafted *What helps*. */
  readonly help?: Explanation;
  /** The author's rows in the table of fixes. Each has the settings that its run starts with. */
  readonly rows?: readonly Parameters[];
  /** The ids of the drafted rows that the author has removed. */
  readonly removedRows?: readonly string[];
};

/** `name` is the decision point at which the rule is called: `afterFailure`. */
export type RecordedRule = { readonly name: string; readonly decisions: readonly Json[] };

/**
 * A scenario (format 1). The fields from `world` to `rule` determine the run; the rest are for teaching and display.
 */
export type Scenario = {
  readonly format: 1;
  readonly world: string;
  /** The preset that this scenario is based on. */
  readonly preset?: string;
  readonly seed: number;
  readonly untilMs: number;
  readonly parameters: Parameters;
  readonly script: readonly ScenarioEntry[];
  readonly start?: Json;
  /** The decisions of a learner's rule in this run, in call order. */
  readonly rule?: RecordedRule;
  readonly title: string;
  /** The initial playback speed. */
  readonly speed: number;
  readonly question?: string;
  readonly answers?: readonly AnswerOption[];
  /** The id of the headline shown above the stage (`World.headline`). */
  readonly headline?: string;
  readonly stops?: readonly Stop[];
  readonly story?: EditedStory;
  /** The simulated time at which playback starts. */
  readonly opensAtMs?: number;
  /** The ids of its counterpart scenarios. */
  readonly pair?: readonly string[];
  /** Plays two variants side by side. */
  readonly compare?: Comparison;
  readonly expects?: readonly Expectation[];
  /** Suggested actions, each usable once at any time, or repeatedly if it is a step. The scenario's answer still holds after them. */
  readonly offers?: readonly Command[];
  /** The ids of the world's actions to show on the stage. The world has a default. */
  readonly actions?: readonly string[];
  /** The condition under which the run has revealed its answer, regardless of when the user acts. */
  readonly shownWhen?: RunCondition;
  /** The rule's source code, for display. It never runs unless the user asks. */
  readonly code?: string;
  /** One sentence under the title that says what to watch. */
  readonly watch?: string;
  /** The author's name. */
  readonly by?: string;
  /** The language of the text: `de`, `pt-BR`. */
  readonly lang?: string;
  /** The author's names for the world's nouns, by `job` or a kind of process. They never change the run. */
  readonly names?: { readonly [nounId: string]: Name };
  /** In a replay of the configuration check, the settings and job times from which its finding can be shown again. */
  readonly finding?: { readonly [key: string]: Json };
};

/** A validated scenario of a known world: all its parameters are present. */
export type ScenarioOf<W extends WorldTypes> = Omit<Scenario, 'parameters'> & { readonly parameters: W['params'] };

/** A validation error: the path of the bad value, and one sentence saying what was found and what was expected. */
export type Problem = {
  readonly where: string;
  readonly sentence: string;
  /** Set if the value names something that doesn't exist. `suggestion` is the close match that the sentence offers. */
  readonly unknown?: { readonly kind: 'scenario' | 'parameter'; readonly suggestion: string | undefined };
};

export type Checked<T> = { readonly ok: true; readonly value: T } | { readonly ok: false; readonly problem: Problem };

export type { Json, Parameters };
