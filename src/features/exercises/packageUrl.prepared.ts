import { getPackageUrl, type PackageManifest } from './packageUrl.ts';

const [manifest] = Object.values(
  import.meta.glob<PackageManifest>('../../../package.json', { import: 'default', eager: true }),
);

export const packageUrl: string = getPackageUrl(manifest!);
