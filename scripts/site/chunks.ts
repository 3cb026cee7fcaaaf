import { normalizePath, type Rolldown } from 'vite';
import { getForWorld, WORLD_FOLDERS, WORLD_IDS } from '#worlds/registry/ids.ts';
import { PROGRAM_LOCATIONS } from '#worlds/registry/programIds.ts';
import { TOURS } from '#worlds/registry/tours.ts';

const toWorldPath = (id: string, path: string) => `worlds/${getForWorld(WORLD_FOLDERS, id)}/${path}`;
const toShapePaths = (...names: string[]) => names.map((name) => `engine/scene/shapes/${name}.ts`);

/**
 * The named chunks. Each contains the modules under its paths in `src/` or `node_modules/`, and their static imports, except those in an
 * earlier chunk. A file or folder that a chunk names is left out of other chunks' folders. `tests/browser/journeys/firstLoad.test.ts` checks what a first visit downloads.
 */
export const CHUNKS: Readonly<Record<string, readonly string[]>> = {
  // The entry point, and small modules that several routes share.
  page: [
    'page/app/main.tsx',
    'common/utils/',
    'engine/curriculum/plan.ts',
    'common/format/format.ts',
    'engine/failures/pageId.ts',
    'page/ui/sleep.ts',
    'page/ui/staticPage.ts',
    'page/ui/afterPaint.ts',
    'page/state/worldModules.ts',
    'page/ui/Label.tsx',
    'page/ui/icons.tsx',
    'page/ui/moreIcons.tsx',
    'page/features/stage/gauge.ts',
    // A style sheet for `playback` would cost every link a request.
    'page/features/stage/Stage.module.css',
    'page/features/stage/ToolPreview.module.css',
    'page/ui/Slider.module.css',
    'page/state/autoplayRequest.ts',
    'page/features/story/stateKeys.ts',
    'page/state/workshopProgress.ts',
    'page/state/solvedDares.ts',
    'page/state/bookmarks.ts',
    'page/state/drafts.ts',
    'page/state/playedScenarios.ts',
    'page/ui/usePageTitle.ts',
    'page/app/pages/useScrollToSection.ts',
    'page/state/learningPath.ts',
    'page/state/saveFile.ts',
    'page/state/absoluteUrl.ts',
    'page/features/presenter/notesContext.ts',
  ],
  // What any running picture needs, with or without the player: the stage, playback, and what several worlds import.
  playback: [
    'page/features/stage/WorldStage.tsx',
    'page/features/session/layout/useFontScale.ts',
    'page/state/catalogues.ts',
    'node_modules/zustand/esm/react/shallow.mjs',
    'engine/simulation/log-evidence/errorGroup.ts',
    'engine/simulation/log-evidence/finding.ts',
    'runs/playback/session.ts',
    'runs/playback/frameLoop.ts',
    'page/ui/Slider.tsx',
    'worlds/common/',
    'engine/simulation/kernel/',
    'engine/simulation/machines/',
    'engine/simulation/metrics/',
    'engine/simulation/programs/protocol.ts',
    'engine/simulation/scenarios/',
    'common/format/',
    'engine/failures/formulas.ts',
    'engine/simulation/invariants/probability.ts',
    // A shape that only one world draws stays in that world's chunk.
    ...toShapePaths('people', 'crown', 'disc', 'floor', 'key', 'worker', 'envelope', 'rowParts'),
    'engine/scene/arranging.ts',
    'engine/narration/kernelSentences.ts',
  ],
  player: ['page/features/player/PlayerPage.tsx'],
  // Small modules that several routes share, but that no first picture needs.
  'page-parts': [
    'common/package/',
    'page/ui/Select.tsx',
    'page/ui/CopyButton.tsx',
    'page/ui/inlineCode.tsx',
    'page/features/recipes/Fold.tsx',
  ],
  // Only some worlds' libraries need the vendors' defaults.
  vendors: ['engine/vendors/lookup.ts'],
  // An embed needs these, and must not load the lessons or the programs for them.
  popover: ['page/ui/Popover.tsx', 'page/features/cards/FloatingCard.tsx'],
  'qr-code': ['page/ui/QrCode.tsx'],
  front: ['page/app/front/FrontPage.tsx'],
  hero: ['page/app/front/LiveCluster.tsx'],
  'scenario-list': ['worlds/registry/scenarios/scenarioBands.prepared.ts'],
  requirements: ['common/package/requirements.ts'],
  package: ['page/features/package/'],
  'program-list': [
    'worlds/registry/workshops/programList.prepared.ts',
    'worlds/registry/programLoaders.ts',
    'page/state/programProgress.ts',
    'page/state/texts/',
    'page/state/heldCode.ts',
    'page/state/fileReports.ts',
    // A new workshop resets these, and no editor should load the projector for them.
    'page/state/projectorEntry.ts',
    'page/features/exercises/savedRule.ts',
  ],
  // Programs, rules, lessons, *Share* and the configuration check share these, and none of them should load the others.
  versions: ['page/features/versions/', 'page/ui/useUndo.tsx'],
  // Every reader of files recognises saved work, and none of them should load the code that merges it.
  'work-offer': ['engine/simulation/scenarios/workFileFormat.ts', 'page/features/work/WorkButtons.tsx'],
  // No link needs the decoders.
  'file-text': [
    'engine/simulation/scenarios/scenarioFile.ts',
    'engine/simulation/scenarios/encoding.ts',
    'common/utils/decodeLeniently.ts',
  ],
  // A room and its notes need these, and must not load the programs for them.
  'file-tab': ['page/state/fileTab.ts', 'page/state/programSubmission.ts', 'runs/grader/programs/listing.ts'],
  continue: ['page/app/front/ContinueLink.tsx'],
  incident: ['page/app/front/IncidentDialog.tsx'],
  'site-pages': ['page/app/pages/sitePages.ts'],
  // The producer, the result store and the shapes of piles and lanes, which only Raft does without.
  'jobs-shared': [
    ...[
      'arrivalParameters',
      'arrivals',
      'doneJobs',
      'eachJobTakesEffectOnce',
      'fixedProducer',
      'onResult',
      'plannedStop',
      'poison',
      'producer',
      'producer.actions',
      'producer.machine',
      'recordedJobs',
      'resultStore.actions',
      'resultStore.machine',
      'services',
    ].map((name) => `worlds/common/model/${name}.ts`),
    ...toShapePaths('direction', 'heading', 'laneWorker', 'nameHandle', 'pile', 'shelf', 'tally'),
    'worlds/common/picture/album.ts',
    'engine/simulation/kernel/sortedMap.ts',
  ],
  // Load balancing and the web app share these, and neither should load the other.
  'balancer-shared': [
    ...['backoffParameters', 'breaker', 'retries', 'timers'].map((name) => `worlds/common/model/${name}.ts`),
    ...toShapePaths('dispatcher'),
  ],
  ...Object.fromEntries(WORLD_IDS.map((id) => [id, [toWorldPath(id, 'play.ts')]])),
  // Tours and stories share these, and neither should load the other.
  screens: ['page/features/screens/', 'engine/tours/hideParts.ts', 'engine/tours/routineMessages.ts'],
  tour: ['page/features/tour/TourPage.tsx', 'engine/tours/'],
  // *Share* and *Why?* draft a story too, and must not load its page for that.
  'story-draft': [
    'runs/stories/storyRequest.ts',
    'page/features/session/analysis/useStory.ts',
    'page/features/session/analysis/DraftProgress.tsx',
    'page/features/story/Explanations.tsx',
  ],
  // The dares, *Share*, the menu and an embed all link to a story, and none of them should load the others.
  'story-link': [
    'page/features/session/useStoryHref.ts',
    'page/features/story/editStory.ts',
    'page/features/story/openedStory.ts',
  ],
  story: ['page/features/authoring/story/StoryRoute.tsx', 'page/features/story/WatchSteps.tsx'],
  ...Object.fromEntries(TOURS.map(({ world }) => [`tour-${world}`, [toWorldPath(world, 'teaching/tour/')]])),
  drawing: ['page/features/stage/drawing.ts'],
  scoreboard: ['page/features/player/readout/scoreboardParts.ts'],
  // With the chart and D3's scales, which Details and Result share.
  comparison: ['page/features/player/compare/ComparisonView.tsx'],
  // Before the panels and views, so that a card doesn't wait for them.
  cards: [
    'page/features/cards/Card.tsx',
    'worlds/common/picture/jobSpans.ts',
    'worlds/common/explanations/processNotes.ts',
  ],
  // A workshop's shift and a live room's presenter share it, and neither should load the other.
  'shift-results': ['page/features/room/shiftResults.ts'],
  'on-call': ['page/features/on-call/', 'page/state/shifts.ts'],
  'entry-card': ['page/features/cards/logEntry/LogEntryCard.tsx', 'page/features/cards/logEntry/JobLogEntry.tsx'],
  ...Object.fromEntries(WORLD_IDS.map((id) => [`cards-${id}`, [toWorldPath(id, 'cards.ts')]])),
  panels: ['page/features/details/detailsPanels.ts', 'page/features/player/details/Details.tsx'],
  'raft-panels': ['page/features/details/raftPanels.ts'],
  views: [
    'page/features/views/secondaryViews.ts',
    'page/features/timeline/WindowFrame.tsx',
    'engine/simulation/machines/statechart.ts',
  ],
  // A library link loads these during its first run.
  'verdict-helpers': [
    ...['faultExplanations', 'jobExplanations', 'jobImpediments', 'jobWaits', 'overload', 'overloadSentences'].map(
      (name) => `worlds/common/explanations/${name}.ts`,
    ),
    'worlds/common/exercises/exercise.ts',
    'worlds/common/exercises/unfinishedJobs.ts',
    'worlds/common/explanations/noDuplicates.ts',
    'engine/curriculum/verdict.ts',
    'engine/scene/result/factText.ts',
    'engine/scene/result/periods.ts',
  ],
  // Verdicts, Troubleshoot and the configuration check share these, and none of them should load the others.
  ...Object.fromEntries(
    WORLD_IDS.map((id) => [
      `fixes-${id}`,
      [toWorldPath(id, 'explanations/failures/fixTexts.ts'), toWorldPath(id, 'explanations/failures/procedures.ts')],
    ]),
  ),
  verdict: ['page/features/player/guide/WrittenVerdict.tsx'],
  ...Object.fromEntries(WORLD_IDS.map((id) => [`verdicts-${id}`, [toWorldPath(id, 'outcome.ts')]])),
  // The status line, *Result* and *Why?* share it. `runs/forks/help` comes with *Why?*, its only user.
  forks: ['page/features/session/counterfactual/counterfactualStore.ts'],
  dares: ['page/features/player/dares/dareComponents.ts'],
  result: ['page/features/views/Result/'],
  // A live room checks requests against these, and must not load *Why?* for that.
  moves: ['page/features/controls/playgroundMoves.ts', 'runs/live-protocol/limits.ts'],
  why: ['page/features/why/Why.tsx'],
  recipes: ['engine/recipes/', 'page/features/recipes/RecipeView.tsx', 'page/app/pages/DotnetRecipes.tsx'],
  reference: [
    'engine/curriculum/reference/',
    'engine/curriculum/glossary.ts',
    'page/app/pages/referencePages.ts',
    'page/features/lessons/parts/ConceptPopover.tsx',
  ],
  workshops: [
    'engine/curriculum/',
    'worlds/registry/runMetric.ts',
    'worlds/registry/lessons.ts',
    'page/features/share/LessonQrDialog.tsx',
  ],
  lab: ['page/features/lessons/runBatch.ts', 'page/features/why/analysis/WeakSpotResults.tsx'],
  record: ['runs/analysis/record.ts'],
  votes: ['page/features/live/votes/'],
  'custom-lesson': ['engine/simulation/scenarios/customLesson.ts'],
  files: ['page/features/share/openFile.ts'],
  work: ['page/features/work/workActions.tsx'],
  share: ['page/features/share/ShareDialog.tsx'],
  // The steps, the notes and a program's page share these, and none of them should load the others.
  'csharp-names': ['runs/grader/programs/csharpNames.ts', 'page/features/lessons/planContext.ts'],
  // The story's editor asks for names too, and must not load the panels for that.
  'name-fields': ['page/features/authoring/NameFields.tsx'],
  'incident-form': ['page/features/authoring/incident/'],
  'story-editor': ['page/features/authoring/story/EditorPage.tsx', 'page/features/authoring/story/EditorDialog.tsx'],
  lessons: ['page/features/player/lessonComponents.ts', 'page/features/authoring/lessons/'],
  ...Object.fromEntries(WORLD_IDS.map((id) => [`lesson-${id}`, [toWorldPath(id, 'teaching/workshop.ts')]])),
  takeaways: ['page/features/lessons/takeaways/'],
  'failure-names': ['tools/config-check/failures.ts'],
  failures: ['page/app/pages/troubleshoot/TroubleshootPage.tsx'],
  search: ['page/app/pages/troubleshoot/SearchResults.tsx'],
  // A live room's phones need these, and must not load the projector for them.
  'room-record': ['page/features/room/recordedRuns.ts', 'runs/live-protocol/messages.ts'],
  projector: ['page/features/presenter/projectorComponents.ts'],
  // A program's page needs these, and must not load the exercises and their worlds for them.
  'run-code': [
    'page/features/exercises/runCode.ts',
    'page/features/exercises/lazyEditor.ts',
    'page/features/exercises/CSharpLink.tsx',
    'page/features/exercises/assistance/codeApi.ts',
  ],
  // The game and the Raft client share it with the exercises, which load every world.
  'run-history': ['engine/narration/runHistory.ts'],
  exercises: ['page/features/exercises/exerciseComponents.ts'],
  editor: ['page/features/exercises/editorComponents.ts'],
  'programs-shared': ['worlds/common/programs/', 'engine/simulation/programs/'],
  programs: ['page/features/programs/'],
  'csharp-programs': ['page/features/presenter/csharpPrograms.ts'],
  'programs-recap': ['page/features/programs/recap/'],
  'project-zip': ['runs/export/projectZip.ts'],
  // Raft's two programs share it, and neither should load the other.
  connectivity: ['worlds/raft/explanations/failures/connectivity.ts'],
  ...Object.fromEntries(
    Object.entries(PROGRAM_LOCATIONS).map(([id, { world, folder }]) => [
      `program-${id}`,
      [toWorldPath(world, `teaching/${folder}/`)],
    ]),
  ),
  notes: ['page/app/pages/facilitatorPages.ts'],
  logs: ['page/features/log-import/LogImportDialog.tsx'],
  replay: ['page/features/player/guide/ReplayPanel.tsx'],
  check: ['page/app/pages/check/'],
  'config-reader': ['tools/config-check/reader/readSubjects.ts'],
  // Only a live server's page loads these, so the offline cache and the one-file build leave out `live-*`.
  live: ['page/features/live/join.tsx'],
  'live-presenter': ['page/features/live/'],
};

const isAt = (id: string, path: string) =>
  normalizePath(id).includes(path.startsWith('node_modules/') ? `/${path}` : `/src/${path}`);
/** No chunk takes this folder whole, so each of its files loads with the reader that imports it. */
const MIGRATIONS_PATH = 'engine/simulation/scenarios/migrations/';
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
