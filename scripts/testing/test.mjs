// npm test: types, lint and the quick tests. It warns if they exceed their budget of CPU time.
// npm run test:slow: unused code, the files named *.slow.test.*, and those in tests/browser.
// npm run test:slow -- --shard=2/6: a sixth of those files. The first shard also looks for unused code.
// npm run test:slow -- --gate: unused code, and the slow and .NET files that testGate.mjs lists.
// npm run test:release: the tests of the scripts and the packaging, which are named *.release.test.*.
// npm run test:dotnet: the tests in tests/dotnet, which need the .NET SDK.
// npm run test:unit: npm test without the test that needs a browser.
// npm test -- tests/engine/simulation/kernel: only those tests, of all tiers. Other arguments go to Vitest too.
import { ensureDependencies } from '../dependencies.mjs';
import { refuseSwallowedOptions } from '../npmScript.mjs';

refuseSwallowedOptions(['--gate', '--shard', '-t', '--slow', '--release', '--dotnet', '--no-browser']);
ensureDependencies();
await import('./runTests.mjs');
