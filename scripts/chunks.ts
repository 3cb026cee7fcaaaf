import { readdirSync, readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';

/*
 * Which file of the built page a source goes into: by the moment at which it is needed. A link to a scenario then asks for a few
 * files, each once, and for nothing that it doesn't use.
 */

const SRC = resolve(import.meta.dirname, '../src');

/** Who needs what: a group holds these files and all that they import. */
const NEEDED = {
  page: ['app/main.tsx'],
  front: ['app/FrontDoor.tsx'],
  /** What stands there when a link has opened. */
  room: ['workshop/Playground.tsx', 'workshop/ViewSwitch.tsx'],
  /** Two runs side by side. */
  compare: ['workshop/compare/Sides.tsx', 'workshop/compare/Common.tsx'],
  /** The notes in a window of their own, with what the lesson beside the run needs, too. */
  notes: ['workshop/lesson/projected/NotesPage.tsx'],
  /** How a phone joins a live workshop. */
  live: ['workshop/live/join.tsx'],
  /** What comes by itself as soon as that can be seen. */
  soon: [
    'workshop/keyboard.ts',
    'workshop/Announcer.tsx',
    'workshop/keeping.ts',
    'workshop/onStage/Caption.tsx',
    'workshop/onStage/Outcome.tsx',
    'workshop/onStage/SmallSlider.tsx',
    'workshop/share/DroppedFile.tsx',
    'workshop/votes/Votes.tsx',
    'workshop/write/Signed.tsx',
    'workshop/write/AddRemark.tsx',
    'panels/Stage/Moving.tsx',
    'panels/Transport/Bands.tsx',
    'panels/Transport/Marks.tsx',
    'scenarios/linkPacking.ts',
    'worlds/worldOfLink.ts',
  ],
} as const;

/** A world comes with its library and its drawing. */
const WORLDS = readdirSync(resolve(SRC, 'worlds'), { withFileTypes: true }).flatMap((one) =>
  one.isDirectory() ? [one.name] : [],
);

/** The others share how jobs are made, done and kept. */
const WITHOUT_JOBS = 'replicated-queue';

type Name = string | undefined;

/** What a file takes from others: a name of theirs, or all of them. */
type Import = { readonly from: string; readonly names: readonly string[] | 'all'; readonly isPassedOn: boolean };

const IMPORT = /^(import|export)\s+(?!type\s)(?:([^'";]+?)\s+from\s+)?'([^']+)'/gm;

/** A library is one source, whatever files it consists of. */
const packageOf = (id: string) => /\/node_modules\/(@[^/]+\/[^/]+|[^/]+)\//.exec(id)?.[1];

const read = new Map<string, readonly Import[]>();

function importsOf(file: string): readonly Import[] {
  let imports = read.get(file);
  if (imports === undefined) {
    const code = /\.tsx?$/.test(file) && !file.endsWith('.prepared.ts') ? readFileSync(file, 'utf8') : '';
    imports = [...code.matchAll(IMPORT)].map(([, word, names = '', from]) => {
      const listed = /\{([^}]*)\}/.exec(names)?.[1]?.split(',');
      return {
        from: from!.startsWith('.') ? resolve(dirname(file), from!) : packageOf(`/node_modules/${from}/`)!,
        names: listed ? listed.map((one) => one.trim()).filter((one) => one !== '' && !one.startsWith('type ')) : 'all',
        isPassedOn: word === 'export',
      };
    });
    read.set(file, imports);
  }
  return imports;
}

/** Whether a file of a list (`export * from`) is the one that has this name. */
const has = (file: string, name: string) => new RegExp(`^export \\w+ ${name}\\b`, 'm').test(readFileSync(file, 'utf8'));

/** Files that load together with these. Of a list of names (`ui/index.ts`) only those that somebody asks for. */
function neededBy(starts: readonly string[]): ReadonlySet<string> {
  const files = new Set<string>();
  const seen = new Set<string>();
  const visit = (file: string, name: Name) => {
    const key = `${file} ${name}`;
    if (seen.has(key)) return;
    seen.add(key);
    files.add(file);
    for (const { from, names, isPassedOn } of importsOf(file)) {
      if (names === 'all') {
        const isElsewhere = isPassedOn && name !== undefined && !has(from, name);
        if (!isElsewhere) visit(from, isPassedOn ? name : undefined);
      } else
        for (const one of names) {
          const [there, here = there] = one.split(' as ');
          if (!isPassedOn || name === undefined || name === here) visit(from, there);
        }
    }
  };
  for (const start of starts) visit(resolve(SRC, start), undefined);
  return files;
}

const page = neededBy(NEEDED.page);
const front = neededBy(NEEDED.front);
const room = neededBy(NEEDED.room);
const compare = neededBy(NEEDED.compare);
const notes = neededBy(NEEDED.notes);
const live = neededBy(NEEDED.live);
const soon = neededBy(NEEDED.soon);
const worlds = WORLDS.map((world) => ({
  world,
  files: neededBy([`worlds/${world}/onStage.ts`, `worlds/${world}/stage.ts`]),
  library: neededBy([`worlds/${world}/catalogue.ts`]),
}));

const LIVE =
  /\/src\/(gathering\/|workshop\/live\/|playback\/led\.ts|worlds\/textFields\.|worlds\/replicated-queue\/votes\.ts)/;

/** What stands before a link's first picture. */
export const FIRST_CHUNKS: ReadonlySet<string> = new Set(['page', 'room', 'jobs', ...WORLDS]);

/** The name of the built file; undefined leaves it to the bundler. */
export function chunkOf(id: string): string | undefined {
  const file = packageOf(id) ?? id.split('?')[0]!;
  // React is more than one library, and the fonts are of no file's.
  if (/^(react|react-dom|scheduler|@fontsource.*)$|vite\/preload-helper/.test(file)) return 'page';
  const users = worlds.flatMap(({ world, files }) => (files.has(file) ? [world] : []));
  if (page.has(file) || (front.has(file) && (room.has(file) || users.length > 0))) return 'page';
  // Otherwise every link would also fetch the world that shares this file.
  if (room.has(file) || (soon.has(file) && users.length > 0)) return 'room';
  if (users.length === 1) return users[0];
  if (users.length > 1) return users.includes(WITHOUT_JOBS) ? 'room' : 'jobs';
  if (compare.has(file)) return 'compare';
  if (soon.has(file)) return 'soon';
  const libraries = worlds.flatMap(({ world, library }) => (library.has(file) ? [world] : []));
  if (libraries.length === 1) return `${libraries[0]}-library`;
  if (libraries.length > 1) return libraries.includes(WITHOUT_JOBS) ? 'soon' : 'jobs-library';
  if (front.has(file)) return 'front';
  // Only the page of a live server asks for these.
  if (LIVE.test(file)) return live.has(file) ? 'live' : 'live-later';
  // The pages to read need the reference, too.
  if (notes.has(file) && !file.includes('/reference/')) return 'notes';
  const [, lesson] =
    /\/src\/worlds\/([\w-]+)\/lesson\/(?:words|context|observe|discuss|implement|test|reflect|names)\.ts$/.exec(file) ??
    [];
  return lesson && `lesson-${lesson}`;
}
