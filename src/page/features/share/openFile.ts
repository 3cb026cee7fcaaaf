import type { Catalogue } from '#engine/simulation/scenarios/catalogue.ts';
import { checkLesson, linkToLesson, toReadersLesson } from '#engine/simulation/scenarios/customLesson.ts';
import { isJsonObject } from '#engine/simulation/scenarios/json.ts';
import { withCurrentLibraryTexts } from '#engine/simulation/scenarios/migrations/libraryTexts.ts';
import {
  MAX_SCENARIO_FILE_BYTES,
  parseScenarioText,
  readFileText,
  refuseLargeFile,
} from '#engine/simulation/scenarios/scenarioFile.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import type { Checked, Json } from '#engine/simulation/scenarios/types.ts';
import { asSentence } from '#engine/simulation/scenarios/validation.ts';
import {
  describeForeignFile,
  describeOversizedLog,
  isLog,
  MAX_LOG_BYTES,
  NOT_A_LOG,
  SNIFF_BYTES,
} from '#tools/log-parser/file/isLog.ts';
import { getWorldIdFromInput } from '#worlds/registry/inputWorld.ts';
import { getLoadedPreset, getLoadedWorld, loadCatalogue } from '../../state/catalogues.ts';
import { useFileDialog } from '../../state/fileDialog.ts';
import { readFileView } from '../../state/fileView.ts';
import { createVerifiedLink } from '../../state/links.ts';
import { longRuns } from '../../state/longRuns.ts';
import { openAfresh } from '../../state/navigation.ts';
import { toStoryLink } from '../../state/route.ts';
import { createLessonKey, getSavedLessonLink, readLessons, saveLesson } from '../../state/savedLessons.ts';
import { NewVersionError } from '../../ui/index.ts';
import { readLogFile } from '../log-import/readLogFile.ts';
import { holdsWork, openWorkFile } from '../work/lazyWork.ts';
import type { InputFile } from '../work/workFile.ts';
import { extractLinkFromPng, isPng } from './pictureLink.ts';

/** Parses a file as JSON, without validating it as a scenario or lesson. */
async function readJson(file: InputFile, name: string): Promise<Checked<Json>> {
  // Reject an oversized file without reading it.
  if (file.size > MAX_SCENARIO_FILE_BYTES) return refuseLargeFile(name, file.size);
  const text = readFileText(new Uint8Array(await file.arrayBuffer()), name);
  return text.ok ? parseScenarioText(text.value, name) : text;
}

/** Loads a scenario's world. */
async function loadWorld(content: Json): Promise<Checked<Catalogue>> {
  const world = getWorldIdFromInput(content);
  if (!world.ok) return world;
  return { ok: true, value: await loadCatalogue(world.value) };
}

const IMAGE_PATTERN = /\.(?:png|jpe?g|webp|gif|avif)$/i;

/** Opens the run linked in an exported picture. Other programs may have stripped the link when re-saving it. */
async function openPicture(file: InputFile): Promise<string | undefined> {
  const link = file.size > MAX_PICTURE_BYTES ? undefined : extractLinkFromPng(new Uint8Array(await file.arrayBuffer()));
  if (link === undefined)
    return `there is no link to a run in the picture ${file.name}, and a picture ${NOT_A_LOG}: “Share” stores a link inside each picture, but other programs may remove it`;
  openAfresh(link);
  return undefined;
}

const MAX_PICTURE_BYTES = 20_000_000;

const isPicture = async (file: InputFile): Promise<boolean> =>
  IMAGE_PATTERN.test(file.name) || isPng(new Uint8Array(await file.slice(0, 8).arrayBuffer()));

/** Whether Lockstep wrote the file, for a page that reads other JSON too. False if it can't be read. */
export async function isLockstepFile(file: InputFile): Promise<boolean> {
  try {
    if ((await isPicture(file)) || (await holdsWork(file))) return true;
    const content = await readJson(file, file.name);
    const fields = content.ok && isJsonObject(content.value) ? content.value : {};
    return typeof fields.format === 'number' && (fields.cards ?? fields.preset ?? fields.world) !== undefined;
  } catch {
    return false;
  }
}

