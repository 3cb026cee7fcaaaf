import { type ReactNode, type RefObject, useEffect, useRef, useState } from 'react';
import { useLiveSession } from '../state/liveSession.ts';
import { navigate } from '../state/navigation.ts';
import { type Route, to } from '../state/route.ts';
import {
  cx,
  HelpIcon,
  isTyping,
  lazyComponent,
  MenuButton,
  MenuIcon,
  MoonIcon,
  ProjectorIcon,
  SearchIcon,
  SunIcon,
  SystemIcon,
  type Theme,
  type ThemeChoice,
  useCloseOnNavigation,
  useIsTouchScreen,
} from '../ui/index.ts';
import { SkipLink } from '../ui/SkipLink.tsx';
import { Footer } from './Footer.tsx';
import { HeaderLinks, Logo } from './HeaderLinks.tsx';
import { SearchField } from './SearchField.tsx';
import styles from './Shell.module.css';
import { REFERENCE_PAGES, SECTIONS } from './siteMap.ts';

const HelpDialog = lazyComponent('the help', () => import('./HelpDialog.tsx'));

const THEME_CHOICES: readonly { readonly choice: ThemeChoice; readonly label: string; readonly icon: ReactNode }[] = [
  { choice: 'system', label: 'Same as this device', icon: <SystemIcon /> },
  { choice: 'light', label: 'Light', icon: <SunIcon /> },
  { choice: 'dark', label: 'Dark', icon: <MoonIcon /> },
  { choice: 'projector', label: 'Projector', icon: <ProjectorIcon /> },
];

const THEME_ICONS: { readonly [theme in Theme]: ReactNode } = {
  light: <SunIcon />,
  dark: <MoonIcon />,
  projector: <ProjectorIcon />,
};

/**
 * The site frame: logo, navigation, search, theme menu and help. Full-window pages (player, lesson, notes, tour) have their own
 * top bar, so `children` receives all of this as one menu instead.
 */
export function Shell({
  route,
  theme,
  main,
  children,
}: {
  readonly route: Route;
  readonly theme: {
    readonly theme: Theme;
    readonly choice: ThemeChoice;
    readonly choose: (choice: ThemeChoice) => void;
  };
  readonly main: RefObject<HTMLElement | null>;
  readonly children: (siteMenu: ReactNode) => ReactNode;
}) {
  const live = useLiveSession();
  const isTouchScreen = useIsTouchScreen();
  const [isHelpOpen, setHelpOpen] = useState(false);
  useCloseOnNavigation(() => setHelpOpen(false));
  const isFullWindow = ['play', 'lesson', 'build', 'notes', 'tour', 'story', 'on-call'].includes(route.page);

  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.key !== '?' || event.ctrlKey || event.metaKey || event.altKey || isTyping(event.target)) return;
      event.preventDefault();
      setHelpOpen((wasOpen) => !wasOpen);
    };
    window.addEventListener('keydown', onKeyDown);
    return () => window.removeEventListener('keydown', onKeyDown);
  }, []);

  const navItems = [
    ...SECTIONS,
    { label: 'Scenarios', href: to.scenarios },
    { label: 'Search', href: to.search() },
  ].map(({ label, href }) => ({ id: href, label, onSelect: () => navigate(href, 'playground') }));
  const helpItem = {
    id: 'help',
    label: isTouchScreen ? 'Help' : 'Help and keys (?)',
    icon: <HelpIcon />,
    onSelect: () => setHelpOpen(true),
  };
  const themes = THEME_CHOICES.map(({ choice, label, icon }) => ({
    id: choice,
    label,
    icon,
    checked: theme.choice === choice,
    onSelect: () => theme.choose(choice),
  }));
  const siteMenu = (
    <MenuButton
      kind="plain"
      label="Lockstep"
      hideLabel
      icon={<Logo />}
      items={[
        { id: 'front', label: 'Home', onSelect: () => navigate(to.front) },
        'line',
        ...navItems,
        'line',
        ...themes,
        'line',
        helpItem,
      ]}
    />
  );

  return (
    <div className={cx(styles.shell, isFullWindow ? styles.fullWindow : styles.site)}>
      {!isFullWindow && <SkipLink findTarget={() => main.current}>Skip to content</SkipLink>}
      {!isFullWindow && (
        <header className={styles.header}>
          <HeaderLinks current={route.page} />
          <div className={styles.tools}>
            {live && <live.Badge />}
            {!hasOwnSearchField(route) && <HeaderSearch />}
            <span className={styles.wide}>
              <MenuButton kind="plain" label="Theme" hideLabel icon={THEME_ICONS[theme.theme]} items={themes} />
            </span>
            <span className={styles.narrow}>
              <MenuButton
                kind="plain"
                label="Pages"
                hideLabel
                icon={<MenuIcon />}
                items={[...navItems, 'line', ...themes]}
              />
            </span>
          </div>
        </header>
      )}
      {REFERENCE_PAGES.some(({ page }) => page === route.page) && <ReferenceTabs current={route.page} />}
      <main ref={main} id="main" tabIndex={-1} className={styles.main}>
        {children(siteMenu)}
      </main>
      {!isFullWindow && <Footer onHelp={() => setHelpOpen(true)} />}
      {isHelpOpen && <HelpDialog onClose={() => setHelpOpen(false)} />}
    </div>
  );
}

const hasOwnSearchField = (route: Route): boolean => route.page === 'failures' && route.id === undefined;

/** Hands the query to Troubleshoot, so that no other page needs the search index. A narrow header has only a link. */
function HeaderSearch() {
  const [query, setQuery] = useState('');
  const search = () => {
    navigate(to.search(query));
    // The address holds only the beginning of a long text.
    history.replaceState({ ...history.state, searchText: query }, '');
  };
  return (
    <>
      <div className={styles.search}>
        <SearchField size="small" value={query} onChange={setQuery} onSubmit={search} />
      </div>
      <a className={styles.searchLink} href={to.search()} aria-label="Search">
        <SearchIcon size={20} />
      </a>
    </>
  );
}

function ReferenceTabs({ current }: { readonly current: Route['page'] }) {
  const row = useRef<HTMLElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another page means another current tab.
  useEffect(() => {
    // On a phone, the row scrolls sideways.
    const tab = row.current!.querySelector<HTMLElement>('[aria-current]')!;
    row.current!.scrollLeft = tab.offsetLeft - (row.current!.clientWidth - tab.offsetWidth) / 2;
  }, [current]);
  return (
    <nav ref={row} className={styles.tabs} aria-label="Reference">
      {REFERENCE_PAGES.map(({ page, label, href }) => (
        <a key={page} href={href} className={styles.navLink} aria-current={page === current ? 'page' : undefined}>
          {label}
        </a>
      ))}
    </nav>
  );
}
