import { packageFile } from './packageFile.prepared.ts';

/**
 * The command that runs the downloaded package from its folder. It names the file, because npm 12 refuses a package from
 * a URL. Without `--prefix .`, npx looks for that file in the nearest folder above that has a `package.json` or
 * `node_modules`, or in the root of a workspace, and reports a corrupted tarball. Without `--no-audit`, it waits for the
 * registry, so it hangs on a network that stalls.
 */
export const packageCommand = `npx --no-audit --prefix . ./${packageFile}`;

export const formatPackageCommand = (args: string): string => `${packageCommand} ${args}`;
