import { csharpInterfaces } from '#engine/curriculum/reference/csharp.ts';

/*
 * Extracts the interfaces from the real source files. Evaluated at build time (`scripts/site/prepared.ts`), so that the page
 * bundles only these excerpts.
 */

const csharpSources = import.meta.glob<string>(['../../../../csharp/Recording.cs', '../../../../csharp/rules/*/*.cs'], {
  query: '?raw',
  import: 'default',
  eager: true,
});
const typescriptSources = import.meta.glob<string>(
  ['../../../worlds/common/model/*.ts', '../../../worlds/*/model/protocol/*.ts'],
  {
    query: '?raw',
    import: 'default',
    eager: true,
  },
);

/** Extracts a declaration, up to the first unindented closing brace. */
function extractDeclaration(name: string, source = ''): string {
  const found = new RegExp(`^(?:export )?(?:interface|type) ${name}\\b[\\s\\S]*?^\\}`, 'm').exec(source);
  if (found === null) throw new Error(`The page for C# developers shows ${name}, which is not where it should be.`);
  return found[0];
}

/** The C# and TypeScript source, by interface name. */
export const csharpCode: { readonly [name: string]: { readonly csharp: string; readonly typescript: string } } =
  Object.fromEntries(
    csharpInterfaces.map(({ name, csharp, types, file }) => {
      const declared = types.map((type) => extractDeclaration(type, typescriptSources[`../../../${file}`]));
      return [
        name,
        {
          csharp: extractDeclaration(name, csharpSources[`../../../../csharp/rules/${csharp}`]),
          typescript: declared.join('\n\n'),
        },
      ];
    }),
  );

/** The source of the test recorder for the C# series. */
export const recorderSource: string = csharpSources['../../../../csharp/Recording.cs'] ?? '';
