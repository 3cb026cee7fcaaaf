/** `translate`, `rotate` in degrees, or `scale`. */
export type TransformStep = { readonly name: string; readonly numbers: readonly number[] };

/** The steps of a transform as an attribute of SVG writes it, the outermost first. */
export const stepsOf = (transform: string): TransformStep[] =>
  [...transform.matchAll(/(\w+)\(([^)]*)\)/g)].map(([, name, inside]) => ({
    name: name!,
    numbers: inside!.split(/[ ,]+/).map(Number),
  }));

/** The transform that lies a share of the way from one to another with the same steps. */
export function between(from: string, to: string, share: number): string {
  const starts = stepsOf(from);
  return stepsOf(to)
    .map(({ name, numbers }, step) => {
      const olds = starts[step]?.name === name ? starts[step].numbers : numbers;
      return `${name}(${numbers.map((end, i) => end + ((olds[i] ?? end) - end) * (1 - share)).join(' ')})`;
    })
    .join(' ');
}
