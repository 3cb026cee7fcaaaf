import { useLayoutEffect, useState } from 'react';
import {
  applyTheme,
  isTheme,
  readThemeChoice,
  resolveTheme,
  storeThemeChoice,
  type Theme,
  type ThemeChoice,
  useMediaQuery,
} from '../ui/index.ts';

/**
 * Returns the active theme. A link's `theme=` applies for the rest of the visit, until the user picks a theme. It isn't
 * stored, because someone else's link must not change the user's preference.
 */
export function useTheme(linkTheme: string | null): {
  readonly theme: Theme;
  readonly choice: ThemeChoice;
  readonly choose: (choice: ThemeChoice) => void;
} {
  const [choice, setChoice] = useState(readThemeChoice);
  const [override, setOverride] = useState<{ readonly link: string | null; readonly theme: Theme | null }>({
    link: null,
    theme: null,
  });
  const prefersDark = useMediaQuery('(prefers-color-scheme: dark)');
  if (linkTheme !== override.link)
    setOverride({ link: linkTheme, theme: isTheme(linkTheme) ? linkTheme : override.theme });

  const theme = resolveTheme({ link: override.theme, stored: choice, prefersDark });
  useLayoutEffect(() => applyTheme(theme), [theme]);

  return {
    theme,
    choice: override.theme ?? choice,
    choose: (next) => {
      setOverride({ link: linkTheme, theme: null });
      setChoice(next);
      storeThemeChoice(next);
    },
  };
}
