export type PackageManifest = { readonly name: string; readonly version: string; readonly homepage?: string };

/**
 * URL of the tarball published with the site, for `npx` (see `.github/workflows/pages.yml`). Empty if there is no
 * homepage.
 */
export const getPackageUrl = ({ name, version, homepage = '' }: PackageManifest): string =>
  homepage && `${homepage.replace(/\/*$/, '/')}${name}-${version}.tgz`;
