import type { Evidence } from '../scene/result/evidence.ts';
import type { JsonObject } from '../simulation/scenarios/json.ts';
import type { RunCondition, Scenario } from '../simulation/scenarios/types.ts';
import { WITHOUT_QUESTION } from './goal.ts';

/** A plausible change that doesn't solve the problem. Its text is markup, with placeholders of its own run. */
export type WrongFix<Id extends string = string> = {
  /** The change, as a plain action: "Send each request only once". Plain text. */
  readonly say: string;
  /** Parameters that undo the right fix and make this change. A comparison shows them beside neither of its sides' changes. */
  readonly set: JsonObject;
  /** The run stops here. In a comparison, it is about the second side. */
  readonly failsWhen: RunCondition;
  /** What happened, in two or three words: "{metric.lost as job} lost". */
  readonly result: string;
  /** The industry's name for what this change stands for: "At-most-once delivery". */
  readonly concept?: string;
  readonly because: string;
  /** For a standard fix of another problem: a sentence that begins “This change helps when”. */
  readonly rightWhen?: string;
  /** Without it, the run ends on the picture. */
  readonly evidence?: Evidence<Id>;
};

/** Three fixes, each of which runs. The right one is the step's preset. The choice replaces the bet. */
export type Choice<Id extends string = string> = {
  /** The preset that shows the problem. The step opens at its verdict, whose fixes lead to the right option and give its price. */
  readonly problem: Id;
  readonly question: string;
  /** The right fix, worded like the wrong ones. */
  readonly say: string;
  /** What happened with the right fix, in two or three words. */
  readonly result: string;
  readonly rightAt: 0 | 1 | 2;
  /** The more tempting one is first. A projector plays it if nobody has voted. */
  readonly wrong: readonly [WrongFix<Id>, WrongFix<Id>];
};

export type ChoiceOption = Pick<WrongFix, 'say' | 'result'> & {
  /** Undefined for the right option. */
  readonly wrong?: WrongFix;
};

/** The three options, in the order in which they are offered. Browsers and rooms store their indexes. */
export function getOptions({ say, result, rightAt, wrong }: Choice): readonly ChoiceOption[] {
  const options: ChoiceOption[] = wrong.map((fix) => ({ say: fix.say, result: fix.result, wrong: fix }));
  options.splice(rightAt, 0, { say, result });
  return options;
}

/** A wrong fix's run, as input for scenario validation. It meets the same scripted fault as the preset. */
export function getWrongFixInput({ preset = '', compare }: Scenario, { say, set }: WrongFix): JsonObject {
  const base = { format: 1, preset, ...WITHOUT_QUESTION, title: say };
  if (compare === undefined) return { ...base, parameters: set };
  return {
    ...base,
    compare: { first: { label: 'Before', parameters: {} }, second: { label: 'After', parameters: set } },
  };
}
