import type { TestProject } from 'vitest/node';
import { computeCrossEngineHashes } from './crossEngineRuns.ts';
import { computeHindsightRows } from './hindsightRows.ts';

declare module 'vitest' {
  interface ProvidedContext {
    /** The hashes of `crossEngineRuns.ts`, computed in Node. */
    nodeHashes: { [name: string]: string };
    /** The hindsight rows of `hindsightRows.ts`, computed in Node. */
    nodeRows: { [preset: string]: string };
  }
}

/** Global setup: runs in Node, before the tests in Chromium. */
export default function setup(project: TestProject): void {
  project.provide('nodeHashes', computeCrossEngineHashes());
  project.provide('nodeRows', computeHindsightRows());
}
