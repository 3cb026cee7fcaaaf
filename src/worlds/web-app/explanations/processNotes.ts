// @ts-nocheck
// PLACEHOLDER
import { processes } from '../model/processes.ts';

const notes = { getPurpose: () => '', readMemory: () => ({ facts: {} }), describeNow: () => [] };
export const processNotes: any = Object.fromEntries(processes.map(({ kind }) => [kind, notes]));
