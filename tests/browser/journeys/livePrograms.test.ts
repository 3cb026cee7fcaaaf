import { readFileSync, writeFileSync } from 'node:fs';
import type { Page } from 'playwright';
import { listEdits } from '#page/features/programs/edits.ts';
import { workerProgram as worker } from '#worlds/work-queue/teaching/program/program.ts';
import {
  button,
  expect,
  expectAbsent,
  LAPTOP,
  PHONE,
  PROJECTOR,
  panel,
  pressProcess,
  waitForIdle,
} from '../../support/journey.ts';
import { type LiveSessionFixture, liveTest as test } from '../../support/liveSession.ts';
import { expectLegibleCode } from '../../support/projectedCode.ts';
import { serveFile } from '../../support/servedFile.ts';

const STILL = { reducedMotion: 'reduce' } as const;
const MARK = '<b>from the laptop</b>';
const first = worker.levels[0]!;
const markedCode = `// ${MARK}\n${first.solution}`;

const editor = (page: Page) => page.getByRole('textbox', { name: 'Your program' });

const openStep = (projector: Page, step: string) =>
  projector.evaluate((hash) => location.assign(hash), `#/learn/01-work-queues?step=${step}`);

const waitForCount = (projector: Page, count: string) =>
  projector.getByRole('region', { name: 'Levels passed' }).getByText(`${first.title} ${count}`).waitFor();

async function runCode(page: Page, code: string): Promise<void> {
  await editor(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(code);
  await page.keyboard.press('Control+Enter');
}

async function download(page: Page, label: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, label).click()]);
  return readFileSync(await file.path(), 'utf8');
}

/** Otter, at the laptop, has passed the first level. */
async function openRoom(room: LiveSessionFixture) {
  const projector = await room.openPresenter({ ...PROJECTOR, ...STILL });
  await projector.getByRole('dialog').press('Escape');
  await openStep(projector, 'build');
  await waitForCount(projector, '0 of 0');
  const laptop = await room.openParticipant({ ...LAPTOP, ...STILL });
  await laptop.getByText(/trainer gets the code.*Otter’s/).waitFor();
  await runCode(laptop, markedCode);
  await waitForCount(projector, '1 of 1');
  return { projector, laptop };
}

test('the projector counts typed and chosen programs across a restart, and both summaries keep them', async ({
  room,
}) => {
  const { projector, laptop } = await openRoom(room);
  const phone = await room.openParticipant({ ...PHONE, ...STILL });
  await button(phone, 'Choose an edit').tap();
  const fix = listEdits(worker, first).findIndex(({ code }) => code === first.solution);
  await button(phone, `Run edit ${fix + 1}`).tap();
  await waitForCount(projector, '2 of 2');
  await button(phone, 'On my own').tap();
  await button(phone, 'With the screen').waitFor();
  await phone.close();

  await runCode(laptop, `// ${'long '.repeat(2_000)}\n${first.solution}`);
  await laptop.getByText('Your levels count, but this code is too long to send').waitFor();
  await room.killServer();
  await laptop.getByText('No connection to the screen').waitFor();
  await runCode(laptop, `// ${MARK} regressed\n${worker.starter}`);
  await room.startServer();
  await projector.reload();
  await waitForCount(projector, '2 of 2');
  await button(projector, 'Show a program').click();
  await expect.poll(() => projector.getByRole('button', { name: 'Put on the screen' }).count()).toBe(2);

  await laptop.keyboard.insertText('// never run');
  await openStep(projector, 'recap');
  const kept = await download(projector, 'Keep this workshop');
  expect(kept).toContain(`${first.title}: passed by 2 of 2`);
  expect(kept).toContain('regressed');
  await laptop.getByRole('link', { name: `${first.title}: fails` }).waitFor();
  await button(laptop, 'Save my take-home').click();
  const saved = await download(laptop, '.NET on AWS');
  expect(saved).toContain(`${first.title}: fails`);
  expect(saved).toContain('// never run');
  for (const text of [MARK, 'Otter', 'never run', 'The runs']) expect(kept).not.toContain(text);
});

