/** One of our terms or settings, and its counterpart in each service that has one. */
export type ComparisonRow<Service extends string> = {
  /** Our term, or the label of our setting. */
  readonly ours: string;
  /** The scenario that shows it. */
  readonly preset: string;
  readonly theirs: { readonly [Name in Service]?: string };
};
