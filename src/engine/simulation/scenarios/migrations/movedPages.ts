type Keys = { readonly [key: string]: string };

/** The sections of the Workshops page that are now on the trainers' page. */
const TRAINERS_SECTIONS: readonly (string | undefined)[] = ['trainers', 'joining'];

/** Where a page has moved to. `path` has no slash at either end. */
export function findMovedPage(path: string, keys: Keys): { readonly href: string; readonly keys: Keys } | undefined {
  switch (path) {
    case 'workshops':
      if (!TRAINERS_SECTIONS.includes(keys.section)) return undefined;
      return { href: '#/trainers', keys: keys.section === 'trainers' ? { ...keys, section: '' } : keys };
    case 'reference':
      return { href: '#/concepts', keys };
    case 'scenarios':
      return keys.q?.trim() ? { href: '#/failures', keys } : undefined;
    default:
      return undefined;
  }
}
