// @ts-nocheck
// PLACEHOLDER
export const facts: any = {
  isRelevant: () => false,
  getFacts: () => [],
  getProcessName: (a) => a,
  spanMs: 30_000,
  defaultKinds: { process: [], job: [] },
};
