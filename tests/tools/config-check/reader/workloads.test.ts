// biome-ignore-all lint/suspicious/noTemplateCurlyInString: shell scripts have variables
import { describe, expect, test } from 'vitest';
import { checkFiles } from './checkFiles.ts';

const pod = (containers: readonly object[], graceSeconds = 90, kind = 'Deployment') =>
  JSON.stringify({
    kind,
    metadata: { name: 'app' },
    spec: {
      template: {
        spec: {
          terminationGracePeriodSeconds: graceSeconds,
          containers: containers.map((container, index) => ({ name: `c${index}`, image: 'shop:1', ...container })),
        },
      },
    },
  });
const checkContainer = (container: object, jobMs?: number) => checkFiles(pod([container]), jobMs).subjects[0]!;
const sh = (script: string) => ['/bin/sh', '-c', script];
const hook = (command: readonly string[]) => ({ lifecycle: { preStop: { exec: { command } } } });

describe('Sidekiq’s timeout', () => {
  const env = [
    { name: 'T', value: '60' },
    { name: 'OPTIONS', value: '-c 5 -t 60' },
    { name: 'SECRET', valueFrom: { secretKeyRef: { name: 'a', key: 'b' } } },
  ];

  test.each<[object, string | undefined]>([
    [{ command: ['bundle', 'exec', 'sidekiq', '-t', 60] }, 'line 60000'],
    [{ command: ['bin/sidekiq', '-t60'] }, 'line 60000'],
    [{ command: ['bundle', 'exec'], args: ['sidekiq', '-q', 'mail', '--timeout=60'] }, 'line 60000'],
    [{ command: ['tini', '--'], args: ['sidekiqswarm', '--timeout', '60'] }, 'line 60000'],
    [{ args: ['bundle exec sidekiq -t 60'] }, 'line 60000'],
    [{ args: ['sidekiq', '-t 60'] }, 'line 60000'],
    [{ args: ['sidekiq', '-t', '8', '-t', '60'] }, 'line 60000'],
    [{ command: sh('wait-for db -t 5 && RAILS_ENV=production exec bundle exec sidekiq \\\n -t "60"') }, 'line 60000'],
    [{ command: ['bash', '-lc'], args: ['echo starting sidekiq -t 5; sidekiq -t 60 2>&1 | tee -t 7'] }, 'line 60000'],
    [{ args: ['sidekiq', '-t', '$(T)'], env }, 'line 60000'],
    [{ command: sh('sidekiq --timeout=${T:-8}'), env }, 'line 60000'],
    [{ command: sh('sidekiq -t$T'), env }, 'unknown'],
    [{ command: sh('sidekiq $OPTIONS'), env }, 'line 60000'],
    [{ command: sh('sidekiq -t ${SECRET:-8}'), env }, 'unknown'],
    [{ args: ['sidekiq', '-t', '$(MISSING)'] }, 'unknown'],
    [{ args: ['sidekiq', '-t', '1m'] }, 'unknown'],
    [{ command: ['bundle', 'exec', 'sidekiq', '-C', 'config/sidekiq.yml', '--tag', 'x'] }, 'assumed 25000'],
    [{ command: sh('wait-for db -t 5; sidekiq # -t 60') }, 'assumed 25000'],
    [{ command: ['celery', 'worker', '-t', '60', '--queue', 'sidekiq'] }, undefined],
    [{ command: sh('cd /srv/sidekiq && ./sidekiq_exporter -t 5') }, undefined],
  ])('of %j is %s', (container, expected) => {
    expect(checkContainer(container).fields.shutdownTimeoutMs).toBe(expected);
  });

  test.each([
    ['sidekiq.yml', ':concurrency: <%= ENV.fetch("N", 5) %>\n:timeout: 60 # seconds\n', 'line 60000'],
    ['config/sidekiq.yml', '---\ntimeout: 60\nqueues:\n  - default\n', 'line 60000'],
    ['sidekiq.yml', ':timeout: 8\nproduction:\n  :timeout: 60\n', 'unknown'],
    ['sidekiq.yml', ':timeout: 8\nproduction: { timeout: 60 }\n', 'unknown'],
    ['sidekiq.yml', ':timeout: 60\n:redis:\n  timeout: 5\nproduction:\n  redis:\n    timeout: 5\n', 'line 60000'],
    ['sidekiq.yml.erb', ':timeout: 60\n<% if big %>\n:concurrency: 9\n<% end %>\n', 'line 60000'],
    ['sidekiq.yml.erb', '<% if big %>\n:timeout: 60\n<% end %>\n', 'unknown'],
    ['other.yml', ':timeout: 60\n', 'assumed 25000'],
  ])('in %s with %j is %s', (name, text, expected) => {
    const { subjects, refusals } = checkFiles({ 'pod.json': pod([{ args: ['sidekiq'] }]), [name]: text });
    expect([subjects[0]!.fields.shutdownTimeoutMs, refusals]).toEqual([expected, []]);
  });

  test.each<[object, string | undefined]>([
    [{}, 'line 60000'],
    [{ command: ['/entrypoint.sh', 'worker'] }, 'line 60000'],
    [{ command: sh('rails db:migrate && bin/jobs') }, 'line 60000'],
    [{ command: ['bin/start_sidekiq', '-t', '40'] }, 'line 40000'],
    [{ command: ['bash', '/srv/given.sh'] }, 'line 70000'],
    [{ command: ['/srv/given.sh', '-t', '40'] }, 'line 40000'],
    [{ command: ['bundle', 'exec', 'puma'] }, undefined],
    [{ name: 'web' }, undefined],
    [{ name: 'sidekiq-redis' }, undefined],
    [{ name: 'sidekiq-exporter' }, undefined],
  ])('of %j, with sidekiq.yml and a script, is %s', (container, expected) => {
    const files = { 'sidekiq.yml': ':timeout: 60', 'given.sh': '#!/bin/sh\nset -e\nexec sidekiq -t 70 "$@"\n' };
    const { subjects, refusals } = checkFiles({ 'pod.json': pod([container]), ...files });
    expect([subjects[0]!.fields.shutdownTimeoutMs, refusals]).toEqual([expected, []]);
  });

  test.each([{ name: 'sidekiq' }, { name: 'worker' }, { args: ['sidekiq'] }])('belongs only to %j', (container) => {
    const { subjects } = checkFiles({ 'pod.json': pod([{}, container]), 'sidekiq.yml': ':timeout: 60' });
    expect(subjects.map(({ fields }) => fields.shutdownTimeoutMs)).toEqual([undefined, 'line 60000']);
  });

  test('is raised by the fix, together with the grace period that must outlast it', () => {
    const [finding] = checkContainer({ args: ['sidekiq'] }, 45_000).findings;
    expect(finding).toMatchObject({
      threshold: 'Breaks above 25 s a job.',
      explanation: expect.stringContaining('sidekiq.yml'),
      fixes: [{ key: 'sidekiq -t', value: '90', also: [{ key: 'terminationGracePeriodSeconds', value: '95' }] }],
    });
  });

  test('is mentioned if only a name suggests Sidekiq', () => {
    expect(checkContainer({ name: 'sidekiq' }, 45_000)).toMatchObject({
      findings: [],
      notes: [expect.stringContaining('25 s')],
    });
  });
});

