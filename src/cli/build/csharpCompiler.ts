import { randomUUID } from 'node:crypto';
import { existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import process from 'node:process';
import { ProgramError, type ProgramWarning } from '#engine/simulation/programs/protocol.ts';
import { appendFile, splitListing } from '#runs/grader/programs/listing.ts';
import {
  getSourceName,
  hasOwnEntryPoint,
  listUnawaitedCalls,
  toCompilerError,
  toProjectError,
} from './csharpDiagnostics.ts';
import { formatPath, type Project } from './csharpProject.ts';
import { type DotnetResult, escapeForMSBuild, runDotnet, type Sdk } from './dotnet.ts';
import { listGlobCandidates, readCode, resolveItem } from './sourceFiles.ts';

type Assembly = { readonly path: string; readonly warnings: readonly ProgramWarning[] };

/** MSBuild keeps the quotes inside an option, but drops those around a source file. */
const quote = (argument: string) => (/\s/.test(argument) && !argument.includes('"') ? `"${argument}"` : argument);

/**
 * Compiles into a temporary folder of its own, so that several commands can share a project. MSBuild is slow, so it runs
 * only when the project has changed, to restore packages and to list the compiler's arguments.
 */
export class CSharpCompiler {
  private readonly folder = mkdtempSync(join(tmpdir(), 'lockstep-csharp-'));
  /** A private compiler server can be stopped without disturbing the user's other builds. */
  private readonly pipeName = `lockstep-${randomUUID()}`;
  private readonly closing = new AbortController();
  private readonly processes = new Set<Promise<DotnetResult>>();
  private isServerRunning = false;
  private hasServerExited = false;
  private builtProject: string | undefined;
  private projectXml = '';
  private globCandidates = '';
  private furtherPaths: readonly string[] = [];
  private saveTimes = '';
  private closed: Promise<void> | undefined;

  constructor(
    private readonly sdk: Sdk,
    private readonly project: Project,
  ) {
    // A closed pipe or an uncaught error ends the command without `close`.
    process.once('exit', this.onExit);
  }

  async compile(code: string, onListing?: (listing: string) => void): Promise<Assembly> {
    this.throwIfClosed();
    this.startServer();
    await this.buildProjectIfChanged();
    const cwd = dirname(this.project.path);
    const listing = this.appendFurtherFiles(code);
    onListing?.(listing);
    const path = join(this.folder, 'bin', 'Lockstep.dll');
    const responseFile = join(this.folder, 'program.rsp');
    const sourcePaths = splitListing(listing).map(({ offset, lines }, index) => {
      const sourcePath = join(this.folder, getSourceName(index));
      // Padding makes the compiler, the symbols and `CallerLineNumber` all count the listing's lines.
      writeFileSync(sourcePath, '\n'.repeat(offset) + lines.join('\n'));
      return sourcePath;
    });
    const projectArguments = readFileSync(join(this.folder, 'csc.rsp'), 'utf8').split(/\r?\n/).map(quote);
    const sources = [...this.project.hostPaths.map((hostPath) => relative(cwd, hostPath)), ...sourcePaths].map(
      (source) => `"${source}"`,
    );
    writeFileSync(responseFile, [...projectArguments, `/out:"${path}"`, ...sources].join('\n'));
    const options = ['/noconfig', '/nologo', '/preferreduilang:en-US', `/shared:${this.pipeName}`, `@${responseFile}`];
    const { succeeded, output } = await this.run([this.getTool('csc'), ...options], cwd);
    this.throwIfClosed();
    if (!succeeded || hasOwnEntryPoint(output)) throw toCompilerError(output, listing, this.project.name);
    return { path, warnings: listUnawaitedCalls(output) };
  }

  /** Whether a further file was saved, created or deleted since the last call or compilation. */
  pollFurtherFiles(): boolean {
    const { globCandidates, saveTimes } = this;
    this.globCandidates = listGlobCandidates(this.project.path, this.projectXml).join();
    this.saveTimes = this.readSaveTimes();
    return globCandidates !== this.globCandidates || saveTimes !== this.saveTimes;
  }

  /** Also aborts a compilation. */
  close(): Promise<void> {
    this.closed ??= this.stop();
    return this.closed;
  }

  private readSaveTimes(): string {
    return this.furtherPaths
      .map((path) => existsSync(path) && statSync(path, { throwIfNoEntry: false })?.mtimeMs)
      .join();
  }

  private appendFurtherFiles(code: string): string {
    const { file } = this.project;
    const [_title, ...items] = readFileSync(join(this.folder, 'sources.txt'), 'utf8').trim().split('\n');
    const paths = new Set(items.map((item) => resolveItem(this.project.path, item)));
    this.furtherPaths = [...paths].filter((path) => relative(path, file.path) !== '');
    this.saveTimes = this.readSaveTimes();
    return this.furtherPaths.reduce((listing, path) => {
      // Links have this name, so it must not reveal the folders above the program.
      const name = relative(dirname(file.path), path);
      if (!existsSync(path))
        throw new ProgramError(`${this.project.name} lists ${formatPath(file, path)}, which doesn’t exist.`);
      return appendFile(listing, name, readCode(path, name));
    }, code);
  }

  private async stop(): Promise<void> {
    // While our server was gone, `csc` may have started one in its place.
    const mayHaveOtherServer = this.hasServerExited;
    this.closing.abort();
    await Promise.all(this.processes);
    if (mayHaveOtherServer) await runDotnet([...this.getServerCommand(), '-shutdown']);
    process.off('exit', this.onExit);
    this.removeFiles();
  }

  private readonly onExit = (): void => {
    this.closing.abort();
    this.removeFiles();
  };

  private removeFiles(): void {
    // On Unix, Roslyn's pipe is a socket in /tmp, whatever TMPDIR says.
    rmSync(join('/tmp', this.pipeName), { force: true });
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 3 });
  }

  /** The server exits by itself when it has been idle for some minutes. */
  private startServer(): void {
    if (this.isServerRunning) return;
    this.isServerRunning = true;
    void this.run(this.getServerCommand(), this.folder).then(() => {
      this.isServerRunning = false;
      this.hasServerExited = true;
    });
  }

  private async buildProjectIfChanged(): Promise<void> {
    const { name } = this.project;
    if (!existsSync(this.project.path))
      throw new ProgramError(`${name} is missing. Run this command again to create it.`);
    this.projectXml = readFileSync(this.project.path, 'utf8');
    this.pollFurtherFiles();
    const project = this.projectXml + this.globCandidates;
    if (project === this.builtProject) return;
    this.builtProject = undefined;
    // The working directory selects the SDK, so a `global.json` near the project has no effect.
    writeFileSync(join(this.folder, 'global.json'), JSON.stringify({ sdk: { version: this.sdk.version } }));
    const { succeeded, output } = await this.run(
      [
        'msbuild',
        this.project.path,
        '-restore',
        '-target:WriteCompilerArguments',
        '-property:LockstepCommand=true',
        `-property:LockstepOutput=${escapeForMSBuild(this.folder)}/`,
        '-property:UseSharedCompilation=false',
        '-maxCpuCount:1',
        '-noAutoResponse',
        '-terminalLogger:off',
        '-verbosity:quiet',
        '-consoleLoggerParameters:ShowProjectFile=false;DisableConsoleColor',
      ],
      this.folder,
    );
    this.throwIfClosed();
    if (!succeeded) throw toProjectError(output, name);
    this.builtProject = project;
  }

  private run(args: readonly string[], cwd: string): Promise<DotnetResult> {
    const result = runDotnet(args, cwd, this.closing.signal);
    this.processes.add(result);
    return result.finally(() => this.processes.delete(result));
  }

  private getTool(name: string): string {
    return join(this.sdk.folder, 'Roslyn', 'bincore', `${name}.dll`);
  }

  private getServerCommand(): readonly string[] {
    return [this.getTool('VBCSCompiler'), `-pipename:${this.pipeName}`];
  }

  private throwIfClosed(): void {
    if (this.closing.signal.aborted) throw new ProgramError('The compilation was stopped.');
  }
}
