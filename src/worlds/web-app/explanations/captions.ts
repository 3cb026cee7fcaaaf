// @ts-nocheck
// PLACEHOLDER
export const captionRules = [];
