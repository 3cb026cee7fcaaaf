// @ts-nocheck
// PLACEHOLDER
export const reasons = { entry: {} };
