import {
  decodeConfig,
  FILES_TO_CHOOSE,
  MAX_CONFIG_BYTES,
  MAX_CONFIG_FILES,
  refuseFile,
  refuseNothing,
} from '#tools/config-check/reader/decode.ts';
import { findStackCheck, STACK_CHECKS } from '#tools/config-check/stacks.ts';
import { fileOpener } from '../../../features/share/lazyOpenFile.ts';
import { splitFragment } from '../../../state/route.ts';
import { type OpenedFile, replaceFiles, setSources, useFormStore } from './formStore.ts';
import { readerModule } from './useSubjects.ts';

const reject = (fileError: string): void => useFormStore.setState({ fileError });

async function readConfigFile(file: File): Promise<OpenedFile> {
  const { name } = file;
  try {
    // One byte over the limit is enough for a refusal.
    return {
      name,
      content: decodeConfig(name, new Uint8Array(await file.slice(0, MAX_CONFIG_BYTES + 1).arrayBuffer())),
    };
  } catch {
    return { name, content: refuseFile(name, 'syntax', 'could not be opened: choose it again, or paste its text.') };
  }
}

const rejectCount = (count: number): void =>
  reject(`That makes ${count} files: choose at most ${MAX_CONFIG_FILES}, such as those of one service.`);

const getText = ({ content }: OpenedFile): string | undefined => ('text' in content ? content.text : undefined);

/** A browser doesn't tell a file's folder, so another file of the same name goes into a numbered one. */
function addFile(files: readonly OpenedFile[], added: OpenedFile): readonly OpenedFile[] {
  const namesakes = files.filter(({ name }) => name.split('/').at(-1) === added.name);
  if (namesakes.some((file) => getText(file) === getText(added))) return files;
  const name = namesakes.length === 0 ? added.name : `folder-${namesakes.length + 1}/${added.name}`;
  return [...files, { name, content: 'text' in added.content ? { ...added.content, name } : added.content }];
}

/** Replaces the form's files, except for those in `kept`. If it refuses them all, the form stays as it is. */
export async function openFiles(files: readonly File[], kept: readonly OpenedFile[] = []): Promise<void> {
  if (files.length === 0) return;
  const opener = files.length === 1 ? await fileOpener.load().catch(() => undefined) : undefined;
  if (opener && (await opener.isLockstepFile(files[0]!)))
    return useFormStore.setState({ fileError: await opener.openFile(files[0]!) });
  if (files.length > MAX_CONFIG_FILES) return rejectCount(files.length);
  const opened = await Promise.all(files.map(readConfigFile));
  const reader = await readerModule.load().catch(() => undefined);
  if (reader === undefined)
    return reject('A part of this page couldn’t be loaded. Check your connection, then try again.');
  const stack = findStackCheck(splitFragment(location.hash).query.get('stack'));
  const refusals = opened.flatMap(({ content }) => reader.findFileRefusal(content, stack)?.sentence ?? []);
  if (refusals.length === opened.length) return reject(refusals.join(' '));
  const all = opened.reduce(addFile, kept);
  if (all.length > MAX_CONFIG_FILES) return rejectCount(all.length);
  if (kept.length > 0) return setSources({ files: all });
  // Files without anything to check may still help later ones, but they don't replace any.
  const reading = reader.readSubjects(
    all.map(({ content }) => content),
    STACK_CHECKS,
    stack,
  );
  if (reading.subjects.length > 0 || useFormStore.getState().files.length === 0) return replaceFiles(all);
  const names = all.map(({ name }) => name);
  reject((reading.refusals[0] ?? refuseNothing(names, stack, 'use “Add …”, or press “Clear” first.')).sentence);
}

export function openDroppedFiles({ files, items }: DataTransfer): void {
  const folder = [...(items ?? [])].map((item) => item.webkitGetAsEntry?.()).find((entry) => entry?.isDirectory);
  if (folder) reject(`${folder.name} is a folder: choose files in it, such as ${FILES_TO_CHOOSE}.`);
  else void openFiles([...files]);
}
