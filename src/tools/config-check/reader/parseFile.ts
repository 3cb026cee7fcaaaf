// The package's main file is UMD, which bundlers can't follow.

import { stripComments } from 'jsonc-parser/lib/esm/main.js';
import { formatCount } from '#common/format/format.ts';
import { type ConfigEntry, FileRefusal, readFlags, splitWords, unrenderedTemplate } from './entry.ts';
import { COMMENT_OR_BLANK, readFlatDocuments } from './flatEntries.ts';
import { flatten, HOOK_COMMAND, toHookEntry } from './flatten.ts';
import { expandTabs, findTabWidth } from './tabWidth.ts';
import { createBudget, readTrees, type Tree, type Trees } from './tree.ts';
import { type ConfigFile, UNNAMED } from './types.ts';
import { isExpression } from './values.ts';

/** A file, with its line ends normalized. C# has no documents. */
export type ParsedFile = ConfigFile & {
  /** Without its folders. */
  readonly baseName: string;
  readonly isCSharp: boolean;
  /** Empty unless it is YAML or JSON. */
  readonly trees: readonly Tree[];
  readonly hasTabs: boolean;
  /** The limits at which a reader has stopped, such as “50 profiles”. Copies of the file share them. */
  readonly exceededLimits: Set<string>;
  /** The keys of each document. Flattening a large template is too much work, so it throws a `FileRefusal`. */
  getDocuments(): readonly (readonly ConfigEntry[])[];
};

type Parsed = Partial<Trees> & { readonly flat?: readonly ConfigEntry[][]; readonly hasTabs?: boolean };

const SIDEKIQ_CONFIG = /^sidekiq([._-][\w.-]+)?\.ya?ml(\.erb)?$/;

