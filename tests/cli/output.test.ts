import { PassThrough } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { write } from '#cli/output.ts';

test('write waits until a slow reader has drained the stream', async () => {
  const stream = new PassThrough({ highWaterMark: 4, encoding: 'utf8' });
  const onWritten = vi.fn();
  const written = write(stream, 'a long line').then(onWritten);
  await setImmediate();
  expect(onWritten).not.toHaveBeenCalled();
  expect(stream.read()).toBe('a long line');
  await written;
  expect(onWritten).toHaveBeenCalled();
});
