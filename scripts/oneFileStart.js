// @ts-nocheck This runs in the packed page only.

/* Unpacks the page that stands in this file, and starts it. `oneFile.ts` says what was packed. */
(async () => {
  /* what was packed */

  const { opens } = document.documentElement.dataset;
  if (opens && location.hash.length < 2) history.replaceState(null, '', opens);

  const packed = Uint8Array.from(atob(document.getElementById('packed').textContent), (letter) => letter.charCodeAt(0));
  const unpacked = new Blob([packed]).stream().pipeThrough(new DecompressionStream('gzip'));
  const all = await new Response(unpacked).arrayBuffer();
  const files = new Map();
  let from = 0;
  for (const [name, size] of FILES) {
    files.set(name, all.slice(from, from + size));
    from += size;
  }

  const TYPES = { js: 'text/javascript', wasm: 'application/wasm', woff2: 'font/woff2' };
  const typeOf = (leaf) => TYPES[leaf.split('.').pop()];
  const textOf = (leaf) => new TextDecoder().decode(files.get(`assets/${leaf}`));
  const blobOf = (leaf, content) => URL.createObjectURL(new Blob([content], { type: typeOf(leaf) }));

  /** The file as an address that holds all of it. */
  const dataOf = (leaf) => {
    const bytes = /\.js$/.test(leaf)
      ? new TextEncoder().encode(inlineImports(leaf))
      : new Uint8Array(files.get(`assets/${leaf}`));
    let letters = '';
    for (const byte of bytes) letters += String.fromCharCode(byte);
    return `data:${typeOf(leaf)};base64,${btoa(letters)}`;
  };
  /** Code that finds in itself all that it loads. */
  const inlineImports = (leaf) =>
    textOf(leaf)
      .replace(/lockstep\.address\("([^"]+)"\)/g, (_, other) => `"${dataOf(other)}"`)
      .replace(/lockstep\/([\w.-]+\.js)/g, (_, other) => dataOf(other));

  const styled = new Set();
  const style = (name) => {
    if (styled.has(name)) return;
    styled.add(name);
    const text = textOf(name).replace(/url\(\.\/([^)]+)\)/g, (_, font) =>
      files.has(`assets/${font}`) ? `url(${dataOf(font)})` : 'local("")',
    );
    document.head.append(Object.assign(document.createElement('style'), { textContent: text }));
  };

  self.lockstep = {
    /** Where a worker or a file of the page's code is. */
    address: (leaf) => (/\.js$/.test(leaf) ? blobOf(leaf, inlineImports(leaf)) : dataOf(leaf)),
    styled(names) {
      for (const name of names) if (name.endsWith('.css')) style(name.replace(/^\.\//, ''));
      return [];
    },
  };

  // From a disk, some browsers start no workers that are modules.
  const { Worker, fetch } = self;
  self.Worker = class extends Worker {
    constructor(address) {
      super(address, { type: 'classic' });
    }
  };
  self.fetch = async (address, options) => {
    if (String(address).startsWith('data:')) return fetch(address, options);
    throw new TypeError('This page has no network.');
  };

  const run = (type, textContent) =>
    document.head.append(Object.assign(document.createElement('script'), { type, nonce: NONCE, textContent }));
  for (const name of STYLES) style(name.replace('assets/', ''));
  const modules = [...files.keys()].filter((name) => /^assets\/.*\.js$/.test(name) && !/Worker-/.test(name));
  const imports = modules.map((name) => {
    const leaf = name.replace('assets/', '');
    return [`lockstep/${leaf}`, blobOf(leaf, files.get(name))];
  });
  run('importmap', JSON.stringify({ imports: Object.fromEntries(imports) }));
  run('module', SCRIPTS.map((name) => `import "${name.replace('assets', 'lockstep')}";`).join('\n'));
})();
