/** `projector` has a light background, high contrast and larger text. */
export const THEMES = ['light', 'dark', 'projector'] as const;
export type Theme = (typeof THEMES)[number];

/** The user's preference. `system` follows the operating system. */
export type ThemeChoice = Theme | 'system';

export const isTheme = (value: unknown): value is Theme => THEMES.some((theme) => theme === value);

/** Precedence: the link's `theme=`, then the stored preference, then the system's. Invalid values are ignored. */
export function resolveTheme(from: {
  readonly link?: string | null;
  readonly stored?: string | null;
  readonly prefersDark: boolean;
}): Theme {
  if (isTheme(from.link)) return from.link;
  if (isTheme(from.stored)) return from.stored;
  return from.prefersDark ? 'dark' : 'light';
}

/** Sets `data-theme`, which `tokens.css` reads. */
export function applyTheme(theme: Theme, root: HTMLElement = document.documentElement): void {
  root.dataset.theme = theme;
}

const STORAGE_KEY = 'lockstep.theme';

/** The stored preference, or `system` if there is none or storage is unavailable (private windows). */
export function readThemeChoice(): ThemeChoice {
  try {
    const stored = localStorage.getItem(STORAGE_KEY);
    return isTheme(stored) ? stored : 'system';
  } catch {
    return 'system';
  }
}

export function storeThemeChoice(choice: ThemeChoice): void {
  try {
    if (choice === 'system') localStorage.removeItem(STORAGE_KEY);
    else localStorage.setItem(STORAGE_KEY, choice);
  } catch {
    // Without storage, the choice lasts until the page is closed.
  }
}
