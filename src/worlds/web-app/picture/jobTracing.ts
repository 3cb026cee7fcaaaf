// @ts-nocheck
// PLACEHOLDER
export const jobTracing: any = { createReader: () => ({ read() {} }), findEnding: () => undefined };
