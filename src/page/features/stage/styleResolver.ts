import { parseLightDark } from '#engine/scene/parts/hue.ts';
import type { StyleResolver } from './paintMarks.ts';

/**
 * Resolves CSS colours and fonts as computed at `host`, and caches them until `forget` is called. The probe element is
 * in a shadow tree, so that probing does not mutate the stage.
 */
export function createStyleResolver(host: HTMLElement): {
  readonly resolve: StyleResolver;
  readonly forget: () => void;
} {
  const cache = new Map<string, string>();
  let isDark: boolean | undefined;
  const tree = host.shadowRoot ?? host.attachShadow({ mode: 'open' });
  const getProbeStyle = (style: Partial<CSSStyleDeclaration> = {}): CSSStyleDeclaration => {
    // A new element each time: under `display: none`, WebKit keeps returning an element's first computed style.
    const probe = document.createElement('i');
    Object.assign(probe.style, style);
    tree.replaceChildren(probe);
    return getComputedStyle(probe);
  };
  const compute = (css: string): string => {
    const cached = cache.get(css);
    if (cached !== undefined) return cached;
    const property = css.startsWith('var(--font') ? 'fontFamily' : 'color';
    const value = getProbeStyle({ [property]: css })[property];
    cache.set(css, value);
    return value;
  };
  return {
    resolve(css) {
      const themed = parseLightDark(css);
      if (themed === undefined) return compute(css);
      // Probe the colour scheme once. Each probe forces a style recalculation, and every hue would need its own.
      isDark ??= getProbeStyle().getPropertyValue('--dark-share').trim() === '100%';
      return isDark ? themed.dark : themed.light;
    },
    forget() {
      cache.clear();
      isDark = undefined;
    },
  };
}

/** Calls the listener when the theme changes or fonts finish loading. Returns an unsubscribe function. */
export function onThemeOrFontChange(listener: () => void): () => void {
  const theme = new MutationObserver(listener);
  theme.observe(document.documentElement, { attributes: true, attributeFilter: ['data-theme'] });
  const queries = ['(prefers-color-scheme: dark)', '(forced-colors: active)'].flatMap(
    (query) => window.matchMedia?.(query) ?? [],
  );
  for (const query of queries) query.addEventListener('change', listener);
  document.fonts?.addEventListener('loadingdone', listener);
  return () => {
    theme.disconnect();
    for (const query of queries) query.removeEventListener('change', listener);
    document.fonts?.removeEventListener('loadingdone', listener);
  };
}
