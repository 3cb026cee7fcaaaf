// Prints or adds a release's pins: npm run --silent pins -- show run-output 1.1.0
import { bundleAndRun } from './bundle.mjs';

await bundleAndRun('scripts/pins/main.ts');
