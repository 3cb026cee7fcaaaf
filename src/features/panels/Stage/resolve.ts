import type { Resolve } from './paint.ts';

/** A colour for each ground. */
const ON_BOTH = /^light-dark\((.+), (.+)\)$/;

/**
 * What the page's style makes of a colour or of a font at a place of the page, until one forgets it. It is asked in a
 * shadow tree, so that asking changes nothing on the stage.
 */
export function createResolve(host: HTMLElement): { readonly resolve: Resolve; readonly forget: () => void } {
  const known = new Map<string, string>();
  const tree = host.shadowRoot ?? host.attachShadow({ mode: 'open' });
  const probe = document.createElement('i');
  tree.replaceChildren(probe);
  const ask = (css: string): string => {
    const before = known.get(css);
    if (before !== undefined) return before;
    const property = css.startsWith('var(--font') ? 'fontFamily' : 'color';
    probe.style[property] = css;
    const value = getComputedStyle(probe)[property];
    known.set(css, value);
    return value;
  };
  return {
    resolve(css) {
      const [, light, dark] = ON_BOTH.exec(css) ?? [];
      if (light === undefined || dark === undefined) return ask(css);
      // Each question costs the browser a look at the whole page, and each hue would be one more.
      return ask('light-dark(white, black)') === 'rgb(0, 0, 0)' ? dark : light;
    },
    forget: () => known.clear(),
  };
}

/** Calls back when the page's colours or its fonts are other ones. */
export function onNewLook(tell: () => void): () => void {
  const theme = new MutationObserver(tell);
  theme.observe(document.documentElement, { attributes: true, attributeFilter: ['data-theme'] });
  const queries = ['(prefers-color-scheme: dark)', '(forced-colors: active)'].flatMap(
    (query) => window.matchMedia?.(query) ?? [],
  );
  for (const query of queries) query.addEventListener('change', tell);
  document.fonts?.addEventListener('loadingdone', tell);
  return () => {
    theme.disconnect();
    for (const query of queries) query.removeEventListener('change', tell);
    document.fonts?.removeEventListener('loadingdone', tell);
  };
}
