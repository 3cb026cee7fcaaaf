import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { loadEngine, VM_OPTIONS } from '#runs/grader/sandbox/sandbox.ts';

/* Runs a script that fills the array `out`, including its promise jobs, and returns that array as text. */

const { create, wasm } = await loadEngine(readFileSync('node_modules/quickjs-wasi/quickjs.wasm'));

export function runInV8(code: string): string {
  const context = { out: [] };
  runInNewContext(code, context, { microtaskMode: 'afterEvaluate' });
  return context.out.join();
}

export async function runInQuickJS(code: string): Promise<string> {
  const vm = await create({ ...VM_OPTIONS, wasm });
  try {
    vm.evalCode(code);
    vm.executePendingJobs();
    return vm.evalCode('out.join()').toString();
  } finally {
    vm.dispose();
  }
}