describe('a preStop hook', () => {
  test.each<[readonly string[], string]>([
    [['/bin/sleep', '20'], 'line 20000'],
    [sh('sleep 1m'), 'line 60000'],
    [sh('sleep 5; sleep 1m 10s'), 'line 75000'],
    [['bash', '-euo', 'pipefail', '-c', 'sleep "20"'], 'line 20000'],
    [sh('sleep $DRAIN'), 'line 15000'],
    [sh('sleep infinity'), 'at least 90000'],
    [sh('sleep 2.5'), 'at least 2000'],
    [sh('a; sleep 5 && b'), 'at least 5000'],
    [
      sh('curl -s "localhost/drain?a=1&b=2" >/dev/null 2>&1 || true\nsleep 5 # sleep 9\nb && sleep 10'),
      'at least 15000',
    ],
    [sh('drain & sleep 5'), 'at least 5000'],
    [sh('if a; then b; fi; { c; sleep 5; }'), 'at least 5000'],
    [sh('sleep 5; sleep $OTHER'), 'at least 5000'],
    [sh('while [ -f /tmp/busy ]; do sleep 5; done'), 'assumed 5000'],
    [sh('for i in $(seq 1 3); do sleep 5; done; sleep 2'), 'assumed 7000'],
    [sh('if a; then sleep 10; else sleep 20; fi'), 'assumed 20000'],
    [sh('case $A in a) sleep 10;; b) sleep 20;; esac'), 'assumed 20000'],
    [sh('drain ||\n  sleep 20'), 'assumed 20000'],
    [['python3', '-c', 'import time; time.sleep(20)'], 'assumed 20000'],
    [sh('sleep 20 &'), 'assumed 0'],
    [sh('(sleep 20; a) & b'), 'assumed 0'],
    [sh('echo "a; sleep 20"; ./nosleep 20'), 'assumed 0'],
    [sh('cat <<EOF\nsleep 20\nEOF'), 'assumed 0'],
    [['sh', '-c', 'sleep', '20'], 'assumed 0'],
    [['/app/drain.sh', '--sleep', '20'], 'assumed 0'],
  ])('%j is %s', (command, expected) => {
    const { values } = checkContainer({ ...hook(command), env: [{ name: 'DRAIN', value: '15' }] });
    const { origin, value } = values.find(({ id }) => id === 'preStopMs')!;
    expect(`${'isLowerBound' in origin ? 'at least' : origin.kind} ${value}`).toBe(expected);
  });

  test('is read in a chart’s values too', () => {
    const values =
      'terminationGracePeriodSeconds: 60\nlifecycle:\n  preStop:\n    exec:\n      command: [sh, -c, "rm -f /ready; sleep 50"]';
    expect(checkFiles(values).subjects).toMatchObject([
      { fields: { gracePeriodMs: 'line 60000', preStopMs: 'assumed 50000' } },
    ]);
  });

  test.each([
    { script: 'sleep 50', command: 'worker', seconds: 40 },
    { script: 'kill -USR2 1; sleep 50', command: 'worker', seconds: 40 },
    { script: 'sleep 10; kill -TERM 1; sleep 50', command: 'worker', seconds: 80 },
    { script: 'sleep 50', command: 'sidekiq', seconds: 25 },
    { script: 'sleep 70', command: 'sidekiq', seconds: 20 },
    { script: 'pkill -f sidekiq; sleep 50', command: 'sidekiq', seconds: 25 },
    { script: 'pkill -TSTP -f sidekiq; sleep 50', command: 'sidekiq', seconds: 75 },
    { script: 'bundle exec sidekiqctl quiet tmp/pid; sleep 80', command: 'sidekiq', seconds: 90 },
    { script: 'kill -s SIGTSTP 1; until idle; do sleep 1; done', command: 'sidekiq', seconds: 90 },
  ])('with $script leaves $command $seconds s of 90 s', ({ script, command, seconds }) => {
    expect(checkContainer({ command: [command], ...hook(sh(script)) }).budgets).toMatchObject([
      { ms: seconds * 1_000 },
    ]);
  });
});

