// @ts-nocheck
// PLACEHOLDER
export const lanes: any = {
  shortName: (address) => address,
  getStatus: () => undefined,
  getJobIds: () => [],
  legend: [],
};