/**
 * Recognises a file by its content, and opens it: a scenario, a lesson, an exported picture, saved work, a take-home or
 * a log. Returns a sentence on failure, and then nothing has changed. A log among `others` goes first.
 */
export async function openFile(file: InputFile, others: readonly InputFile[] = []): Promise<string | undefined> {
  const problem = await openByContent(file, others).catch((error: unknown) => {
    if (!(error instanceof DOMException)) throw error;
    return `the file ${file.name} could not be read: choose it again, and make sure that it isn’t a folder`;
  });
  return problem && asSentence(problem);
}

async function openByContent(file: InputFile, others: readonly InputFile[]): Promise<string | undefined> {
  const log = await readLogFile([file, ...others]);
  if (log !== undefined) {
    useFileDialog.setState({ log });
    return undefined;
  }
  if (await isPicture(file)) return openPicture(file);
  if (await holdsWork(file)) return openWorkFile(file);
  const name = `the file ${file.name}`;
  if (file.size > MAX_LOG_BYTES) return describeOversizedLog(name, file.size);
  const foreign = describeForeignFile(name, new Uint8Array(await file.slice(0, SNIFF_BYTES).arrayBuffer()));
  if (foreign !== undefined) return foreign;
  const content = await readJson(file, name);
  if (!content.ok) return prefixWithFileName(name, content.problem.sentence);
  if (isJsonObject(content.value) && Object.hasOwn(content.value, 'cards')) {
    const sentence = openLesson(content.value);
    return sentence && prefixWithFileName(name, sentence);
  }
  try {
    await loadWorld(content.value);
  } catch (error) {
    if (error instanceof NewVersionError)
      return `${name} needs the new version of this page: reload the page, then open the file again`;
    return `${name} needs a part of this page that could not be loaded: wait a moment or reload the page, then open the file again`;
  }
  const sentence = await openScenario(content.value);
  return sentence && prefixWithFileName(name, sentence);
}

function openLesson(content: Json): string | undefined {
  const lesson = checkLesson(content);
  if (!lesson.ok) return lesson.problem.sentence;
  const link = linkToLesson(lesson.value);
  const text = JSON.stringify(lesson.value);
  // Keep presenter notes and withheld words out of the URL.
  const hasNotes = JSON.stringify(toReadersLesson(lesson.value)) !== text;
  if (link !== undefined && !hasNotes) location.hash = link;
  else {
    // Reuse the key if this lesson is already saved.
    const key = readLessons().find((saved) => JSON.stringify(saved.lesson) === text)?.key ?? createLessonKey();
    saveLesson({ key, lesson: lesson.value });
    location.hash = getSavedLessonLink(key);
  }
  return undefined;
}

async function openScenario(content: Json): Promise<string | undefined> {
  const world = await loadWorld(content);
  const checked = world.ok ? checkScenario(content, world.value) : world;
  if (!checked.ok) return checked.problem.sentence;
  const preset = getLoadedPreset(checked.value.preset);
  const scenario = preset ? withCurrentLibraryTexts(checked.value, preset) : checked.value;
  const view = readFileView(content, { world: getLoadedWorld(scenario.world)!, untilMs: scenario.untilMs });
  if (!view.ok) return view.problem.sentence;
  const link = createVerifiedLink(scenario, view.value);
  // A card or an answer means that the sender chose the exact moment.
  const isStory = scenario.story !== undefined && (view.value?.card ?? view.value?.why) === undefined;
  if (isStory) openAfresh(toStoryLink(link ?? longRuns.keep(scenario, view.value ?? {})));
  else if (link !== undefined) openAfresh(link);
  else longRuns.open(scenario, view.value);
  return undefined;
}

const prefixWithFileName = (name: string, sentence: string): string =>
  sentence.startsWith(name) ? sentence : `in ${name}, ${sentence}`;

/** A log has at least a header row and a data row, unless it is JSON on one line. */
export const mayBeFile = (text: string): boolean =>
  /\n.*\S/.test(text.trim()) || isLog('', new TextEncoder().encode(text));
