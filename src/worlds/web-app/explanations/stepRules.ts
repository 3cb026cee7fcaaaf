// @ts-nocheck
// PLACEHOLDER
export const stepRules: any = {};
