export type About = { readonly name: string; readonly version: string; readonly homepage?: string };

/**
 * URL of the tarball published with the site, for `npx` (see `.github/workflows/pages.yml`). Empty if there is no
 * homepage.
 */
export const addressOf = ({ name, version, homepage = '' }: About): string =>
  homepage && `${homepage.replace(/\/*$/, '/')}${name}-${version}.tgz`;
