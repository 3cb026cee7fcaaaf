import type { BlockCheck } from './checks.ts';
import type { TechStack } from './techStack.ts';

export type Language = 'bicep' | 'csharp' | 'java' | 'json' | 'properties' | 'sh' | 'sql' | 'yaml';

/** Code that works as it stands. In all other text, backticks mark code. */
export type Block = {
  /** Lets a reference put this block first: `claim/expiring`. */
  readonly id?: string;
  readonly stacks: readonly TechStack[];
  /** The product, or the place where the code goes. */
  readonly label: string;
  readonly check: BlockCheck;
  readonly language: Language;
  /** Its values are fixed and realistic, never those of a run, which compresses time. C# comes from `getRegion`. */
  readonly code: string;
  /** Groups of lines that a preview shows together. Each quotation names the next line that contains it. */
  readonly excerpts?: readonly (readonly string[])[];
  /** What else it takes to use the code. */
  readonly note?: string;
  /** The usual mistake. Only the first of two halves may lack one. */
  readonly trap?: string;
  /** Ranges and sources, which the page folds. */
  readonly details?: string;
};

/** The code that makes one fix work. */
export type Recipe = {
  /** In the imperative. */
  readonly title: string;
  readonly blocks: readonly Block[];
  /** A stack's first two blocks work only together. */
  readonly needsFirstTwoBlocks?: true;
  /** What a stack needs that has no code here. */
  readonly notes?: { readonly [stack in TechStack]?: string };
  /** The ids of the recipes that its traps mention. */
  readonly related?: readonly string[];
};

export type Recipes = { readonly [id: string]: Recipe };
