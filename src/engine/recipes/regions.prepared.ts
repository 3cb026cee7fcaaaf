import { parseRegions } from './parseRegions.ts';

// Not recursive, because an editor's build writes C# files into `obj`.
const sources = import.meta.glob<string>(['../../../csharp/recipes/*.cs', '../../../csharp/recipes/Uncompiled/*.cs'], {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** Evaluated at build time, so the page bundles the regions without the code around them. */
export const regions = parseRegions(sources);
