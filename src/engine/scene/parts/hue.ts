/** The number of hues that are distinguishable at equal lightness, in both themes. */
const HUE_COUNT = 14;

/** Coprime with the number of hues, so that consecutive ids get clearly different hues. */
const HUE_STEP = 5;

/** An item's fixed OKLCH hue in degrees, derived from its id. */
export function getItemHue(itemId: number): number {
  return Math.round((((itemId * HUE_STEP) % HUE_COUNT) * 360) / HUE_COUNT);
}

/** Term hues in degrees. Reds and oranges are reserved for problems, and consecutive hues differ clearly. */
const TERM_HUES = [285, 255, 145, 325, 200, 105, 350, 170];

/** A term's OKLCH hue in degrees. Hues repeat, so the term number is always shown too. */
export function getTermHue(term: number): number {
  return TERM_HUES[term % TERM_HUES.length]!;
}

/**
 * A CSS colour that follows the theme, through `--dark-share` in `tokens.css`. It stands in for `light-dark`, which
 * Safari lacks before 17.5.
 */
export const lightDark = (light: string, dark: string): string =>
  `color-mix(in oklab, ${light}, ${dark} var(--dark-share))`;

/** The two colours of a `lightDark` colour, or undefined for any other. */
export function parseLightDark(css: string): { readonly light: string; readonly dark: string } | undefined {
  const [, light, dark] = /^color-mix\(in oklab, (.+), (.+) var\(--dark-share\)\)$/.exec(css) ?? [];
  return light === undefined || dark === undefined ? undefined : { light, dark };
}

/** A CSS colour with one hue and a separate lightness and chroma for each theme. */
export const themedColour = (light: string, dark: string, hue: number): string =>
  lightDark(`oklch(${light} ${hue})`, `oklch(${dark} ${hue})`);
