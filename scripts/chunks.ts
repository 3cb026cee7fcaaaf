import { normalizePath, type Rolldown } from 'vite';
import { WORLD_IDS } from '../src/worlds/order.ts';

/**
 * The named chunks. Each takes the modules whose path contains one of its strings, and all that they import statically, except what
 * an earlier chunk has taken. `tests/browser/journeys/firstLoad.test.ts` checks what a first visit downloads.
 */
const CHUNKS: Readonly<Record<string, readonly string[]>> = {
  // The entry point, and what the start page shares with the playground.
  page: ['src/app/main.tsx', 'src/panels/Stage/gauge.ts', 'src/workshop/starting.ts', 'src/workshop/wholeAddress.ts'],
  // With what the worlds share, so that no world depends on another's chunk.
  playground: ['src/workshop/Playground.tsx', 'src/jobs/', 'src/machines/', 'src/measures/', 'src/stage/figures/'],
  front: ['src/app/FrontDoor.tsx'],
  ...Object.fromEntries(
    WORLD_IDS.map((id) => [id, ['catalogue', 'stage', 'lanes'].map((file) => `src/worlds/${id}/${file}.ts`)]),
  ),
  drawing: ['src/panels/Stage/drawing.ts'],
  panels: [
    'src/panels/Charts/',
    'src/panels/Controls/',
    'src/panels/Actions/',
    'src/panels/Promises/',
    'src/panels/Inspector/',
    'src/panels/Log/',
    'src/panels/Jobs/',
    'src/panels/Leadership/',
    'src/panels/LogGrid/',
    'src/panels/Operations/',
    'src/panels/Hindsight/',
    'src/workshop/compare/',
  ],
  views: ['src/panels/Messages/', 'src/panels/States/'],
  share: ['src/workshop/share/ShareDialog.tsx'],
  game: ['src/workshop/game/'],
  lab: ['src/lab/'],
  lessons: ['src/workshop/lesson/LessonColumn.tsx', 'src/workshop/lesson/own/', 'src/workshop/lesson/projected/'],
  ...Object.fromEntries(
    WORLD_IDS.map((id) => [
      `lesson-${id}`,
      [`src/worlds/${id}/lesson/words.ts`, `src/worlds/${id}/lesson/runSheet.ts`],
    ]),
  ),
  pages: ['src/workshop/pages/'],
  editor: ['src/workshop/lesson/build/Editor.tsx'],
  exercises: ['src/workshop/lesson/build/'],
  sandbox: ['src/exercises/'],
  logs: ['src/workshop/log/OwnLog.tsx', 'src/workshop/log/LogCard.tsx'],
  live: ['src/workshop/live/'],
};

export const chunkGroups: Rolldown.CodeSplittingGroup[] = Object.entries(CHUNKS).map(([name, paths], index, all) => ({
  name,
  test: (id) => paths.some((path) => normalizePath(id).includes(path)),
  priority: all.length - index,
}));
