// The command line: npm run --silent sim -- worlds
import process from 'node:process';
import { bundleAndRun } from './bundle.mjs';

await bundleAndRun('src/cli/main.ts', {
  ruleHost: {
    threadUrl: new URL('./programThread.mjs', import.meta.url),
    engineUrl: new URL(import.meta.resolve('quickjs-wasi/quickjs.wasm')),
    csharpUrl: new URL('../csharp/', import.meta.url),
    // npm changes to the project's folder, and passes the original working directory in INIT_CWD.
    folder: process.env.INIT_CWD ?? process.cwd(),
  },
});
