import { normalizeKey } from '#engine/vendors/lookup.ts';
import { formatTimeSpan } from '#engine/vendors/timeSpan.ts';
import { type ConfigEntry, readFlags } from '../entry.ts';
import type { ParsedFile } from '../parseFile.ts';
import { getProgram, listCommands, type Word } from '../shell.ts';
import { get, getPairs, getText } from '../tree.ts';
import type { Field, FieldValue } from '../types.ts';
import { absentValue, agreeOn, type Found, REFERENCE, readValue } from '../values.ts';
import { maskCSharp, readTimeSpanLiteral } from './csharpText.ts';

/* `HostOptions.ShutdownTimeout`, after which .NET's host stops waiting for its services and exits. */

const PROPERTY = 'HostOptions.ShutdownTimeout';
const DOTNET_IMAGE = /dotnet|aspnet/i;
const DOTNET_VARIABLE = /^(DOTNET|ASPNETCORE)_/i;
/** `HostOptions.Initialize` reads this key. */
const CONFIG_KEY = /^(dotnet|aspnetcore)?shutdowntimeoutseconds$/;
/** The host doesn't read this one, but an application may bind its section. */
const SECTION_KEY = /^hostoptionsshutdowntimeout$/;
const ASSIGNMENT = /\bShutdownTimeout\s*=(?!=)\s*|\bUseShutdownTimeout\(\s*/g;
const MAX_ASSIGNMENTS = 10;

export type DotnetContainer = {
  readonly file: string;
  readonly image: string;
  readonly commandLine: readonly Word[];
  readonly environment: readonly ConfigEntry[];
};

/** What the application's own files set. */
export type HostSettings = {
  readonly hasCode: boolean;
  readonly inCode: Found | undefined;
  readonly inAppSettings: Found | undefined;
};

export const findHostSettings = (files: readonly ParsedFile[]): HostSettings => ({
  hasCode: files.some(({ isCSharp }) => isCSharp),
  inCode: agreeOn(files.filter(({ isCSharp }) => isCSharp).flatMap(findAssignments)),
  inAppSettings: agreeOn(files.filter(isProductionSettings).flatMap(findConfigKeys)),
});

const isProductionSettings = ({ baseName }: ParsedFile): boolean =>
  /^appsettings(\.production)?\.json$/i.test(baseName);

const isConfigKey = ({ key }: { readonly key: string }): boolean =>
  [CONFIG_KEY, SECTION_KEY].some((pattern) => pattern.test(normalizeKey(key)));

function findConfigKeys({ name: file, trees: [root] }: ParsedFile): Found[] {
  const section = getPairs(get(root, 'HostOptions')).map(([key, value]) => [`HostOptions:${key}`, value] as const);
  return [...getPairs(root), ...section]
    .map(([key, value]) => ({ key, file, line: value.line, text: getText(value) ?? REFERENCE }))
    .filter(isConfigKey);
}

function findAssignments({ name: file, text: source }: ParsedFile): Found[] {
  const code = maskCSharp(source);
  return [...code.matchAll(ASSIGNMENT)].slice(0, MAX_ASSIGNMENTS).map(({ 0: target, index }) => {
    const literal = readTimeSpanLiteral(code.slice(index + target.length));
    const text = literal && /^\s*[;,)}]/.test(literal.rest) ? formatTimeSpan(literal.ms) : REFERENCE;
    return { key: PROPERTY, file, line: code.slice(0, index).split('\n').length, text };
  });
}

const getWords = ({ commandLine }: DotnetContainer) => listCommands(commandLine).flatMap(({ words }) => words);

export const runsDotnet = (container: DotnetContainer): boolean =>
  DOTNET_IMAGE.test(container.image) ||
  container.environment.some((variable) => DOTNET_VARIABLE.test(variable.key) || isConfigKey(variable)) ||
  getWords(container).some((word) => getProgram(word) === 'dotnet' || word.text.endsWith('.dll'));

/** Code overrides the configuration, in which a flag overrides a variable, and a variable the appsettings. */
export function readHostTimeout(field: Field, container: DotnetContainer, settings: HostSettings): FieldValue {
  const [codeRow, configRow = codeRow] = field.rows;
  if (settings.inCode !== undefined) return readValue(field, codeRow, settings.inCode);
  const entries = [...container.environment, ...readFlags(getWords(container))]
    .filter(isConfigKey)
    .map((entry) => ({ ...entry, file: container.file }));
  // Variables with a prefix configure the host itself, and are read before the appsettings.
  const found = entries.findLast(({ key }) => !DOTNET_VARIABLE.test(key)) ?? settings.inAppSettings ?? entries.at(-1);
  if (found === undefined)
    return absentValue(field, PROPERTY, `${settings.hasCode ? 'code that you didn’t give' : 'your code'} may set it`);
  if (SECTION_KEY.test(normalizeKey(found.key)))
    return readValue(field, codeRow, { ...found, assumption: { why: 'your code binds the section HostOptions' } });
  const assumption = /^ASPNETCORE_/i.test(found.key) ? { why: 'this is a web application' } : undefined;
  return readValue(field, configRow, { ...found, assumption });
}
