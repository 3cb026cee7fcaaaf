import { mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createSecret } from '#cli/live/guards.ts';
import { getSecretPath, readSecret, writeSecret } from '#cli/live/secretFile.ts';

test('keeps a secret for each port in a private file, and ignores a damaged one', () => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-state-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  vi.stubEnv('XDG_STATE_HOME', folder);
  const [path, secret] = [getSecretPath(4321), createSecret()];
  expect(writeSecret(path, secret)).toBe(true);
  expect([readSecret(path), readSecret(getSecretPath(8080))]).toEqual([secret, undefined]);
  if (process.platform !== 'win32') expect(statSync(path).mode & 0o777).toBe(0o600);
  writeFileSync(path, 'short');
  expect(readSecret(path)).toBeUndefined();
  expect(writeSecret(join(path, 'below-a-file'), secret)).toBe(false);
});
