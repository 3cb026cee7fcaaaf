import { checkWithoutTypes } from '#page/features/exercises/assistance/basicCheck.ts';
import { getProgramApi, getRuleApi } from '#page/features/exercises/assistance/codeApi.ts';
import type { CodeApi, Problem } from '#page/features/exercises/assistance/protocol.ts';
import { languageService } from '#page/features/exercises/assistance/types/languageService.ts';
import { exercises } from '#worlds/registry/exercises.ts';
import { findProgram } from '#worlds/registry/programs.ts';

/** By the id of a program or an exercise. */
export function getApi(id: string): CodeApi {
  const program = findProgram(id);
  return program ? getProgramApi(program) : getRuleApi(exercises.find((exercise) => exercise.id === id)!);
}

/** The starter's first line, with this body. */
export const withBody = (id: string, body: string): string =>
  `${/^export .*$/m.exec(getApi(id).starter)![0]}\n${body}\n}\n`;

const describe = (code: string, problems: readonly Problem[]) =>
  problems.map(({ kind, from, to, sentence }) => ({ kind, text: code.slice(from, to), sentence }));

export const checkBasics = (id: string, code: string) => describe(code, checkWithoutTypes(code, getApi(id)));
export const checkTypes = (id: string, code: string) =>
  describe(code, languageService.check({ api: getApi(id), code, at: 0 }));
