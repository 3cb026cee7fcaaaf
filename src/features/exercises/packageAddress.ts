export type About = { readonly name: string; readonly version: string; readonly homepage?: string };

/** The package beside the published page, for `npx` (`.github/workflows/pages.yml`); '' where the page is published nowhere. */
export const addressOf = ({ name, version, homepage = '' }: About): string =>
  homepage && `${homepage.replace(/\/*$/, '/')}${name}-${version}.tgz`;
