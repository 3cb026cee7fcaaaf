import { normalizePath, type Rolldown } from 'vite';
import { WORLD_IDS } from '../src/worlds/order.ts';

/**
 * The named chunks. Each takes the modules under its paths in `src/`, and all that they import statically, except what
 * an earlier chunk has taken. `tests/browser/journeys/firstLoad.test.ts` checks what a first visit downloads.
 */
const CHUNKS: Readonly<Record<string, readonly string[]>> = {
  // The entry point, and small modules that several routes share.
  page: [
    'app/main.tsx',
    'ui/Select.tsx',
    'ui/icons.tsx',
    'ui/moreIcons.tsx',
    'panels/Stage/gauge.ts',
    'workshop/starting.ts',
    'workshop/share/saveFile.ts',
    'workshop/wholeAddress.ts',
    'workshop/lesson/projected/notesContext.ts',
  ],
  playground: ['workshop/Playground.tsx'],
  'qr-code': ['ui/QrCode.tsx'],
  front: ['app/FrontDoor.tsx'],
  // What several worlds import, so that no world depends on another's chunk.
  'worlds-shared': [
    'jobs/',
    'kernel/',
    'machines/',
    'measures/',
    'scenarios/',
    'words/',
    'promises/probability.ts',
    'stage/figures/',
    'telling/kernelSentences.ts',
  ],
  ...Object.fromEntries(
    WORLD_IDS.map((id) => [id, ['catalogue', 'stage', 'lanes'].map((file) => `worlds/${id}/${file}.ts`)]),
  ),
  drawing: ['panels/Stage/drawing.ts'],
  panels: ['Actions', 'Charts', 'Controls', 'Inspector', 'Jobs', 'Leadership', 'Log', 'Promises'].map(
    (name) => `panels/${name}/`,
  ),
  'raft-panels': ['panels/LogGrid/', 'panels/Operations/'],
  views: ['panels/Messages/', 'panels/States/'],
  reference: ['lessons/reference/', 'lessons/glossary.ts'],
  pages: ['Cloud', 'Concepts', 'CSharp', 'Reading'].map((name) => `workshop/pages/${name}Page.tsx`),
  workshops: ['lessons/', 'worlds/lessons.ts', 'workshop/lesson/RoomCode.tsx'],
  lab: ['workshop/lesson/lab.ts', 'panels/Hindsight/Hindsight.tsx'],
  hindsight: ['panels/Hindsight/search.ts', 'lab/record.ts'],
  votes: ['workshop/votes/'],
  share: ['workshop/share/ShareDialog.tsx'],
  lessons: ['workshop/lesson/LessonColumn.tsx', 'workshop/lesson/own/'],
  ...Object.fromEntries(
    WORLD_IDS.map((id) => [`lesson-${id}`, [`worlds/${id}/lesson/words.ts`, `worlds/${id}/lesson/runSheet.ts`]]),
  ),
  exercises: ['Exercise', 'AttackWritten', 'OwnRun'].map((name) => `workshop/lesson/build/${name}.tsx`),
  editor: ['workshop/lesson/build/Editor.tsx', 'workshop/lesson/build/CSharp.tsx'],
  sandbox: ['exercises/'],
  notes: ['workshop/lesson/projected/NotesPage.tsx'],
  logs: ['workshop/log/OwnLog.tsx', 'workshop/log/LogCard.tsx'],
  // Only a live server's page loads these, so the offline cache and the one-file build leave out `live-*`.
  live: ['workshop/live/join.tsx'],
  'live-presenter': ['workshop/live/'],
};

export const chunkGroups: Rolldown.CodeSplittingGroup[] = Object.entries(CHUNKS).map(([name, paths], index, all) => ({
  name,
  test: (id) => paths.some((path) => normalizePath(id).includes(`/src/${path}`)),
  priority: all.length - index,
}));
