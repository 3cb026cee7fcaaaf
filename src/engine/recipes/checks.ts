/* How a block was checked. Whoever changes its code without checking it again must lower its mark. */

export type BlockCheck = {
  readonly mark: 'run' | 'emulated' | 'validated' | 'compiled' | 'names' | 'none';
  readonly text: string;
};

/** The block ran, and its effect was observed. */
export const run = (against: string): BlockCheck => ({ mark: 'run', text: `Run against ${against}` });

/** The vendor's compiler, server or client accepted it. */
export const validated = (by: string): BlockCheck => ({
  mark: 'validated',
  text: `Accepted by ${by}; its effect was not observed`,
});

/** `npm run test:dotnet` compiles it. A test compares the library's version with the pinned one. */
export const compiled = (library: string): BlockCheck => ({
  mark: 'compiled',
  text: `Compiled with ${library}; not run`,
});

export const names = (source: string): BlockCheck => ({
  mark: 'names',
  text: `Names checked against ${source}; not run`,
});

/** For a block whose sources have no recorded version, and for C# that no test compiles. */
export const NOT_RUN: BlockCheck = { mark: 'none', text: 'Not run' };

/** Notes to take home are `brief`: they only warn of code that was not run, or only against an emulator. */
export type CheckDetail = 'full' | 'brief';

export function describeCheck({ mark, text }: BlockCheck, detail: CheckDetail): string | undefined {
  if (detail === 'full' || mark === 'emulated') return `${text}.`;
  return mark === 'run' ? undefined : 'We haven’t run this code.';
}

/** `tests/real/sqs.test.ts` runs the block, and observes its effect. */
export const MOTO: BlockCheck = { mark: 'emulated', text: 'Run only against Moto, an AWS emulator' };
export const POSTGRESQL = run('PostgreSQL 15');
export const EF_CORE = run('EF Core 10 with PostgreSQL 15, not SQL Server');
