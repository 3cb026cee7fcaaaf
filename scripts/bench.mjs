// Speed compared with the last release: npm run bench
// Speed and results compared with a commit: npm run bench -- against HEAD~1
// Individual components in detail: npm run bench -- parts
// The first picture on a throttled network: npm run bench -- load
// Taps and frames on a slow phone: npm run bench -- phone
// A phone's taps and playback compared with the last release: npm run bench -- ratios
// An action, a frame and the memory as a playground grows older: npm run bench -- playground
// CPU time and peak memory of importing a large log: npm run bench -- logs
// The wait for a program's picture and grades compared with a commit: npm run bench -- grading HEAD~1
// Stories, their editor, On call, the tours' sliders and the list of scenarios: npm run bench -- stories
// The live server's resource use: npm run bench -- room
import process from 'node:process';
import { benchAgainst } from '../bench/against.mjs';
import { benchGoals } from '../bench/goals.mjs';
import { benchGrading } from '../bench/grading.mjs';
import { benchLoad } from '../bench/load.mjs';
import { benchLogs } from '../bench/logs.mjs';
import { benchPage } from '../bench/page.mjs';
import { benchPhone } from '../bench/phone.mjs';
import { benchRatios } from '../bench/ratios.mjs';
import { benchStories } from '../bench/stories.mjs';
import { bundleAndRun } from './bundle.mjs';
import { refuseSwallowedOptions } from './npmScript.mjs';

refuseSwallowedOptions(['--seeds', '--pairs', '--cards', '--steps', '--forks']);
const [mode, ...rest] = process.argv.slice(2);
if (mode === 'against') process.exitCode = await benchAgainst(rest);
else if (mode === 'load') await benchLoad();
else if (mode === 'phone') await benchPhone();
else if (mode === 'ratios') await benchRatios();
else if (mode === 'playground') await bundleAndRun('bench/playground.ts');
else if (mode === 'logs') process.exitCode = await benchLogs(rest);
else if (mode === 'grading') await benchGrading(rest);
else if (mode === 'stories') await benchStories();
else if (mode === 'room') await bundleAndRun('bench/room.ts');
else if (mode === 'parts') {
  await bundleAndRun('bench/main.ts');
  console.log('');
  await benchPage();
} else await benchGoals();
