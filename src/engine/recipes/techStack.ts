/** The ids are in browser storage and on the command line, so they must not change. */
export const TECH_STACKS = ['azure', 'aws', 'java'] as const;

/** The language and the cloud that a learner works with. */
export type TechStack = (typeof TECH_STACKS)[number];

export const DOTNET = ['azure', 'aws'] as const satisfies readonly TechStack[];

export const TECH_STACK_NAMES: Readonly<Record<TechStack, string>> = {
  azure: '.NET on Azure',
  aws: '.NET on AWS',
  java: 'Java on AWS',
};

export const isTechStack = (value: unknown): value is TechStack => TECH_STACKS.some((stack) => stack === value);
