import { expect, test } from 'vitest';
import { checkFiles } from './reader/checkFiles.ts';

/* A file that was given and sets nothing leaves no doubt about a default. */

const QUIET = ':concurrency: 4\n';

test.each<[command: string, files: Record<string, string>, origin: string]>([
  ['sidekiq', { 'sidekiq.yml': QUIET }, 'default'],
  ['sidekiq -C config/mail.yml -c $THREADS', { 'mail.yml': QUIET }, 'default'],
  ['sidekiq', { 'a/sidekiq.yml': QUIET, 'b/sidekiq.yml': QUIET }, 'default'],
  ['sidekiq', {}, 'assumed'],
  ['sidekiq -C config/mail.yml', { 'sidekiq.yml': QUIET }, 'assumed'],
  ['sidekiq', { 'a/sidekiq.yml': QUIET, 'b/sidekiq.yml': ':timeout: 60\n' }, 'assumed'],
  ['sidekiq', { 'sidekiq.yml': `${QUIET}<%= File.read('base.yml') %>\n` }, 'assumed'],
  ['sidekiq $OPTIONS', { 'sidekiq.yml': QUIET }, 'assumed'],
  ['./start-worker', { 'sidekiq.yml': QUIET }, 'assumed'],
])('the timeout of %s with %j is %s', (command, files, origin) => {
  const containers = [{ name: 'worker', image: 'shop:1', command: command.split(' ') }];
  const { subjects } = checkFiles({ 'pod.json': JSON.stringify({ kind: 'Pod', spec: { containers } }), ...files });
  expect(subjects[0]!.fields.shutdownTimeoutMs).toBe(`${origin} 25000`);
});

const CONSUMER = 'spring.kafka.consumer.group-id=shop\n';
const importing = (locations: string) => ({ 'application.properties': `spring.config.import=${locations}` });

test.each<[files: Record<string, string>, origin: string]>([
  [{ ...importing('optional:classpath:kafka.properties'), 'kafka.properties': CONSUMER }, 'default'],
  [{ ...importing('kafka.properties,vault://shop'), 'kafka.properties': CONSUMER }, 'assumed'],
  [{ 'application.yml': 'spring.config.import: [other.yml]', 'kafka.properties': CONSUMER }, 'assumed'],
  [{ 'application.yml': 'debug: false', 'application-prod.properties': CONSUMER }, 'default'],
  [{ 'application-prod.properties': CONSUMER }, 'assumed'],
])('Spring’s batch size with %j is %s', (files, origin) => {
  expect(checkFiles(files).subjects[0]!.fields.maxPollRecords).toBe(`${origin} 500`);
});