test('a file from the learner’s own editor counts across reloads, beside their draft', async ({ room }) => {
  const { projector, laptop } = await openRoom(room);
  const second = worker.levels[1]!;
  const { file, url, command, getOutput } = await serveFile(worker.starter, '--workshop', laptop.url());
  await button(laptop, 'In C#').click();
  await laptop.getByRole('spinbutton').fill(new URL(url).port);
  const [fileTab] = await Promise.all([laptop.waitForEvent('popup'), button(laptop, 'Connect').click()]);
  await button(laptop, 'Disconnect').waitFor();
  await expect.poll(getOutput).toContain('Connected to the workshop');

  await Promise.all([laptop.reload(), fileTab.reload()]);
  await openStep(projector, 'recap');
  writeFileSync(file, `// from my editor\n${second.solution}`);
  const report = laptop.getByRole('region', { name: 'Your worker in mine.ts' });
  await report.getByRole('link', { name: `${second.title}: passes` }).waitFor();
  await button(laptop, 'Save my take-home').click();
  const saved = await download(laptop, '.NET on AWS');
  expect(saved).toContain('from my editor');
  const [, work] = /-data" content="\w+\.([^"]+)/.exec(saved)!;
  expect(Buffer.from(work!, 'base64url').toString()).toContain('from the laptop');

  await openStep(projector, 'build');
  await projector.getByRole('region', { name: 'Levels passed' }).getByText(`${second.title} 1 of 1`).waitFor();
  await panel(laptop).getByText('// from my editor').waitFor();
  await laptop.getByText('runs of this level').waitFor();
  await button(projector, 'Show a program').click();
  await button(projector, 'Put on the screen').click();
  await projector.getByText('// from my editor').waitFor();

  await openStep(projector, 'break-it');
  await button(laptop, 'Start').waitFor();
  await laptop.getByText('This run passes').waitFor();
  await pressProcess(laptop, 'worker-2');
  await laptop.getByText('If you change nothing else').waitFor();

  writeFileSync(file, 'export const = <b>broken</b>');
  await laptop.getByRole('alert').getByText('mine.ts, line 1').waitFor();
  const notes = await room.openNotes();
  await button(notes, 'Read here').tap();
  const reader = notes.getByRole('region', { name: 'Otter’s code' });
  for (const text of ['<b>broken</b>', 'Line 1']) await reader.getByText(text).waitFor();
  await expectAbsent(projector.getByText('<b>broken</b>'));

  command.kill();
  await button(laptop, 'Connect again').waitFor();
  await button(laptop, 'Disconnect').click();
  await editor(laptop).getByText(MARK).waitFor();
  for (const text of [MARK, `Fails “${second.title}”`]) await reader.getByText(text).waitFor();
});

test('a submitted program runs on the projector only after “Run this code”', async ({ room }) => {
  const { projector, laptop } = await openRoom(room);
  const notes = await room.openNotes();
  // All code runs in workers.
  const requests = await projector.evaluateHandle(() => {
    const messages: string[] = [];
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (...args: [{ request?: { code?: string } }]) {
      messages.push(args[0].request?.code ?? '');
      Reflect.apply(postMessage, this, args);
    };
    return messages;
  });
  const getRunCode = async () => [...new Set(await requests.jsonValue())].filter((code) => code.includes(MARK));

  await notes.getByText(`A solution up to “${first.title}”`).waitFor();
  await expectAbsent(button(notes, 'Play'));
  await button(notes, 'Put on the screen').tap();
  await projector.getByRole('heading', { name: 'Otter’s worker' }).waitFor();
  await panel(projector).getByText(MARK).waitFor();
  for (const key of ['Control+Enter', 'PageDown']) await projector.keyboard.press(key);

  await button(projector, 'Show a program').click();
  await button(projector, 'Put on the screen').click();
  await button(projector, 'Run this code').waitFor();
  await runCode(laptop, `// ${MARK}\n${worker.levels.at(-1)!.solution}`);
  await notes.getByText(`${worker.levels.length} of ${worker.levels.length} levels`).waitFor();
  expect(await getRunCode()).toEqual([]);

  await button(projector, 'Run this code').click();
  await pressProcess(projector, 'worker-2');
  await projector.getByText(/^Worker 2 was killed in line/).waitFor();
  await expectLegibleCode(projector, 'a participant’s program');
  await button(notes, 'Put on the screen').tap();
  await button(projector, 'Run this code').waitFor();
  await button(notes, 'Back to the step').tap();
  await waitForCount(projector, '1 of 1');
  expect(await getRunCode()).toEqual([markedCode]);
  const stored = await projector.evaluate(() => Object.entries(localStorage).join());
  expect(stored).not.toContain('lockstep.build.');
  expect(stored, 'the run that the program hides').not.toContain(`s=${new URLSearchParams(laptop.url()).get('s')}&`);
});

test('a link’s code doesn’t count for the participant who runs it', async ({ room }) => {
  const { projector, laptop } = await openRoom(room);
  await button(laptop, 'Share').click();
  const link = await laptop.getByRole('dialog').getByRole('textbox').first().inputValue();
  const other = await room.openParticipant({ ...LAPTOP, ...STILL });
  await editor(other).waitFor();
  await other.evaluate((hash) => location.assign(hash), new URL(link).hash);
  await button(other, 'Run this code').click();
  await other.getByText('runs of this level pass').waitFor();
  await waitForIdle(other);
  expect(await other.evaluate(() => localStorage.getItem('lockstep.said'))).not.toContain('programs');
  await waitForCount(projector, '1 of 2');
});
