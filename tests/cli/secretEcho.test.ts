import { afterEach, expect, test, vi } from 'vitest';
import { main as live } from '#cli/live/main.ts';
import { main as page } from '#cli/live/page.ts';
import { main as watch } from '#cli/live/watch.ts';

afterEach(() => vi.restoreAllMocks());

test.each(Object.entries({ live, page, watch }))(
  '%s refuses a trainer’s link without repeating its secret',
  async (_, main) => {
    const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    expect(await main(['http://localhost:4321/#lead=s3cret'], { pageFolder: '', commandPrefix: 'lockstep' })).toBe(2);
    expect(write.mock.calls.join()).toContain('localhost');
    expect(write.mock.calls.join()).not.toContain('s3cret');
  },
);