/** A value that a template fills in, which YAML may fail to parse. */
const INTERPOLATION = /\{\{|\{%|<%|%\{|\[\[ ?[.$]|^\s*\$[{(]/;
/** Of Go and Jinja, ERB and EJS, FreeMarker, Terraform, Mako and Template Toolkit. */
const DIRECTIVE =
  /^\s*(\{[{%#]|<[%#]|(%\{~?|\[?%|\[\[-?) ?(if|for|range|IF|FOREACH) )|\{\{-?\s*(if|range|with|include|template|toYaml|tpl)\b/;
const TERRAFORM_BLOCK = /^\s*(resource|module)\s+"/;
const TERRAFORM_KEY =
  /^[ \t]*(visibility_timeout_seconds|redrive_policy|function_response_types|reserved_concurrent_executions) +=/m;
const FLAT_LINE = /^((export|ENV)\s|--?\w|\[[\w. -]+\]\s*$|["']?[%\w][\w.[\]-]*["']?\s*[={])/;
const YAML_STRUCTURE = /^\s*(-\s|---|[^\s:=][^:=]*:\s*([#&|>].*)?$)/;
const YAML_PAIR = /^\s*[^\s:=]+:\s.*(?<!\\)$/;
/** A creation, a declaration, a derived class or a type argument. */
const CSHARP_CONFIG =
  /\bnew\s+(Confluent\.Kafka\.)?ConsumerConfig\s*[({]|\bConsumerConfig\?? +\w+\s*[=({;]|\bclass\s[^{};:]{1,500}:\s*[\w.]{0,20}ConsumerConfig\b|<ConsumerConfig>/;
/** Markdown's fence around a block of code, with the block's language. */
const FENCE = /^\s*(`{3,}|~{3,})\s*[\w#+-]*\s*$/;
/** In these languages, a comment or a string can have a fence at the start of a line. */
const FREE_TEXT_TYPES = ['cs', 'sh', 'py', 'env', 'tf'];
const JAVA_CONFIG = /ConsumerConfig\.[A-Z_]{4}|[A-Z]_CONFIG ?,/;
const COMMENT = /(^|\s)(\/\*[\s\S]*?(\*\/|$(?![\s\S]))|(#|\/\/).*)|^[ \t]*[!;].*/gm;

const USE_SET = 'give its values with --stack and --set, or type them into the form.';
const CDK = 'if it defines a CDK stack, check the template that cdk synth writes. Otherwise,';
/** What to do instead, by the extension of a language that we don't read. */
const CODE_ADVICE = new Map([
  ...['ts', 'js', 'mjs', 'cjs', 'py', 'java', 'go'].map((type) => [type, `${CDK} ${USE_SET}`] as const),
  ...['tsx', 'kt', 'kts', 'scala', 'rb', 'rs', 'bicep'].map((type) => [type, USE_SET] as const),
]);

/** A manifest or a chart's values may be named after Sidekiq too. */
export const isSidekiqConfig = ({ baseName, text }: Pick<ParsedFile, 'baseName' | 'text'>): boolean =>
  SIDEKIQ_CONFIG.test(baseName) && !/^(kind|apiVersion|spec|image|services):|^\{/m.test(text);

/** Blanks the fences of a text that is one block of Markdown code, which keeps its line numbers. */
function removeFence(lines: readonly string[], type: string): readonly string[] {
  const hasText = (line: string) => line.trim() !== '';
  const [first, last] = [lines.findIndex(hasText), lines.findLastIndex(hasText)];
  if (FREE_TEXT_TYPES.includes(type) && !FENCE.test(lines[first] ?? '')) return lines;
  const fences = lines.flatMap((line, index) => (FENCE.test(line) ? index : []));
  // A fence that is indented further may be part of a YAML text.
  const outer = fences.filter((index) => lines[index]!.search(/\S/) <= lines[first]!.search(/\S/));
  const inside = outer.find((index) => index !== first && index !== last);
  if (inside === undefined)
    return lines.map((line, index) => ((index === first || index === last) && outer.includes(index) ? '' : line));
  throw new FileRefusal(
    'syntax',
    inside + 1,
    'is a Markdown code fence: give only what is between the fences, one file at a time.',
  );
}

/** Throws a `FileRefusal`. `stack` is the one that the user has named, if any. */
export function parseFile({ name, text: source }: ConfigFile, stack: string | undefined): ParsedFile {
  const baseName = name.replace(/^.*[\\/]/, '');
  const type = /\.(\w+)$/.exec(baseName)?.[1]?.toLowerCase() ?? '';
  const lines = removeFence(
    source
      .replace(/^\uFEFF/, '')
      .replaceAll('\u00a0', ' ')
      .split(/\r\n?|\n/),
    type,
  );
  const text = lines.join('\n');
  const file = {
    name,
    text,
    baseName,
    isCSharp: false,
    trees: [],
    hasTabs: false,
    exceededLimits: new Set<string>(),
    getDocuments: () => [],
  };
  // Pasted text has no extension that tells its language.
  const pastedCode = name === UNNAMED ? text.replace(COMMENT, '') : '';
  if (type === 'cs' || CSHARP_CONFIG.test(pastedCode)) return { ...file, isCSharp: true };
  // Sidekiq renders its own file, and its reader needs only the text.
  if (isSidekiqConfig(file) && text.includes('<%')) return file;
  // The settings of librdkafka's Python client are a plain dictionary.
  const advice = type === 'py' && stack === 'librdkafka' ? undefined : CODE_ADVICE.get(type);
  if (advice !== undefined || JAVA_CONFIG.test(pastedCode))
    throw new FileRefusal('code', undefined, `is source code, which Lockstep doesn’t read: ${advice ?? USE_SET}`);

  const findLine = (pattern: RegExp) =>
    lines.findIndex((line) => !COMMENT_OR_BLANK.test(line) && pattern.test(line)) + 1;
  const block = findLine(TERRAFORM_BLOCK);
  if (block > 0)
    throw new FileRefusal(
      'resources',
      block,
      'starts a Terraform block, which Lockstep doesn’t read. Of Terraform, it checks only SQS with Lambda: give only the attributes of one queue and its function.',
    );
  const directive = findLine(DIRECTIVE);
  let parsed: Parsed;
  try {
    const hasTrailingComments = stack === 'sqs-lambda' || type.startsWith('tf') || TERRAFORM_KEY.test(text);
    parsed = type === 'properties' ? { flat: readFlatDocuments(lines, false) } : parse(lines, hasTrailingComments);
  } catch (error) {
    if (!(error instanceof FileRefusal) || error.reason !== 'syntax') throw error;
    if (directive > 0) throw unrenderedTemplate(directive);
    throw INTERPOLATION.test(lines[error.line! - 1] ?? '') ? unrenderedTemplate(error.line!) : error;
  }
  // A rendered manifest may have another program's templates in its strings.
  if (directive > 0 && parsed.hasTemplateSyntax !== false) throw unrenderedTemplate(directive);
  let documents: readonly (readonly ConfigEntry[])[] | undefined;
  return {
    ...file,
    trees: parsed.trees ?? [],
    hasTabs: parsed.hasTabs ?? false,
    getDocuments() {
      documents ??= toDocuments(parsed).map((entries) => entries.flatMap((entry) => expand(entry, lines)));
      return documents;
    },
  };
}

function toDocuments({ flat, trees = [] }: Parsed): readonly ConfigEntry[][] {
  const spend = createBudget();
  return flat ?? trees.map((tree) => flatten(tree, spend));
}

function parse(lines: readonly string[], hasTrailingComments: boolean): Parsed {
  const content = lines.filter((line) => !COMMENT_OR_BLANK.test(line));
  const first = content[0]?.trim() ?? '';
  if (/^([{[]|\/\*|"[^"]*"\s*:\s*\{)/.test(first) && !FLAT_LINE.test(first)) {
    const json = stripComments(lines.join('\n'), ' ').replaceAll('\t', ' ');
    // The outputs of several commands may follow each other, and a section may be pasted without its parent.
    const listed = json.replace(/"(?:[^"\\\n]|\\.)*"|\}(?=\s*\{)/g, (match) => (match === '}' ? '},' : match));
    if (/^[{[]/.test(json.trimStart())) return readTrees(listed === json ? json : `[${listed}]`);
    if (first.startsWith('"')) return readTrees(`{${json}}`);
  }
  const isFlat = FLAT_LINE.test(first) || first.startsWith('/*') || content.some((line) => FLAT_LINE.test(line));
  const isNested = (line: string, index: number) =>
    /:\s*$/.test(line) && /^\s+\S+:(\s|$)/.test(content[index + 1] ?? '');
  if (isFlat ? content.some(isNested) : content.some((line) => YAML_STRUCTURE.test(line))) return parseYaml(lines);
  // `key: value` on every line is both YAML and a properties file. Only YAML has comments after a value.
  if (!isFlat && content.every((line) => YAML_PAIR.test(line))) {
    const trees = tryYaml(lines);
    if (!(trees instanceof FileRefusal)) return trees;
  }
  return { flat: readFlatDocuments(lines, hasTrailingComments) };
}

function tryYaml(lines: readonly string[]): Trees | FileRefusal {
  try {
    // Maven replaces `@name@` before Spring reads the file.
    return readTrees(lines.map((line) => line.replace(/: @([\w.-]+)@/, ': $$($1)')).join('\n'));
  } catch (error) {
    if (error instanceof FileRefusal && error.reason === 'syntax') return error;
    throw error;
  }
}

/** YAML forbids indenting with tabs. Such a file is read only if its lines can be nested in just one way. */
function parseYaml(lines: readonly string[]): Parsed {
  const findLine = (pattern: RegExp) =>
    lines.findIndex((text) => pattern.test(text) && !COMMENT_OR_BLANK.test(text)) + 1;
  const line = findLine(/^ *\t/);
  // After spaces, a tab may be part of a text.
  if (findLine(/^\t/) === 0) {
    const trees = tryYaml(lines);
    if (!(trees instanceof FileRefusal)) return trees;
    if (line === 0) throw trees;
  }
  const width = findTabWidth(lines);
  const trees = width === undefined ? undefined : tryYaml(lines.map((text) => expandTabs(text, width)));
  if (trees === undefined || trees instanceof FileRefusal)
    throw new FileRefusal('syntax', line, 'is indented with a tab: YAML needs spaces.');
  return { ...trees, hasTabs: true };
}

export const findMaxReceiveCounts = (policy: string): readonly string[] =>
  [...policy.matchAll(/maxReceiveCount[\\"']*\s*[:=][\s\\"']*([^,}"'\\\n]*)/g)].map(([, count]) => count!);

/** Finds keys inside a value: a file in a ConfigMap, SQS's redrive policy, a preStop sleep, or a command line. */
function expand(entry: ConfigEntry, lines: readonly string[]): readonly ConfigEntry[] {
  const { key, text, line } = entry;
  const isLiteralBlock = text.includes('\n') && /\|[+-]?$/.test(lines[line - 1]!.slice(-100).trimEnd());
  if (isLiteralBlock && /\.(properties|ya?ml|json|env|conf)$/.test(key)) {
    try {
      const inner = toDocuments(parse(text.split('\n'), false)).flat();
      return inner.map((embedded) => ({ ...embedded, line: line + embedded.line, isEmbedded: true }));
    } catch (error) {
      if (error instanceof FileRefusal && error.reason === 'syntax') return [entry];
      throw error;
    }
  }
  if (/redrive_?policy$/i.test(key)) {
    const counts = findMaxReceiveCounts(text);
    const texts = counts.length === 0 && isExpression(text) ? [text] : counts;
    return texts.map((count) => ({ ...entry, key: `${key}.maxReceiveCount`, text: count }));
  }
  // Terraform's block, on one line.
  const cap = key === 'scaling_config' ? /maximum_concurrency *= *([^\s}]+)/.exec(text)?.[1] : undefined;
  if (cap !== undefined) return [{ ...entry, key: `${key}.maximum_concurrency`, text: cap }];
  if (HOOK_COMMAND.test(key)) return toHookEntry(entry, ['sh', '-c', text.replaceAll(',', ' ')]);
  if (!/(^|\s)-[-D]\w/.test(text)) return [entry];
  const flags = readFlags(splitWords(text, isLiteralBlock ? line + 1 : line));
  return [entry, ...flags.map((flag) => ({ ...entry, ...flag }))];
}

/** The first `limit` items. If there are more, the user is told. */
export function takeWithinLimit<T>(file: ParsedFile, items: readonly T[], limit: number, unit: string): readonly T[] {
  if (items.length > limit) file.exceededLimits.add(`${formatCount(limit)} ${unit}`);
  return items.slice(0, limit);
}
