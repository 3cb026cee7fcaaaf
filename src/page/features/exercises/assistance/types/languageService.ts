import ts from '@typescript/typescript6';
import { createDeclarations } from '#runs/grader/programs/declarations.ts';
import { getGlobalDeclarations } from '../globals.ts';
import type { Answers, Question } from '../protocol.ts';
import { annotate } from './annotate.ts';
import { API_FILE, CODE_FILE } from './evidence.ts';
import { createRuleDeclarations } from './ruleDeclarations.ts';
import { createErrorFilter } from './typeErrors.ts';

/** The declarations of JavaScript's built-ins, without those that the sandbox lacks or that nobody needs there. */
const LIBRARIES = import.meta.glob<string>(
  [
    '../../../../../../node_modules/@typescript/typescript6/node_modules/@typescript/old/lib/lib.es{5,20*.*,next.*}.d.ts',
    '!**/*.{full,intl,sharedmemory,temporal}.d.ts',
  ],
  { query: '?raw', import: 'default', eager: true, exhaustive: true },
);

const OPTIONS: ts.CompilerOptions = {
  target: ts.ScriptTarget.ESNext,
  module: ts.ModuleKind.ESNext,
  moduleDetection: ts.ModuleDetectionKind.Force,
  noLib: true,
  types: [],
  // Without `noImplicitAny`, `[]` could hold nothing, and `let x = null` only null.
  strict: true,
  useUnknownInCatchVariables: false,
  // Raft's messages may have any fields, so only this finds `reply.granted`.
  noPropertyAccessFromIndexSignature: true,
};

const files = new Map<string, { readonly text: string; readonly version: number }>();

function write(name: string, text: string): void {
  const file = files.get(name);
  if (file?.text !== text) files.set(name, { text, version: (file?.version ?? 0) + 1 });
}

for (const [index, text] of Object.values(LIBRARIES).entries()) write(`/lib${index}.d.ts`, text);

const service = ts.createLanguageService({
  getCompilationSettings: () => OPTIONS,
  getScriptFileNames: () => [...files.keys()],
  getScriptVersion: (name) => String(files.get(name)?.version),
  getScriptSnapshot: (name) => (files.has(name) ? ts.ScriptSnapshot.fromString(files.get(name)!.text) : undefined),
  getCurrentDirectory: () => '/',
  getDefaultLibFileName: () => '/lib0.d.ts',
  fileExists: (name) => files.has(name),
  readFile: (name) => files.get(name)?.text,
  // Code from the learner's own editor imports `./lockstep-raft.js`.
  resolveModuleNameLiterals: (literals) =>
    literals.map(({ text }) => ({
      resolvedModule: text.includes('lockstep-') ? { resolvedFileName: API_FILE, extension: '.d.ts' } : undefined,
    })),
});

function load({ api, code }: Question) {
  const declarations =
    api.kind === 'rule' ? createRuleDeclarations(api) : createDeclarations({ id: api.entry, api: api.entries });
  const annotated = annotate(code, api.entry, declarations);
  write('/globals.d.ts', getGlobalDeclarations(api));
  write(API_FILE, declarations);
  write(CODE_FILE, annotated.text);
  const program = service.getProgram()!;
  const toSpan = ({ start = 0, length = 0 }) => ({
    from: annotated.toCode(start),
    to: annotated.toCode(start + length),
  });
  return {
    file: program.getSourceFile(CODE_FILE)!,
    checker: program.getTypeChecker(),
    toText: annotated.toText,
    toSpan,
  };
}

/** The code must have no syntax error. */
function check(question: Question): Answers['check'] {
  const { file, checker, toSpan } = load(question);
  const judge = createErrorFilter(file, checker);
  return service.getSemanticDiagnostics(CODE_FILE).flatMap((error) => {
    const finding = judge(error);
    return finding ? [{ ...toSpan(error), ...finding }] : [];
  });
}

function complete(question: Question): Answers['complete'] {
  const { code, at } = question;
  const { checker, toText } = load(question);
  const found = service.getCompletionsAtPosition(CODE_FILE, toText(at), { includeSymbol: true });
  if (found === undefined) return undefined;
  const typed = /[\w$]*$/.exec(code.slice(code.lastIndexOf('\n', at - 1) + 1, at))![0];
  const isShortList = found.isMemberCompletion || found.entries[0]?.kind === 'string';
  // Only prefixes match, and no keywords, so that Enter after `else` starts a line. A warning is a guessed name.
  const isOffered = ({ name, kind }: ts.CompletionEntry) =>
    kind !== 'keyword' && kind !== 'warning' && (isShortList || name.startsWith(typed));
  const options = found.entries.filter(isOffered).map(({ name, sortText, symbol }) => {
    const [call] = symbol ? checker.getTypeOfSymbol(symbol).getCallSignatures() : [];
    const info = ts.displayPartsToString(symbol?.getDocumentationComment(checker));
    return {
      label: name,
      // TypeScript ranks from 10, the best, to 18. A `z` marks a deprecated name.
      boost: -Number.parseInt(sortText.replace('z', '9').slice(0, 2), 10),
      ...(call && { detail: `(${call.parameters.map((parameter) => parameter.name).join(', ')})` }),
      ...(info !== '' && { info }),
    };
  });
  return { from: at - typed.length, options, isShortList };
}

function hover(question: Question): Answers['hover'] {
  const { toText, toSpan } = load(question);
  const info = service.getQuickInfoAtPosition(CODE_FILE, toText(question.at));
  // Without a prefix such as "(method)".
  const signature = ts.displayPartsToString(info?.displayParts).replace(/^\([a-z ]+\) /, '');
  const sentence = ts.displayPartsToString(info?.documentation);
  const saysNothing = sentence === '' && /(?:^|: )any$/.test(signature);
  return info === undefined || saysNothing ? undefined : { ...toSpan(info.textSpan), signature, sentence };
}

function signature(question: Question): Answers['signature'] {
  const { toText, toSpan } = load(question);
  const help = service.getSignatureHelpItems(CODE_FILE, toText(question.at), undefined);
  const sentence = ts.displayPartsToString(help?.items[help.selectedItemIndex]?.documentation);
  const entry = question.api.entries.find((candidate) => candidate.sentence === sentence);
  return help && entry && { ...toSpan(help.applicableSpan), ...entry };
}

/** TypeScript's own language service, for one file of a learner's. */
export const languageService = { check, complete, hover, signature };
