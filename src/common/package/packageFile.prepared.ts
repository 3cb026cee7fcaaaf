type Manifest = { readonly name: string; readonly version: string };

const [manifest] = Object.values(
  import.meta.glob<Manifest>('../../../package.json', { import: 'default', eager: true }),
);

export const packageVersion: string = manifest!.version;

/** The name of the tarball that `npm pack` writes. */
export const packageFile: string = `${manifest!.name}-${manifest!.version}.tgz`;
