import { isLog, MAX_LOG_BYTES } from '../../log-parser/isLog.ts';
import type { Catalogue } from '../../simulation/scenarios/catalogue.ts';
import { isObject } from '../../simulation/scenarios/json.ts';
import {
  MAX_SCENARIO_FILE_BYTES,
  parseScenarioText,
  readFileText,
  refuseLargeFile,
} from '../../simulation/scenarios/scenarioFile.ts';
import { checkScenario } from '../../simulation/scenarios/schema.ts';
import type { Checked, Json } from '../../simulation/scenarios/types.ts';
import { readableLinkOf } from '../../state/address.ts';
import { loadCatalogue } from '../../state/catalogues.ts';
import type { GivenLog } from '../../state/givenLog.ts';
import { longRuns } from '../../state/longRuns.ts';
import { lazyModule, NewVersion } from '../../ui/index.ts';
import { worldOfInput } from '../../worlds/inputWorld.ts';
import { linkIn } from './pictureLink.ts';

/** A file as somebody chose or dropped it. */
type GivenFile = Pick<File, 'name' | 'size' | 'arrayBuffer'>;

/** What a file holds, before it is known to be a scenario or a lesson. */
async function readJson(file: GivenFile, name: string): Promise<Checked<Json>> {
  // Something else, and not even read.
  if (file.size > MAX_SCENARIO_FILE_BYTES) return refuseLargeFile(name, file.size);
  const text = readFileText(new Uint8Array(await file.arrayBuffer()), name);
  return text.ok ? parseScenarioText(text.value, name) : text;
}

/** Loads a scenario's world. */
async function loadWorld(content: Json): Promise<Checked<Catalogue>> {
  const world = worldOfInput(content);
  if (!world.ok) return world;
  return { ok: true, value: await loadCatalogue(world.value) };
}

/** The log of a queue, if this is one. */
export async function logIn(file: GivenFile): Promise<GivenLog | undefined> {
  if (file.size > MAX_LOG_BYTES) return undefined;
  const bytes = new Uint8Array(await file.arrayBuffer());
  return isLog(file.name, bytes) ? { name: file.name, bytes } : undefined;
}

const IMAGE = /\.(?:png|jpe?g|webp|gif|avif)$/i;

/** Opens the run of a picture. Other programs may have saved it in another form, and left the link out. */
async function openPicture(file: GivenFile): Promise<string | undefined> {
  const link = file.size > PICTURE_BYTES_MOST ? undefined : linkIn(new Uint8Array(await file.arrayBuffer()));
  if (link === undefined)
    return `there is no link to a run in the picture ${file.name}: “Share” saves one with it, but other programs may take it out`;
  // Also where the address is the same already: somebody may have left its moment.
  history.pushState(null, '', link);
  window.dispatchEvent(new HashChangeEvent('hashchange'));
  return undefined;
}

const PICTURE_BYTES_MOST = 20_000_000;

/**
 * Opens a scenario's file, a lesson's, or a picture's run, at its own address where a link can carry it. Answers what is wrong with it, or
 * undefined.
 */
export async function openFile(file: GivenFile): Promise<string | undefined> {
  if (IMAGE.test(file.name)) return openPicture(file);
  const name = `the file ${file.name}`;
  const content = await readJson(file, name);
  if (!content.ok) return within(name, content.problem.sentence);
  const isLesson = isObject(content.value) && Object.hasOwn(content.value, 'cards');
  try {
    await (isLesson ? lessonModules.load() : loadWorld(content.value));
  } catch (error) {
    if (error instanceof NewVersion)
      return `${name} needs the new version of this page: reload the page, then open the file again`;
    return `${name} needs a part of this page that could not be loaded: wait a moment or reload the page, then open the file again`;
  }
  const sentence = await (isLesson ? openLesson : openScenario)(content.value);
  return sentence && within(name, sentence);
}

const lessonModules = lazyModule(() =>
  Promise.all([import('../../simulation/scenarios/customLesson.ts'), import('../../state/kept.ts')]),
);

async function openLesson(content: Json): Promise<string | undefined> {
  const [{ checkLesson, withoutPresenterNotes, linkToLesson }, { keepLesson, newKey, readLessons }] =
    await lessonModules.load();
  const lesson = checkLesson(content);
  if (!lesson.ok) return lesson.problem.sentence;
  const link = linkToLesson(lesson.value);
  const text = JSON.stringify(lesson.value);
  // Notes for whoever leads stay out of the address.
  const hasNotes = JSON.stringify(withoutPresenterNotes(lesson.value)) !== text;
  if (link !== undefined && !hasNotes) location.hash = link;
  else {
    // The same file is the same lesson.
    const key = readLessons().find((one) => JSON.stringify(one.lesson) === text)?.key ?? newKey();
    keepLesson({ key, lesson: lesson.value });
    location.hash = `#/lesson?kept=${key}`;
  }
  return undefined;
}

async function openScenario(content: Json): Promise<string | undefined> {
  const world = await loadWorld(content);
  const checked = world.ok ? checkScenario(content, world.value) : world;
  if (!checked.ok) return checked.problem.sentence;
  const link = readableLinkOf(checked.value);
  if (link !== undefined) location.hash = link;
  else longRuns.open(checked.value);
  return undefined;
}

const within = (name: string, sentence: string): string =>
  sentence.startsWith(name) ? sentence : `in ${name}, ${sentence}`;
