import { expect, test } from 'vitest';
import { readLinkedFinding, writeLinkedFinding } from '#tools/config-check/linkedFinding.ts';
import { STACK_CHECKS } from '#tools/config-check/stacks.ts';
import { checkFiles } from './reader/checkFiles.ts';

/* The keys that the host reads, and their order, were checked with .NET 10. */

const DOTNET = { command: ['dotnet', 'Invoices.dll'] };
const env = (name: string, value: string) => ({ env: [{ name, value }] });
const program = (value: string) => ({ 'Program.cs': `s.Configure<HostOptions>(o => o.ShutdownTimeout = ${value});` });
const APP_SETTINGS = { 'appsettings.json': '{"ShutdownTimeoutSeconds": 70}' };

/** Checks a pod whose jobs take 45 s. */
function check(container: object, graceSeconds: number, files = {}) {
  const containers = [{ name: 'worker', image: 'shop:1', ...container }];
  const spec = { terminationGracePeriodSeconds: graceSeconds, containers };
  return checkFiles({ 'pod.json': JSON.stringify({ kind: 'Pod', spec }), ...files }, 45_000).subjects[0]!;
}

test.each([
  [DOTNET, {}, 'assumed 30000'],
  [{ command: ['sh', '-c', 'exec /usr/bin/dotnet run'] }, {}, 'assumed 30000'],
  [{ args: ['Invoices.dll'] }, {}, 'assumed 30000'],
  [{ image: 'mcr.microsoft.com/dotnet/runtime:10.0' }, {}, 'assumed 30000'],
  [env('ASPNETCORE_ENVIRONMENT', 'Production'), {}, 'assumed 30000'],
  [{ command: ['node', 'main.js'] }, {}, undefined],
  [env('DOTNET_SHUTDOWNTIMEOUTSECONDS', '90'), {}, 'line 90000'],
  [env('ASPNETCORE_SHUTDOWNTIMEOUTSECONDS', '90'), {}, 'assumed 90000'],
  [{ ...DOTNET, ...env('HostOptions__ShutdownTimeout', '00:01:30') }, {}, 'assumed 90000'],
  [DOTNET, { 'appsettings.json': '{"HostOptions": {"ShutdownTimeout": "00:01:30"}}' }, 'assumed 90000'],
  [{ ...DOTNET, args: ['--shutdownTimeoutSeconds', '80'] }, APP_SETTINGS, 'line 80000'],
  [env('DOTNET_SHUTDOWNTIMEOUTSECONDS', '90'), APP_SETTINGS, 'line 70000'],
  [{}, { ...APP_SETTINGS, ...program('TimeSpan.FromMinutes(1.5)') }, 'line 90000'],
  [DOTNET, program('TimeSpan.FromSeconds(20) + margin'), 'unknown'],
  [DOTNET, { 'Program.cs': '// o.ShutdownTimeout = TimeSpan.FromSeconds(90);' }, 'assumed 30000'],
])('reads the host’s timeout of %j with %j as %s', (container, files, expected) => {
  expect(check(container, 120, files).fields.hostTimeoutMs).toBe(expected);
});

test('raises both limits if both are too short, and doesn’t qualify the finding', () => {
  const { explanation, fixes } = check(DOTNET, 30).findings[0]!;
  expect(explanation).not.toContain('That is so if');
  expect(fixes.map(({ settings }) => settings)).toMatchObject([{ gracePeriodMs: 95_000, hostTimeoutMs: 90_000 }]);
});

test('raises only the host’s timeout if the grace period is long enough, and states the assumption', () => {
  const { explanation, fixes } = check(DOTNET, 120).findings[0]!;
  expect(explanation).toContain('if nothing else sets HostOptions.ShutdownTimeout');
  expect(fixes).toMatchObject([{ key: 'HostOptions.ShutdownTimeout', value: '00:01:30' }]);
});

test('passes if both limits are long enough', () => {
  expect(check(DOTNET, 120, program('TimeSpan.FromSeconds(100)')).findings).toEqual([]);
});

test('reports a short grace period although the host’s timeout is unknown', () => {
  expect(check(DOTNET, 30, program('timeout')).findings).toMatchObject([{ id: 'grace-period' }]);
});

test('a replay’s link restores the host’s timeout without Sidekiq’s', () => {
  const written = writeLinkedFinding({ id: 'grace-period', subject: check(DOTNET, 120), jobs: undefined });
  const { values } = readLinkedFinding(written, STACK_CHECKS)!.subject;
  expect(values.map(({ id }) => id)).toEqual(['gracePeriodMs', 'preStopMs', 'hostTimeoutMs']);
});
