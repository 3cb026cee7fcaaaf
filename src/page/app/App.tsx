import { type ReactNode, useEffect, useLayoutEffect, useMemo, useRef } from 'react';
import { resumeClickedSetup } from '../state/navigation.ts';
import type { Route } from '../state/route.ts';
import { lazyComponent, lazyExport, lazyModule, UpdateGate } from '../ui/index.ts';
import { FileHost } from './FileHost.tsx';
import { NotFoundPage } from './NotFoundPage.tsx';
import { getPageTitle } from './pageTitle.ts';
import { isSavingData, preloadPage } from './preload.ts';
import { Shell } from './Shell.tsx';
import { useRoute } from './useRoute.ts';
import { useTheme } from './useTheme.ts';

// Pages load on demand, so a scenario link doesn't load the front page, or vice versa.
const FrontPage = lazyComponent('the home page', () => import('./front/FrontPage.tsx'));
const PlayerPage = lazyComponent('the playground', () => import('../features/player/PlayerPage.tsx'));
const ProgramPage = lazyComponent('the page “Build it”', () => import('../features/programs/ProgramPage.tsx'));
const TourPage = lazyComponent('the tour', () => import('../features/tour/TourPage.tsx'));
const StoryPage = lazyComponent('the story', () => import('../features/authoring/story/StoryRoute.tsx'));
const OnCallPage = lazyComponent('the game “On call”', () => import('../features/on-call/OnCallPage.tsx'));
const LimitsPage = lazyComponent('the page “Not modelled”', () => import('./pages/LimitsPage.tsx'));
const TroubleshootPage = lazyComponent(
  'the page “Troubleshoot”',
  () => import('./pages/troubleshoot/TroubleshootPage.tsx'),
);
const CheckPage = lazyComponent('the configuration check', () => import('./pages/check/CheckPage.tsx'));
const CustomLessonPage = lazyComponent<{ readonly name: string | undefined; readonly query: URLSearchParams }>(
  'this lesson',
  () => import('../features/authoring/lessons/CustomLessonPage.tsx'),
);

const sitePages = lazyModule(() => import('./pages/sitePages.ts'));
const WorkshopsPage = lazyExport('the workshops', sitePages, (pages) => pages.WorkshopsPage);
const TrainersPage = lazyExport('the page “For trainers”', sitePages, (pages) => pages.TrainersPage);
const ProgramsPage = lazyExport('the programs', sitePages, (pages) => pages.ProgramsPage);
const ScenariosPage = lazyExport('the scenarios', sitePages, (pages) => pages.ScenariosPage);
const ImportPage = lazyExport('the page “Import a log”', sitePages, (pages) => pages.ImportPage);
const WorkshopAddressPage = lazyExport('the workshops', sitePages, (pages) => pages.WorkshopAddressPage);

const referencePages = lazyModule(() => import('./pages/referencePages.ts'));
const CloudPage = lazyExport('the page “In the cloud”', referencePages, (pages) => pages.CloudPage);
const CSharpPage = lazyExport('the page “For C# developers”', referencePages, (pages) => pages.CSharpPage);
const ConceptsPage = lazyExport('the page “Concepts”', referencePages, (pages) => pages.ConceptsPage);
const EtcdLabPage = lazyExport('the lab', referencePages, (pages) => pages.EtcdLabPage);
const ReadingPage = lazyExport('the reading list', referencePages, (pages) => pages.ReadingPage);

const facilitatorPages = lazyModule(() => import('./pages/facilitatorPages.ts'));
const NotesPage = lazyExport('the notes', facilitatorPages, (pages) => pages.NotesPage);
const RunSheetPage = lazyExport('the run sheets', facilitatorPages, (pages) => pages.RunSheetPage);