describe('an image', () => {
  test.each([
    ['redis', 'Redis'],
    ['docker.io/library/redis:7.2-alpine', 'Redis'],
    ['registry.example:5000/mirror/memcached:1.6', 'memcached'],
    ['nginxinc/nginx-unprivileged@sha256:0a1b', 'nginx'],
    ['docker.io/bitnami/postgresql:16.1.0-debian-11-r15@sha256:0a1b', 'PostgreSQL'],
    ['public.ecr.aws/docker/library/postgres:16', 'PostgreSQL'],
    ['team/shop-nginx:2', 'nginx'],
    ['team/nginx-static', 'nginx'],
    ['team/custom-redis', 'Redis'],
    ['team/kafka-gateway', undefined],
    ['team/orders-kafka', undefined],
    ['team/nginx-log-importer', undefined],
    ['team/worker-nginx', undefined],
    ['shop/redis-worker:1', undefined],
    ['redis/importer:1', undefined],
    ['redis:5000/shop', undefined],
    ['shop:redis', undefined],
  ])('%s runs %s', (image, expected) => {
    const { server, findings } = checkContainer({ name: 'redis', image }, 100_000);
    expect([server, findings.length]).toEqual([expected, expected ? 0 : 1]);
  });

  test('of a server is judged if it runs a worker or a Job', () => {
    expect(checkContainer({ image: 'redis', command: sh('exec /jobs/worker.sh') }).server).toBeUndefined();
    expect(checkContainer({ image: 'bitnami/redis', command: sh('/scripts/start-master.sh') }).server).toBe('Redis');
    expect(checkFiles(pod([{ image: 'postgres' }], 30, 'Job'), 45_000).subjects[0]!.findings).toHaveLength(1);
  });

  test('of a sidecar is listed, and the worker beside it is judged', () => {
    expect(checkFiles(pod([{ image: 'nginx' }, {}], 30), 45_000).subjects).toMatchObject([
      { name: 'app', findings: [{ id: 'grace-period' }], notes: [expect.stringMatching(/^app\/c0 .* not judged/)] },
    ]);
    expect(checkFiles(pod([{ image: 'nginx', ...hook(sh('sleep 80')) }, {}]), 45_000).subjects).toMatchObject([
      { name: 'app/c0', server: 'nginx', findings: [] },
      { name: 'app/c1', findings: [] },
    ]);
  });
});

test('a script that aliases multiply beyond a file’s size is refused', () => {
  const text = `x: &c {image: a, args: [sh, -c, "${'a; '.repeat(10_000)}"]}\nkind: Pod\nspec: {containers: [${Array(50).fill('*c')}]}`;
  expect(checkFiles(text).subjects).toMatchObject([{ refusals: [{ reason: 'size' }] }]);
});

test.each(['<% if a %>', '<%- if a -%>', '{% if a %}', '%{ if a }', '<#if a>', '% if a:', '#@ if a:', '#if($a)'])(
  'a manifest with %s is a template',
  (directive) => {
    for (const indent of ['', '  ', '        ']) {
      const text = `kind: Pod\nspec:\n  containers:\n    - image: app\n${indent}${directive}\n  hostname: a`;
      expect(checkFiles(text).refusals).toMatchObject([{ reason: 'template', lines: [5] }]);
    }
  },
);

test('another program’s template in a text is no directive', () => {
  const text = 'kind: Pod\nnote: |\n  #@ if a:\n  <% if a %>\nspec:\n  containers:\n    - image: app';
  expect(checkFiles(text)).toMatchObject({ refusals: [], subjects: [{ stack: 'kubernetes' }] });
});
