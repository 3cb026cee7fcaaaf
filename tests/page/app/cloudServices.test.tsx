import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, it } from 'vitest';
import CloudPage from '#page/app/pages/CloudPage.tsx';
import { findResults } from '#page/app/search/results.ts';
import { getServiceHref, SERVICE_IDS } from '#page/state/serviceLinks.ts';
import { library } from '#worlds/registry/library.ts';
import { scenarioBands } from '#worlds/registry/scenarios/scenarioBands.prepared.ts';

const getQuery = (href: string) => new URLSearchParams(href.split('?')[1]);
const findScenario = (href: string) => library.find(({ preset }) => preset === getQuery(href).get('s'));

it('every name in the table of services links to a scenario, and no modelled service is left out', () => {
  const page = new DOMParser().parseFromString(renderToStaticMarkup(<CloudPage />), 'text/html');
  const names = [...page.querySelectorAll('[aria-label="Services by provider"] li')];
  const hrefs = names.map((name) => name.querySelector('a')?.getAttribute('href') ?? '');
  expect(hrefs.filter((href) => findScenario(href) === undefined)).toEqual([]);
  expect(hrefs).toEqual(expect.arrayContaining(SERVICE_IDS.map(getServiceHref)));
});

it.each(SERVICE_IDS)('the link of %s sets the service unless its scenario has it', (id) => {
  const href = getServiceHref(id);
  const isDefault = findScenario(href)!.parameters.service === id;
  expect(getQuery(href).get('set')).toBe(isDefault ? null : `service:${id}`);
});

it('the band “Cloud services” has the scenarios of all services', () => {
  const { topics } = scenarioBands.find(({ title }) => title === 'Cloud services')!;
  const presets = topics.flatMap(({ rows }) => rows.map(({ preset }) => preset));
  expect(new Set(presets)).toEqual(new Set(SERVICE_IDS.map((id) => findScenario(getServiceHref(id))!.preset)));
});

describe('the search', () => {
  it.each(
    Object.entries({
      'dynamodb-read': ['DynamoDB', 'amazon dynamo db'],
      'cosmos-session': ['Azure Cosmos DB', 'cosmosdb'],
      'geo-failover': ['SQL Database', 'Azure SQL Database'],
      'rds-failover': ['RDS', 'AWS RDS Multi-AZ'],
      'transaction-retry': ['Firestore'],
      'transaction-retry&set=service:spanner&e=7': ['Spanner', 'Google Cloud Spanner'],
      'run-once-container': ['Container Instances', 'ACI'],
      'cold-start': ['Cloud Run'],
      'cold-start&set=service:azureFunctions&e=7': ['Azure Functions', 'Functions'],
      'cold-start&set=service:cloudFunctions&e=7': ['Cloud Functions', 'Cloud Run functions'],
      'slow-start': ['ECS'],
      'slow-start&set=service:instanceGroup&e=7': ['managed instance group', 'MIG'],
      'busy-scale-in': ['Auto Scaling Groups', 'autoscaling group', 'ASG'],
      'busy-scale-in&set=service:scaleSet&e=7': ['VM Scale Sets', 'VMSS'],
      'cached-address': ['ECS Service Discovery', 'Cloud Map'],
    }).flatMap(([link, names]) => names.map((name) => ({ name, link }))),
  )('finds $link first for $name, without a notice', ({ name, link }) => {
    const { lists } = findResults(name);
    expect(lists[0]!.results[0]!.href).toBe(`#/play?s=${link}`);
    expect(lists.flatMap(({ notice }) => notice ?? [])).toEqual([]);
  });

  it.each([
    ['rds failover', 'rds-failover'],
    ['azure functions cold start', 'cold-start&set=service:azureFunctions&e=7'],
    ['dynamodb stale read', 'dynamodb-read'],
    ['Step Functions', 'worker-dies'],
    ['cosmos etag', 'version-check'],
  ])('ranks a service’s own scenario first only if it fits: “%s” finds %s', (query, link) => {
    expect(findResults(query).lists.at(-1)!.results[0]!.href).toBe(`#/play?s=${link}`);
  });

  it.each([
    ['dynamodb item not found right after write', 'shared-state/replica-lag'],
    ['rows missing after azure sql failover', 'shared-state/failover-loses-commits'],
    [
      'SQLException: Communications link failure during commit(). Transaction resolution unknown.',
      'shared-state/unknown-commit',
    ],
    ['firestore sends email twice', 'shared-state/transaction-runs-again'],
    ['ACI container restarts after exit 0', 'shared-state/finished-job-restarts'],
    ['cloud run first request slow', 'distribution/cold-start'],
    ['ECS: Task failed ELB health checks in (target-group web)', 'distribution/slow-start-killed'],
    ['ASG terminates busy instance', 'distribution/scale-in-kills-busy'],
    ['cloud map returns old ip', 'distribution/stale-dns'],
    ['RDS deadlock detected', 'shared-state/deadlock'],
  ])('finds the failure first for “%s”', (query, page) => {
    expect(findResults(query).lists[0]!.results[0]!.href).toBe(`#/failures/${page}`);
  });
});
