/* What users have to install. `tests/requirements.test.ts` holds `engines` and the manuals to these. */

export const NODE_REQUIREMENT = 'Node 26 or newer';

export const MIN_DOTNET_SDK = 11;
export const DOTNET_REQUIREMENT = `.NET SDK ${MIN_DOTNET_SDK} or newer`;
