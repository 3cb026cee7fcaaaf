import { transform } from 'sucrase';

const SOURCES = import.meta.glob<string>('../guest/*.ts', { query: '?raw', import: 'default', eager: true });

/** An import, as Sucrase writes it. */
const REQUIRE_CALL = /\brequire\('([^']+)'\)/g;

type EntryPoint = 'programPrelude' | 'raftLibrary' | 'rulePrelude' | 'structuredClone';

const scripts = new Map<EntryPoint, string>();

/** An expression for a file's exports. Each import gets its own copy of the imported file. */
function inlineModule(specifier: string): string {
  const source = SOURCES[specifier.replace(/^\.\//, '../guest/')];
  if (source === undefined) throw new Error(`Guest code can only import types from ${specifier}.`);
  const { code } = transform(source, { transforms: ['typescript', 'imports'], disableESTransforms: true });
  const linked = code.replace(REQUIRE_CALL, (_, imported) => inlineModule(imported));
  return `((exports) => {${linked}\nreturn exports;})({})`;
}

/** JavaScript for the sandbox, which evaluates to the default export of a file in `guest/`. */
export function getGuestScript(name: EntryPoint): string {
  if (!scripts.has(name)) scripts.set(name, `${inlineModule(`./${name}.ts`)}.default`);
  return scripts.get(name)!;
}
