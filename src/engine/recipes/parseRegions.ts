/** Texts by their path, or by their region's name. */
type Texts = { readonly [key: string]: string };

type Region = { readonly name: string; readonly place: string; readonly indent: string; readonly lines: string[] };

/** The code between each `#region name` and `#endregion` of these C# files, without the directive's indentation. */
export function parseRegions(sources: Texts): Texts {
  const regions = new Map<string, Region>();
  for (const region of Object.entries(sources).flatMap(([path, source]) => parseFile(path, source))) {
    const first = regions.get(region.name);
    if (first !== undefined) throw new Error(`${region.place}: the region ${region.name} is also at ${first.place}.`);
    regions.set(region.name, region);
  }
  return Object.fromEntries([...regions].map(([name, { lines }]) => [name, lines.join('\n')]));
}

function parseFile(path: string, source: string): Region[] {
  const regions: Region[] = [];
  let open: Region | undefined;
  for (const [index, line] of source.split(/\r?\n/).entries()) {
    const place = `${path}:${index + 1}`;
    const [, indent = '', directive, name = ''] = /^(\s*)#(region|endregion)\b\s*(.*?)\s*$/.exec(line) ?? [];
    if (directive === 'region') {
      if (open !== undefined) throw new Error(`${place}: expected #endregion before the next #region.`);
      if (name === '') throw new Error(`${place}: expected a name after #region.`);
      open = { name, place, indent, lines: [] };
    } else if (directive === 'endregion') {
      if (open === undefined) throw new Error(`${place}: expected #region before #endregion.`);
      if (open.lines.join('').trim() === '') throw new Error(`${open.place}: the region ${open.name} has no code.`);
      regions.push(open);
      open = undefined;
    } else if (open !== undefined) {
      const isOutdented = line.trim() !== '' && !line.startsWith(open.indent);
      if (isOutdented) throw new Error(`${place}: expected at least the indentation of #region ${open.name}.`);
      open.lines.push(line.slice(open.indent.length));
    }
  }
  if (open !== undefined) throw new Error(`${open.place}: the region ${open.name} has no #endregion.`);
  return regions;
}
