import { capitalize } from '#common/utils/text.ts';
import { isCSharp } from '#runs/grader/csharpDetection.ts';
import type { LanguageId } from '#runs/grader/programs/servedFile.ts';
import { saveFile } from '../../state/saveFile.ts';
import type { ProgramState, ProgramStore } from './programStore.ts';

/** The page's own editor is always TypeScript. A link can carry C#, which the page shows but can't run. */
export function getLanguage({ file, link, language }: ProgramState): LanguageId {
  if (language !== undefined) return language;
  if (file !== undefined) return file.language;
  return link !== undefined && isCSharp(link.code) ? 'csharp' : 'typescript';
}

export function getFileName({ program: { id }, getState }: ProgramStore): string {
  return getState().file?.name ?? (getLanguage(getState()) === 'csharp' ? `${capitalize(id)}.cs` : `${id}.ts`);
}

export const downloadCode = (store: ProgramStore): void =>
  saveFile(getFileName(store), store.getState().code, 'text/plain');
