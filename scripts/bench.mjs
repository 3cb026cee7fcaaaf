// The project's goals beside what is measured: npm run bench
// Two states of the code, with all their results: npm run bench -- against HEAD~1
// Single parts in more detail: npm run bench -- parts
// Presses and frames on a slow phone: npm run bench -- phone
// What a live server needs: npm run bench -- room
import process from 'node:process';
import { benchAgainst } from '../bench/against.mjs';
import { benchGoals } from '../bench/goals.mjs';
import { benchPage } from '../bench/page.mjs';
import { benchPhone } from '../bench/phone.mjs';
import { bundleAndRun } from './bundle.mjs';

const [word, ...rest] = process.argv.slice(2);
if (word === 'against') process.exitCode = await benchAgainst(rest);
else if (word === 'phone') await benchPhone();
else if (word === 'room') await bundleAndRun('bench/room.ts');
else if (word === 'parts') {
  await bundleAndRun('bench/main.ts');
  console.log('');
  await benchPage();
} else await benchGoals();
