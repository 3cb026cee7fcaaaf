/** `translate`, `rotate` in degrees, or `scale`. */
export type TransformStep = { readonly name: string; readonly numbers: readonly number[] };

/** Parses an SVG `transform` attribute into its steps, outermost first. */
export const parseTransform = (transform: string): TransformStep[] =>
  [...transform.matchAll(/(\w+)\(([^)]*)\)/g)].map(([, name, args]) => ({
    name: name!,
    numbers: args!.split(/[ ,]+/).map(Number),
  }));

/** Interpolates linearly between two transforms with the same steps. */
export function interpolateTransform(from: string, to: string, fraction: number): string {
  const starts = parseTransform(from);
  return parseTransform(to)
    .map(({ name, numbers }, step) => {
      const startNumbers = starts[step]?.name === name ? starts[step].numbers : numbers;
      return `${name}(${numbers.map((end, i) => end + ((startNumbers[i] ?? end) - end) * (1 - fraction)).join(' ')})`;
    })
    .join(' ');
}
