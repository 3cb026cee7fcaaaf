import { normalizePath, type Rolldown } from 'vite';
import { WORLD_IDS } from '../../src/worlds/registry/ids.ts';
import { PROGRAM_LOCATIONS } from '../../src/worlds/registry/programIds.ts';
import { TOURS } from '../../src/worlds/registry/tours.ts';

const toShapePaths = (...names: string[]) => names.map((name) => `scene/shapes/${name}.ts`);

/**
 * The named chunks. Each contains the modules under its paths in `src/` or `node_modules/`, and their static imports, except those in an
 * earlier chunk. A file or folder that a chunk names is left out of other chunks' folders. `tests/browser/journeys/firstLoad.test.ts` checks what a first visit downloads.
 */
export const CHUNKS: Readonly<Record<string, readonly string[]>> = {
  // The entry point, and small modules that several routes share.
  page: [
    'app/main.tsx',
    'utils/',
    'curriculum/plan.ts',
    'format/format.ts',
    'failures/pageId.ts',
    'ui/sleep.ts',
    'ui/staticPage.ts',
    'ui/afterPaint.ts',
    'state/worldModules.ts',
    'ui/Label.tsx',
    'ui/icons.tsx',
    'ui/moreIcons.tsx',
    'features/stage/gauge.ts',
    // A style sheet for `playback` would cost every link a request.
    'features/stage/Stage.module.css',
    'features/stage/ToolPreview.module.css',
    'ui/Slider.module.css',
    'state/autoplayRequest.ts',
    'state/workshopProgress.ts',
    'state/solvedDares.ts',
    'state/bookmarks.ts',
    'state/drafts.ts',
    'state/playedScenarios.ts',
    'ui/usePageTitle.ts',
    'app/pages/useScrollToSection.ts',
    'state/learningPath.ts',
    'state/saveFile.ts',
    'state/absoluteUrl.ts',
    'features/presenter/notesContext.ts',
  ],
  // What any running picture needs, with or without the player: the stage, playback, and what several worlds import.
  playback: [
    'features/stage/WorldStage.tsx',
    'features/session/layout/useFontScale.ts',
    'state/catalogues.ts',
    'node_modules/zustand/esm/react/shallow.mjs',
    'simulation/log-evidence/finding.ts',
    'playback/session.ts',
    'playback/frameLoop.ts',
    'ui/Slider.tsx',
    'worlds/shared/',
    'simulation/kernel/',
    'simulation/machines/',
    'simulation/metrics/',
    'simulation/programs/protocol.ts',
    'simulation/scenarios/',
    'format/',
    'failures/formulas.ts',
    'simulation/invariants/probability.ts',
    // A shape that only one world draws stays in that world's chunk.
    ...toShapePaths('chevron', 'disc', 'floor', 'key', 'worker', 'envelope', 'rowParts'),
    'scene/arranging.ts',
    'narration/kernelSentences.ts',
  ],
  player: ['features/player/PlayerPage.tsx'],
  // Small modules that several routes share, but that no first picture needs.
  'page-parts': ['package/', 'ui/Select.tsx', 'ui/CopyButton.tsx', 'ui/inlineCode.tsx', 'features/recipes/Fold.tsx'],
  // Only some worlds' libraries need the vendors' defaults.
  vendors: ['vendors/lookup.ts'],
  // An embed needs these, and must not load the lessons or the programs for them.
  popover: ['ui/Popover.tsx', 'features/cards/FloatingCard.tsx'],
  'qr-code': ['ui/QrCode.tsx'],
  front: ['app/front/FrontPage.tsx'],
  hero: ['app/front/LiveCluster.tsx'],
  'scenario-list': ['worlds/registry/scenarios/scenarioBands.prepared.ts'],
  requirements: ['package/requirements.ts'],
  package: ['features/package/'],
  'program-list': [
    'worlds/registry/workshops/programList.prepared.ts',
    'worlds/registry/programLoaders.ts',
    'state/programProgress.ts',
    'state/texts/',
    'state/heldCode.ts',
    'state/fileReports.ts',
    // A new workshop resets these, and no editor should load the projector for them.
    'state/projectorEntry.ts',
    'features/exercises/savedRule.ts',
  ],
  // Programs, rules, lessons, *Share* and the configuration check share these, and none of them should load the others.
  versions: ['features/versions/', 'ui/useUndo.tsx'],
  // Every reader of files recognises saved work, and none of them should load the code that merges it.
  'work-offer': ['simulation/scenarios/workFileFormat.ts', 'features/work/WorkButtons.tsx'],
  // No link needs the decoders.
  'file-text': ['simulation/scenarios/scenarioFile.ts', 'simulation/scenarios/encoding.ts', 'utils/decodeLeniently.ts'],
  // A room and its notes need these, and must not load the programs for them.
  'file-tab': ['state/fileTab.ts', 'state/programSubmission.ts', 'grader/programs/listing.ts'],
  continue: ['app/front/ContinueLink.tsx'],
  'site-pages': ['app/pages/sitePages.ts'],
  // The producer, the result store and the shapes of piles and lanes, which only Raft does without.
  'jobs-shared': [
    ...[
      'arrivalParameters',
      'eachJobTakesEffectOnce',
      'fixedProducer',
      'producer.actions',
      'producer.machine',
      'recordedJobs',
      'resultStore.actions',
      'resultStore.machine',
    ].map((name) => `worlds/shared/model/${name}.ts`),
    ...toShapePaths('heading', 'laneWorker', 'nameHandle', 'pile', 'shelf', 'tally'),
    'worlds/shared/picture/album.ts',
  ],
  ...Object.fromEntries(WORLD_IDS.map((id) => [id, [`worlds/${id}/play.ts`]])),
  // Tours and stories share these, and neither should load the other.
  screens: ['features/screens/', 'tours/hideParts.ts', 'tours/routineMessages.ts'],
  tour: ['features/tour/TourPage.tsx', 'tours/'],
  // *Share* and *Why?* draft a story too, and must not load its page for that.
  'story-draft': ['stories/storyRequest.ts', 'features/session/analysis/useStory.ts'],
  // The dares, *Share*, the menu and an embed all link to a story, and none of them should load the others.
  'story-link': ['features/session/useStoryHref.ts', 'features/story/editStory.ts', 'features/story/openedStory.ts'],
  story: ['features/authoring/story/StoryRoute.tsx', 'features/story/WatchSteps.tsx'],
  ...Object.fromEntries(TOURS.map(({ world }) => [`tour-${world}`, [`worlds/${world}/teaching/tour/`]])),
  drawing: ['features/stage/drawing.ts'],
  scoreboard: ['features/player/readout/scoreboardParts.ts'],
  // With the chart and D3's scales, which Details and Result share.
  comparison: ['features/player/compare/ComparisonView.tsx'],
  // Before the panels and views, so that a card doesn't wait for them.
  cards: ['features/cards/Card.tsx', 'worlds/shared/picture/jobSpans.ts', 'worlds/shared/explanations/processNotes.ts'],
  'entry-card': ['features/cards/logEntry/LogEntryCard.tsx', 'features/cards/logEntry/JobLogEntry.tsx'],
  ...Object.fromEntries(WORLD_IDS.map((id) => [`cards-${id}`, [`worlds/${id}/cards.ts`]])),
  panels: ['features/details/detailsPanels.ts', 'features/player/details/Details.tsx'],
  'raft-panels': ['features/details/raftPanels.ts'],
  views: ['features/views/secondaryViews.ts', 'features/timeline/WindowFrame.tsx', 'simulation/machines/statechart.ts'],
  // A library link loads these during its first run.
  'verdict-helpers': [
    ...['faultExplanations', 'jobExplanations', 'jobImpediments', 'jobWaits', 'overload', 'overloadSentences'].map(
      (name) => `worlds/shared/explanations/${name}.ts`,
    ),
    'worlds/shared/exercises/exercise.ts',
    'worlds/shared/exercises/unfinishedJobs.ts',
    'curriculum/verdict.ts',
    'scene/result/factText.ts',
    'scene/result/periods.ts',
  ],
  // Verdicts, Troubleshoot and the configuration check share these, and none of them should load the others.
  ...Object.fromEntries(
    WORLD_IDS.map((id) => [
      `fixes-${id}`,
      [`worlds/${id}/explanations/failures/fixTexts.ts`, `worlds/${id}/explanations/failures/procedures.ts`],
    ]),
  ),
  verdict: ['features/player/guide/WrittenVerdict.tsx'],
  ...Object.fromEntries(WORLD_IDS.map((id) => [`verdicts-${id}`, [`worlds/${id}/outcome.ts`]])),
  // The status line, *Result* and *Why?* share it. `forks/help` comes with *Why?*, its only user.
  forks: ['features/session/counterfactual/counterfactualStore.ts'],
  dares: ['features/player/dares/dareComponents.ts'],
  result: ['features/views/Result/'],
  // A live room checks requests against these, and must not load *Why?* for that.
  moves: ['features/controls/playgroundMoves.ts', 'live-protocol/limits.ts'],
  why: ['features/why/Why.tsx'],
  recipes: ['recipes/', 'features/recipes/RecipeView.tsx', 'app/pages/DotnetRecipes.tsx'],
  reference: [
    'curriculum/reference/',
    'curriculum/glossary.ts',
    'app/pages/referencePages.ts',
    'features/lessons/parts/ConceptPopover.tsx',
  ],
  workshops: [
    'curriculum/',
    'worlds/registry/runMetric.ts',
    'worlds/registry/lessons.ts',
    'features/share/LessonQrDialog.tsx',
  ],
  lab: ['features/lessons/runBatch.ts', 'features/why/analysis/RunAnalysis.tsx'],
  record: ['analysis/record.ts'],
  votes: ['features/live/votes/'],
  'custom-lesson': ['simulation/scenarios/customLesson.ts'],
  files: ['features/share/openFile.ts'],
  work: ['features/work/workActions.tsx'],
  share: ['features/share/ShareDialog.tsx'],
  // The steps, the notes and a program's page share these, and none of them should load the others.
  'csharp-names': ['grader/programs/csharpNames.ts', 'features/lessons/planContext.ts'],
  'story-editor': ['features/authoring/story/EditorPage.tsx', 'features/authoring/story/EditorDialog.tsx'],
  lessons: ['features/player/lessonComponents.ts', 'features/authoring/lessons/'],
  ...Object.fromEntries(WORLD_IDS.map((id) => [`lesson-${id}`, [`worlds/${id}/teaching/workshop.ts`]])),
  takeaways: ['features/lessons/takeaways/'],
  'failure-names': ['config-check/failures.ts'],
  failures: ['app/pages/troubleshoot/TroubleshootPage.tsx'],
  search: ['app/pages/troubleshoot/SearchResults.tsx'],
  // A live room's phones need these, and must not load the projector for them.
  'room-record': ['features/room/recordedRuns.ts', 'live-protocol/messages.ts'],
  projector: ['features/presenter/projectorComponents.ts'],
  // A program's page needs these, and must not load the exercises and their worlds for them.
  'run-code': [
    'features/exercises/runCode.ts',
    'features/exercises/lazyEditor.ts',
    'features/exercises/CSharpLink.tsx',
    'features/exercises/assistance/codeApi.ts',
  ],
  // The game and the Raft client share it with the exercises, which load every world.
  'run-history': ['narration/runHistory.ts'],
  exercises: ['features/exercises/exerciseComponents.ts'],
  editor: ['features/exercises/editorComponents.ts'],
  'programs-shared': ['worlds/shared/programs/', 'simulation/programs/'],
  programs: ['features/programs/'],
  'csharp-programs': ['features/presenter/csharpPrograms.ts'],
  'programs-recap': ['features/programs/recap/'],
  'project-zip': ['export/projectZip.ts'],
  // Raft's two programs share it, and neither should load the other.
  connectivity: ['worlds/replicated-queue/explanations/failures/connectivity.ts'],
  ...Object.fromEntries(
    Object.entries(PROGRAM_LOCATIONS).map(([id, { world, folder }]) => [
      `program-${id}`,
      [`worlds/${world}/teaching/${folder}/`],
    ]),
  ),
  notes: ['app/pages/facilitatorPages.ts'],
  logs: ['features/log-import/LogImportDialog.tsx'],
  replay: ['features/player/guide/ReplayPanel.tsx'],
  check: ['app/pages/check/'],
  'config-reader': ['config-check/reader/readSubjects.ts'],
  // Only a live server's page loads these, so the offline cache and the one-file build leave out `live-*`.
  live: ['features/live/join.tsx'],
  'live-presenter': ['features/live/'],
};

const isAt = (id: string, path: string) =>
  normalizePath(id).includes(path.startsWith('node_modules/') ? `/${path}` : `/src/${path}`);
/** No chunk takes this folder whole, so each of its files loads with the reader that imports it. */
const MIGRATIONS_PATH = 'simulation/scenarios/migrations/';
const NAMED_PATHS = [...Object.values(CHUNKS).flat(), MIGRATIONS_PATH];
const isClosestPath = (id: string, path: string) =>
  isAt(id, path) && !NAMED_PATHS.some((other) => other.length > path.length && isAt(id, other));

export const chunkGroups: Rolldown.CodeSplittingGroup[] = Object.entries(CHUNKS).map(([name, paths], index, all) => ({
  name,
  test: (id) => paths.some((path) => isClosestPath(id, path)),
  priority: all.length - index,
}));

/**
 * Some cached copies of the site notice a new version only if its HTML lacks `assets/rolldown-runtime-XKyaHtl9.js`. The
 * runtime's hash rarely changes, so that chunk must never get its default name again.
 */
export const getChunkFileName = ({ name }: Rolldown.PreRenderedChunk): string =>
  name === 'rolldown-runtime' ? 'assets/runtime-[hash].js' : 'assets/[name]-[hash].js';
