import { readFileSync } from 'node:fs';
import { BufferSource, Input, MP4 } from 'mediabunny';
import type { Page } from 'playwright';
import {
  action,
  button,
  dropFileOnPage,
  expect,
  findAccessibilityViolations,
  getPositionMicros,
  getShareLink,
  pause,
  scrubTo,
  test,
  waitForPlayer,
  waitUntilPlayable,
} from '../../support/journey.ts';

/** Clicks a button in the open dialog and returns the downloaded file. */
async function download(page: Page, region: string, name: string): Promise<Buffer> {
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('region', { name: region }).getByRole('button', { name, exact: true }).click(),
  ]);
  return readFileSync(await file.path());
}

test('dropping an exported image opens its run at the saved time', async ({ open }) => {
  const { page } = await open('#/play?s=naive&t=2500');
  await waitForPlayer(page);
  await action(page, 'Kill a worker').click();
  await pause(page);
  await scrubTo(page, 3_000);
  const link = await getShareLink(page);
  await button(page, 'Share').click();
  const picture = await download(page, 'Picture', 'Save');
  expect([picture.readUInt32BE(16), picture.readUInt32BE(20)]).toEqual([1200, 630]);

  const { page: start } = await open();
  await start.getByRole('button', { name: 'Kill the leader' }).waitFor();
  await dropFileOnPage(start, 'a.png', picture);
  await waitUntilPlayable(start);
  expect(await getShareLink(start)).toBe(link);

  // Dropping it again seeks back, although the URL is unchanged.
  await waitForPlayer(start);
  await scrubTo(start, 1_000);
  await dropFileOnPage(start, 'a.png', picture);
  await expect.poll(() => getPositionMicros(start)).toBe(3_000_000);

  await dropFileOnPage(start, 'holiday.png', picture.subarray(0, 30));
  await start.getByText('There is no link to a run in the picture holiday.png').waitFor();
});

test('a story’s image has its headline, and opens its run', async ({ open }) => {
  const { page } = await open('#/play?s=sandbox-overload&r=46&do=set:workers=2@9000&t=30000&e=7');
  await waitForPlayer(page);
  const drawnTexts = await page.evaluateHandle(() => {
    const texts: string[] = [];
    const { fillText } = CanvasRenderingContext2D.prototype;
    CanvasRenderingContext2D.prototype.fillText = function (text, x, y) {
      texts.push(text);
      fillText.call(this, text, x, y);
    };
    return texts;
  });
  await button(page, 'Share').click();
  const headline = await page.locator('[data-headline]').textContent();
  const story = await download(page, 'Picture', 'Save');
  expect((await drawnTexts.jsonValue()).join(' ')).toContain(headline);

  const { page: receiver } = await open();
  await receiver.getByRole('button', { name: 'Kill the leader' }).waitFor();
  await dropFileOnPage(receiver, 'a.png', story);
  await receiver.getByRole('link', { name: /^What happened\?/ }).waitFor();
  await expect.poll(() => getPositionMicros(receiver)).toBe(30_000_000);
});

test('an image of the Result view shows that view, and opens it', async ({ open }) => {
  const { page } = await open('#/play?s=at-least-once&t=900');
  const savePicture = async () => {
    await button(page, 'Share').click();
    const png = await download(page, 'Picture', 'Save');
    await page.keyboard.press('Escape');
    return png;
  };
  // The link comes before the pixels.
  const getPixels = (png: Buffer) => png.subarray(png.indexOf('IDAT'));
  await waitForPlayer(page);
  const picture = await savePicture();
  await page.getByRole('radiogroup').getByText('Result').click();
  const result = await savePicture();
  expect(getPixels(result).equals(getPixels(picture))).toBe(false);

  await page.getByRole('radiogroup').getByText('Picture').click();
  await dropFileOnPage(page, 'a.png', result);
  await page.getByRole('region', { name: 'Result' }).getByRole('listitem').first().waitFor({ state: 'attached' });
  expect(await findAccessibilityViolations(page, '[aria-label="Result"]')).toEqual([]);
});

test('an exported clip is animated', async ({ open }) => {
  const { page } = await open('#/play?s=naive&t=2500');
  await waitForPlayer(page);
  await button(page, 'Share').click();
  const gif = await download(page, 'Clip', 'GIF');
  const { frames, isMoving } = await page.evaluate(async (text) => {
    const data = Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));
    const decoder = new ImageDecoder({ data, type: 'image/gif' });
    await decoder.tracks.ready;
    await decoder.completed;
    const frames = decoder.tracks.selectedTrack!.frameCount;
    const canvas = document.createElement('canvas');
    const shown = [];
    for (const frameIndex of [0, frames - 1]) {
      const { image } = await decoder.decode({ frameIndex });
      canvas.getContext('2d')!.drawImage(image, 0, 0, canvas.width, canvas.height);
      image.close();
      shown.push(canvas.toDataURL());
    }
    return { frames, isMoving: shown[0] !== shown[1] };
  }, gif.toString('base64'));
  expect(frames).toBeGreaterThanOrEqual(100);
  expect(isMoving).toBe(true);
  // Not every browser can encode it.
  if (await page.getByRole('button', { name: 'MP4', exact: true }).isVisible()) {
    const video = new Input({ source: new BufferSource(await download(page, 'Clip', 'MP4')), formats: [MP4] });
    const track = await video.getPrimaryVideoTrack();
    expect(await track?.getDecoderConfig()).toMatchObject({ codedWidth: 960, codedHeight: 540 });
    // The GIF shows the same clip at ten frames a second.
    expect(await video.computeDuration()).toBeCloseTo(frames / 10, 0);
  }
  expect(await findAccessibilityViolations(page, 'dialog')).toEqual([]);
});
