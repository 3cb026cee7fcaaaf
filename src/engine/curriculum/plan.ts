/** What a trainer has chosen of a workshop. It travels in links, as the keys `steps` and `lang`. */
export type Plan = {
  /** Undefined for the whole main path. */
  readonly steps?: readonly string[] | undefined;
  /** What the room writes. Undefined for TypeScript. */
  readonly language?: 'csharp' | undefined;
};

/** In minutes. The longest is a workshop's whole main path. */
export const PLAN_LENGTHS = [90, 45, 20] as const;

export type PlanLength = (typeof PLAN_LENGTHS)[number];

/** Marks what a plan leaves out if it has none of these steps. */
export type AboutSteps = { readonly of?: readonly string[] };

/** More than any workshop has. A link's further ids are ignored. */
const MAX_PLAN_STEPS = 200;
const MAX_STEP_ID_LENGTH = 100;

/** The ids aren't validated here, because the workshop's steps load later. */
export function parsePlan(query: URLSearchParams): Plan {
  const ids = query.get('steps')?.match(/[^\s,]+/g);
  const steps = ids?.slice(0, MAX_PLAN_STEPS).map((id) => id.slice(0, MAX_STEP_ID_LENGTH));
  return { ...(steps && { steps }), ...(query.get('lang') === 'csharp' && { language: 'csharp' }) };
}

/** The plan's keys for a link, such as `steps=naive,recap`. */
export const getPlanKeys = ({ steps, language }: Plan = {}): readonly string[] => [
  ...(steps ? [`steps=${steps.map(encodeURIComponent).join(',')}`] : []),
  ...(language ? [`lang=${language}`] : []),
];

/** The language that a link names, if it isn't one of ours. */
export function findUnknownLanguage(query: URLSearchParams): string | undefined {
  const language = query.get('lang');
  return language === null || ['', 'csharp', 'typescript'].includes(language) ? undefined : language;
}
