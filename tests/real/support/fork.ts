import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'rolldown';
import { memoize } from '../../support/memoize.ts';
import type { AmqpWorkerOptions } from '../processes/amqpWorker.ts';
import type { CandidateOptions } from '../processes/candidate.ts';
import type { HttpWorkerOptions } from '../processes/httpWorker.ts';
import type { Scope } from './scope.ts';

type Options = { amqpWorker: AmqpWorkerOptions; candidate: CandidateOptions; httpWorker: HttpWorkerOptions };

/** Node only strips types, and these programs use parameter properties. */
const bundle = memoize(async (name: string) => {
  const input = join(import.meta.dirname, '../processes', `${name}.ts`);
  return (await build({ input, platform: 'node', write: false })).output[0].code;
});

/** Runs a file of `processes` in its own process, so that a test can kill or freeze it. */
export async function fork<Name extends keyof Options>(scope: Scope, name: Name, options: Options[Name]) {
  const path = join(scope.folder, `${randomUUID()}.mjs`);
  writeFileSync(path, await bundle(name));
  return scope.start('node', [path, JSON.stringify(options)], { stdio: ['ignore', 'pipe', 'pipe', 'ipc'] });
}
