import { describe, expect, it } from 'vitest';
import { cloudTable } from '#engine/curriculum/reference/cloud.ts';
import { concepts } from '#engine/curriculum/reference/concepts.ts';
import { failurePages } from '#page/app/failurePages.prepared.ts';
import { findResults } from '#page/app/search/results.ts';
import { searchSubjects } from '#page/app/search/subjects.ts';
import { getCloudHref } from '#page/state/serviceLinks.ts';
import { PLAYGROUNDS } from '#worlds/registry/playgrounds.ts';
import { workshops } from '#worlds/registry/workshops/workshops.prepared.ts';

const findFirstList = (query: string) => findResults(query).lists[0]?.results.map(({ href }) => href) ?? [];
const findFirst = (query: string) => findFirstList(query)[0];

const getSpellings = (name: string) => [
  name.toUpperCase(),
  name.replaceAll(' ', '-'),
  `What is the ${name}?`,
  `${name} explained`,
];

function expectFirst(names: readonly string[], href: string) {
  expect(names.flatMap(getSpellings).filter((query) => findFirst(query) !== href)).toEqual([]);
}

describe('a query that names a subject', () => {
  it.each(concepts)('finds the concept $name first', ({ id, name, aliases = [] }) => {
    expectFirst([name, ...aliases], `#/concepts/${id}`);
  });

  it.each(workshops)('finds workshop $number first', ({ lesson, number, title }) => {
    expectFirst([`workshop ${number}`, `${title} workshop`, `Workshop ${number}: ${title}`], `#/learn/${lesson}`);
    expect(findFirstList(title)).toContain(`#/learn/${lesson}`);
  });

  const listings = Object.values(PLAYGROUNDS).flatMap((tab) => [tab, ...tab.setups]);
  it.each(listings)('finds the playground $name first', ({ name, preset }) => {
    expectFirst([`${name} playground`, `sandbox ${name}`], `#/play?s=${preset}`);
    expect(findFirstList(name)).toContain(`#/play?s=${preset}`);
  });

  describe.each(['aws', 'azure', 'google'] as const)('at %s', (provider) => {
    const services = cloudTable.flatMap((row) => row[provider]);
    it.each(services)('finds $name first', ({ name }) => {
      const first = findFirst(`${provider} ${name}`);
      expect(services.filter((other) => other.name === name).map(getCloudHref)).toContain(first);
      expect(findFirstList(name)).toContain(first);
    });
  });

  it.each([
    ['CAP theorem', '#/concepts/cap'],
    ['at-least-once', '#/concepts/at-least-once'],
    ['at most once', '#/concepts/at-least-once'],
    ['retry strategies', '#/concepts/exponential-backoff'],
    ['back pressure', '#/concepts/backpressure'],
    ['outbox', '#/concepts/outbox'],
    ['circuit breaker pattern', '#/concepts/circuit-breakers'],
    ['linearisability', '#/concepts/linearizability'],
    ['kafka consumer group', '#/concepts/consumer-groups'],
    ['SQS', '#/play?s=defaults-sqs'],
    ['NLB', '#/play?s=sticky-connections'],
    ['how does Raft work', '#/tour/raft'],
    ['load balancer', '#/learn/02-sharing-work'],
    ['kafka workshop', '#/learn/05-streams'],
    ['kafka playground', '#/play?s=sandbox-stream'],
  ])('“%s” finds %s first', (query, href) => {
    expect(findFirst(query)).toBe(href);
  });

  it('finds both sides of a comparison', () => {
    expect(findFirstList('leases vs. heartbeats')).toEqual(['#/concepts/leases', '#/concepts/heartbeats']);
  });

  it.each(['split brain', 'retry strategies'])('“%s” lists failures next', (query) => {
    expect(findResults(query).lists[1]!.title).toBe('Failures');
  });
});

describe('a report of trouble', () => {
  it.each([
    'updates lost',
    'consumer is lagging',
    'kafka consumer lag',
    'no quorum',
    'lease expired',
    'circuit breaker is open',
    'SQS duplicates',
  ])('“%s” finds a failure first', (query) => {
    expect(findFirst(query)).toMatch(/^#\/failures\//);
  });

  it('names no subject if it is a symptom or an error text of the catalogue', () => {
    const texts = failurePages.flatMap((page) => [...page.symptoms, ...page.errorTexts.map(({ text }) => text)]);
    expect(texts.filter((text) => searchSubjects(text).named.length > 0)).toEqual([]);
  });
});
