import { packageCommand } from '#common/package/packageCommand.ts';

/** What users type to run the package's executable, which is at `scriptUrl`. */
export function detectCommandPrefix(scriptUrl: string, env: NodeJS.ProcessEnv): string {
  // npx unpacks a package that isn't installed into this folder of its cache.
  if (scriptUrl.includes('/_npx/')) return packageCommand;
  // A project's dependency isn't on the PATH. The shorter `--no` needs a `--`, which PowerShell may remove.
  const isRunByNpx = env.npm_command === 'exec' && /^["']?lockstep\b/.test(env.npm_lifecycle_script ?? '');
  return isRunByNpx ? 'npx --no-install lockstep' : 'lockstep';
}

/** The grader words its messages for the page, whose readers have only the tarball. */
export const withCommandPrefix = (message: string, commandPrefix = packageCommand): string =>
  message.replace(packageCommand, commandPrefix);
