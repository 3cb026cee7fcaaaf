import { csharpInterfaces } from '../../curriculum/reference/csharp.ts';

/*
 * The interfaces as they stand in the files that people compile and run. The build runs this file, so that the page gets these
 * few lines of them (`scripts/prepared.ts`).
 */

const programs = import.meta.glob<string>('../../../docs/csharp/**/*.cs', {
  query: '?raw',
  import: 'default',
  eager: true,
});
const ours = import.meta.glob<string>(['../../worlds/shared/*.ts', '../../worlds/*/protocol/*.ts'], {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** A declaration, up to the first line that closes it. */
function declarationOf(name: string, source = ''): string {
  const found = new RegExp(`^(?:export )?(?:interface|type) ${name}\\b[\\s\\S]*?^\\}`, 'm').exec(source);
  if (found === null) throw new Error(`The page for C# developers shows ${name}, which is not where it should be.`);
  return found[0];
}

/** By the interface's name: the C# and the TypeScript. */
export const csharpCode: { readonly [name: string]: { readonly csharp: string; readonly ours: string } } =
  Object.fromEntries(
    csharpInterfaces.map(({ name, csharp, types, file }) => {
      const declared = types.map((type) => declarationOf(type, ours[`../../${file}`]));
      return [
        name,
        { csharp: declarationOf(name, programs[`../../../docs/csharp/${csharp}`]), ours: declared.join('\n\n') },
      ];
    }),
  );

/** What records the tests of the series. */
export const recorder: string = programs['../../../docs/csharp/Recording.cs'] ?? '';
