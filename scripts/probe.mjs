// Checks answers to “Why?” off the script: npm run --silent probe -- playground 1 60
import { bundleAndRun } from './bundle.mjs';

await bundleAndRun('scripts/diagnosisLaws.ts');
