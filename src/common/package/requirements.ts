/* What users have to install. `tests/requirements.test.ts` holds `engines` and the manuals to these. */

/** Vite sets these limits. */
export const NODE_REQUIREMENT = 'Node 22.12 or newer (or Node 20, from 20.19)';

/** A program's host needs `TimeProvider` and C# 12. A rule has no project, so it needs `dotnet run --file`. */
export const MIN_DOTNET_SDK = { programs: 8, rules: 10 } as const;

export const describeDotnetSdk = (use: keyof typeof MIN_DOTNET_SDK): string =>
  `.NET SDK ${MIN_DOTNET_SDK[use]} or newer`;
