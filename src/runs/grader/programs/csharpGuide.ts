import { getApiName, type Level, type Program } from '#worlds/common/programs/program.ts';
import { spellInCSharp } from './csharpNames.ts';
import { type ApiEntry, COMMON_API, CSHARP_TEXTS, type CSharpTexts } from './csharpTexts.ts';
import type { LevelGuide, ProgramGuide } from './servedFile.ts';

/** The entries in C#, by their names in TypeScript. */
function translateApi(program: Program, texts: CSharpTexts): ReadonlyMap<string, ApiEntry> {
  const entries = program.api.map((entry): [string, ApiEntry] => {
    const name = getApiName(entry);
    const signature = texts.respell?.(entry.signature).replace('timeoutMs', 'timeout') ?? entry.signature;
    const override = texts.api[name] ?? signature;
    return [name, typeof override === 'string' ? { ...entry, signature: override } : override];
  });
  return new Map([...entries, ...Object.entries(COMMON_API)]);
}

/** A program's texts with the names of C#, and its code. `readFile` takes a path in `csharp/programs`. */
export function createCSharpGuide(program: Program, readFile: (path: string) => string): ProgramGuide {
  const texts = CSHARP_TEXTS[program.id]!;
  const api = translateApi(program, texts);
  const translateName = (name: string) => getApiName(api.get(name)!);
  const translate = (text: string) => spellInCSharp(program.id, text);
  const readCode = (name: string) => readFile(`${program.id}/${name}.cs`);
  const getLevelGuide = (level: Level): LevelGuide => ({
    brief: translate(level.brief),
    idea: translate(level.idea),
    rules: level.rules?.map((rule) => ({ ...rule, text: translate(rule.text) })),
    hint: translate(level.hint),
    introduces: level.introduces.map(translateName),
    solution: readCode(level.id),
    early: level.early && { ...level.early, solution: readCode(`${level.id}-early`) },
    ...texts.levels[level.id],
  });

  return {
    starter: readCode('starter'),
    api: [...api.values()].map((entry) => ({ ...entry, sentence: translate(entry.sentence) })),
    limitations: program.limitations.map(translate),
    levels: Object.fromEntries(program.levels.map((level) => [level.id, getLevelGuide(level)])),
  };
}
