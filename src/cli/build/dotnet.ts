import { spawn } from 'node:child_process';
import { join } from 'node:path';
import process from 'node:process';
import { DOTNET_REQUIREMENT, MIN_DOTNET_SDK } from '#common/package/requirements.ts';
import { ProgramError } from '#engine/simulation/programs/protocol.ts';

const DOWNLOAD_URL = 'https://dotnet.microsoft.com/download';

/** English output, and no telemetry, first-run setup or background process. */
const DOTNET_ENV = {
  DOTNET_CLI_UI_LANGUAGE: 'en-US',
  DOTNET_CLI_TELEMETRY_OPTOUT: '1',
  DOTNET_NOLOGO: '1',
  DOTNET_GENERATE_ASPNET_CERTIFICATE: 'false',
  DOTNET_CLI_WORKLOAD_UPDATE_NOTIFY_DISABLE: 'true',
  DOTNET_CLI_USE_MSBUILD_SERVER: '0',
  MSBUILDUSESERVER: '0',
  MSBUILDDISABLENODEREUSE: '1',
  // For so small a program, optimising the compiler's own code costs almost as much CPU time as compiling.
  DOTNET_TC_CallCounting: '0',
  DOTNET_TieredPGO: '0',
  DOTNET_gcServer: '0',
  // A killed process would leave its diagnostic sockets in the temporary folder.
  DOTNET_EnableDiagnostics: '0',
};

export type Sdk = { readonly version: string; readonly folder: string };

/** `output` has both streams. */
export type DotnetResult = { readonly succeeded: boolean; readonly output: string };

/** Runs `dotnet` without a shell. The signal kills it. Resolves once the process is gone, or has failed to start. */
export function runDotnet(args: readonly string[], cwd?: string, signal?: AbortSignal): Promise<DotnetResult> {
  if (signal?.aborted) return Promise.resolve({ succeeded: false, output: '' });
  const child = spawn('dotnet', args, {
    cwd,
    signal,
    killSignal: 'SIGKILL',
    env: { ...process.env, ...DOTNET_ENV },
    stdio: ['ignore', 'pipe', 'pipe'],
    windowsHide: true,
  });
  let output = '';
  const streams = [child.stdout, child.stderr];
  for (const stream of streams)
    stream.setEncoding('utf8').on('data', (text) => {
      output += text;
    });
  child.on('error', (error) => {
    output += error.message;
    // A grandchild may hold the pipes open.
    for (const stream of streams) stream.destroy();
  });
  return new Promise((resolve) => child.on('close', (status) => resolve({ succeeded: status === 0, output })));
}

/** Picks the newest SDK from the output of `dotnet --list-sdks`, which is in ascending order. */
export function chooseSdk(list: string): Sdk {
  const [, version, parent] = [...list.matchAll(/^(\d+\.\S+) \[(.+)\]\s*$/gm)].at(-1) ?? [];
  if (version !== undefined && Number.parseInt(version, 10) >= MIN_DOTNET_SDK)
    return { version, folder: join(parent!, version) };
  const found = version === undefined ? 'none was found' : `the newest here is ${version}`;
  throw new ProgramError(`C# needs the ${DOTNET_REQUIREMENT}, but ${found}: get it at ${DOWNLOAD_URL}`);
}

export const requireSdk = async (): Promise<Sdk> => chooseSdk((await runDotnet(['--list-sdks'])).output);

/** Makes a path literal in a project file, and in a property on MSBuild's command line. */
export const escapeForMSBuild = (text: string): string =>
  text.replace(/[%$@';?*,&<>"]/g, (character) => `%${character.charCodeAt(0).toString(16)}`);