/** Root component: applies the theme and renders the page for the current route. */
export function App() {
  const route = useRoute();
  const theme = useTheme(route.query.get('theme'));
  const main = useRef<HTMLElement>(null);

  useLayoutEffect(() => {
    document.title = getPageTitle(route);
  }, [route]);

  const pageKey = getPageKey(route);
  const previousPageKey = useRef(pageKey);
  // Navigation scrolls to the top and moves the focus, for screen readers. The initial load does neither. As a layout
  // effect it runs before the page's own effects, which may scroll or focus further.
  useLayoutEffect(() => {
    if (previousPageKey.current === pageKey) return;
    previousPageKey.current = pageKey;
    window.scrollTo?.(0, 0);
    main.current?.focus({ preventScroll: true });
  }, [pageKey]);

  useEffect(() => {
    document.addEventListener('click', resumeClickedSetup);
    return () => document.removeEventListener('click', resumeClickedSetup);
  }, []);

  const isEmbeddedStory = route.page === 'story' && route.query.get('ui') === 'stage';
  useEffect(() => {
    // Preload the remaining chunks after the first paint, unless the user has enabled Save-Data. An embed stores nothing.
    if (isSavingData() || isEmbeddedStory) return;
    const timer = setTimeout(preloadPage, 1500);
    return () => clearTimeout(timer);
  }, [isEmbeddedStory]);

  return (
    <>
      <Shell route={route} theme={theme} main={main}>
        {(siteMenu) => <Page route={route} siteMenu={siteMenu} />}
      </Shell>
      <FileHost />
    </>
  );
}

/** Identifies a page for scroll and focus resets. A different query or concept is still the same page. */
function getPageKey(route: Route): string {
  if (route.page === 'failures') return `failures/${route.world}/${route.id}`;
  if (route.page === 'tour') return `tour/${route.id}`;
  return route.page === 'lesson' ? `lesson/${route.lesson}` : route.page;
}

function Page({ route, siteMenu }: { readonly route: Route; readonly siteMenu: ReactNode }) {
  const playQuery = useMemo(() => {
    if (route.page !== 'lesson') return route.query;
    const query = new URLSearchParams(route.query);
    query.set('lesson', route.lesson);
    return query;
  }, [route]);
  switch (route.page) {
    case 'front':
      return <FrontPage query={route.query} />;
    case 'play':
    case 'lesson':
      return <PlayerPage query={playQuery} siteMenu={siteMenu} />;
    case 'tour':
      return <TourPage id={route.id} siteMenu={siteMenu} notFound={<NotFoundPage path={`/tour/${route.id}`} />} />;
    case 'story':
      return <StoryPage query={route.query} siteMenu={siteMenu} />;
    case 'on-call':
      return <OnCallPage query={route.query} siteMenu={siteMenu} />;
    case 'programs':
      return <ProgramsPage />;
    case 'build':
      return <ProgramPage {...route} siteMenu={siteMenu} notFound={<NotFoundPage path={`/build/${route.id}`} />} />;
    case 'workshops':
      return <WorkshopsPage query={route.query} />;
    case 'trainers':
      return <TrainersPage query={route.query} />;
    case 'scenarios':
      return <ScenariosPage query={route.query} />;
    case 'import':
      return <ImportPage />;
    case 'check':
      return <CheckPage query={route.query} />;
    case 'cloud':
      return <CloudPage />;
    case 'csharp':
      return <CSharpPage />;
    case 'concepts':
      return <ConceptsPage concept={route.concept} />;
    case 'failures':
      return <TroubleshootPage world={route.world} id={route.id} query={route.query} />;
    case 'lab':
      return <EtcdLabPage />;
    case 'limits':
      return <LimitsPage query={route.query} />;
    case 'notes':
      return <NotesPage query={route.query} />;
    case 'own-lesson':
      return <CustomLessonPage name={route.name} query={route.query} />;
    case 'reading':
      return <ReadingPage />;
    case 'run-sheet':
      return <RunSheetPage id={route.lesson} query={route.query} />;
    case 'unknown':
      if (/^\/workshop\//i.test(route.path)) return <WorkshopAddressPage {...route} />;
      return (
        <UpdateGate>
          <NotFoundPage path={route.path} />
        </UpdateGate>
      );
  }
}
