import { describe, expect, it } from 'vitest';
import { cloudFacts, cloudTable, sharingRules, stopAndBatchRules } from '#engine/curriculum/reference/cloud.ts';
import { concepts } from '#engine/curriculum/reference/concepts.ts';
import { databaseFixes, databaseRules, databaseSources } from '#engine/curriculum/reference/databaseServices.ts';
import { reading } from '#engine/curriculum/reference/reading.ts';
import { streamSettings, streamSources, streamTerms } from '#engine/curriculum/reference/streamServices.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getNotModelled } from '#worlds/registry/notModelled.ts';
import { getPresetWorld, presetIds } from './support/library.ts';

describe('the concepts', () => {
  const ids = concepts.map((concept) => concept.id);

  it('include every expected id, without duplicates', () => {
    expect(new Set(ids).size).toBe(ids.length);
    for (const id of [
      ...['race-conditions', 'failure-detection', 'consensus', 'fairness', 'consistency', 'message-queues'],
      ...['dead-letter-queues', 'visibility-timeouts', 'auto-scaling', 'health-checks', 'circuit-breakers'],
      ...['work-stealing', 'exponential-backoff', 'leader-election', 'heartbeats', 'fencing-tokens'],
      ...['leases', 'split-brain'],
      ...['idempotency', 'at-least-once', 'exactly-once', 'backpressure', 'poison-messages', 'jitter'],
      ...['planned-stops', 'graceful-shutdown', 'connection-draining', 'partial-batch-failures'],
      ...['partitioned-logs', 'offsets', 'commit-modes', 'consumer-lag', 'consumer-groups', 'partition-keys'],
      ...['hot-partitions', 'rebalances', 'cooperative-rebalancing', 'rebalance-loops', 'generations'],
      ...['static-membership', 'retry-topics', 'retention'],
      ...['lost-update', 'optimistic-concurrency', 'row-locks', 'isolation-levels', 'dual-write', 'outbox', 'inbox'],
    ]) {
      expect(ids).toContain(id);
    }
  });

  it.each(concepts)('$name has all its fields and valid references', (concept) => {
    for (const words of [concept.what, concept.when, concept.whenNot, concept.costs]) expect(words).toMatch(/\S.*\.$/s);
    for (const id of concept.related ?? []) expect(ids).toContain(id);
    expect(concept.related).not.toContain(concept.id);
    if (concept.scenario !== undefined) expect(presetIds).toContain(concept.scenario);
  });
});

describe('the cloud reference', () => {
  it('gives each analogy its limits, a source and an existing preset', () => {
    for (const row of cloudTable) {
      expect(row.ends, row.area).toMatch(/\.$/);
      expect(row.source.length, row.area).toBeGreaterThan(10);
      expect(presetIds).toContain(row.preset);
    }
  });

  it.each([
    ['load balancing', sharingRules],
    ['stops and batches', stopAndBatchRules],
    ['databases', databaseRules],
  ])('gives each default for %s a source and an existing preset', (_, rules) => {
    expect(new Set(rules.map(({ system }) => system)).size).toBe(rules.length);
    for (const rule of rules) {
      for (const words of [rule.byDefault, rule.ends]) expect(words, rule.system).toMatch(/\.$/);
      expect(rule.source.length, rule.system).toBeGreaterThan(10);
      expect(presetIds).toContain(rule.preset);
    }
  });

  it('names each setting for stops and batches by its label in the linked scenario', () => {
    const names = stopAndBatchRules
      .filter(({ setting }) => setting !== undefined)
      .map(({ preset, setting }) => getPresetWorld(preset).parameters.find(({ label }) => label === setting)?.name);
    expect(new Set(names)).toEqual(
      new Set(['gracePeriodMs', 'onTerminate', 'routingDelayMs', 'preStopMs', 'batchFailure']),
    );
  });

  it('gives Kafka’s name for each setting of the topic, the group and its offsets, under the setting’s label', () => {
    const names = streamSettings.map(
      ({ preset, ours }) => getPresetWorld(preset).parameters.find(({ label }) => label === ours)?.name,
    );
    expect(names.toSorted()).toEqual([
      ...['assignor', 'autoCommitMs', 'commit', 'heartbeatMs', 'key', 'maxPollIntervalMs', 'maxPollRecords'],
      ...['offsetReset', 'onFailure', 'partitions', 'retentionMs', 'sessionTimeoutMs', 'staticMembers'],
    ]);
  });

  it('spells each fix for every database that has a source, and links it to a scenario', () => {
    for (const { ours, preset, theirs } of databaseFixes) {
      expect(Object.keys(theirs), ours).toEqual(Object.keys(databaseSources));
      expect(presetIds).toContain(preset);
    }
  });

  it('names each setting for databases by its label in the linked scenario', () => {
    for (const { preset, setting } of databaseRules)
      expect(getPresetWorld(preset).parameters.map(({ label }) => label)).toContain(setting);
  });

  it('links each term for streams to a scenario of that world', () => {
    for (const { ours, preset } of streamTerms) expect(getPresetWorld(preset).id, ours).toBe('streams');
  });

  it('gives a source for every fact, and no fact twice', () => {
    for (const entry of cloudFacts) {
      expect(entry.source.length, entry.fact).toBeGreaterThan(10);
      expect(presetIds).toContain(entry.preset);
    }
    const topics = cloudFacts.map((entry) => `${entry.service}: ${entry.topic}`);
    expect(new Set(topics).size).toBe(topics.length);
  });
});

it('what a world leaves out links to existing scenarios, also for replicas', () => {
  const links = catalogue.worlds.flatMap(({ id }) => getNotModelled(id).flatMap(({ seeAlso = [] }) => seeAlso));
  const presets = links.map(({ preset }) => preset);
  expect(presets).toEqual(expect.arrayContaining(['stale-read', 'github-2018']));
  for (const preset of presets) expect(presetIds).toContain(preset);
});

describe('the reading list', () => {
  it('links to ten works over https, each with a reason', () => {
    expect(reading.map((entry) => entry.title)).toEqual([
      'Designing Data-Intensive Applications',
      'Database Internals',
      'Understanding Distributed Systems',
      'AWS Architecture Blog',
      'Azure Architecture Center',
      'Jepsen',
      'The Paper Trail',
      'The Raft Consensus Algorithm',
      'Paxos Made Simple',
      'Time, Clocks, and the Ordering of Events in a Distributed System',
    ]);
    for (const entry of reading) {
      expect(new URL(entry.url).protocol).toBe('https:');
      expect(entry.why).toMatch(/\.$/);
    }
  });
});

describe('the page on stream services', () => {
  const getCells = (ours: string) => streamSettings.find((row) => row.ours === ours)!.theirs;

  it('names the Kafka endpoint of Event Hubs, after Microsoft Learn', () => {
    expect(cloudTable.find(({ area }) => area === 'Streams')).toMatchObject({
      ends: expect.stringContaining('Event Hubs also has a Kafka endpoint'),
      source: expect.stringContaining('Azure Event Hubs for Apache Kafka'),
    });
  });

  it('tells Lambda’s retries from KCL’s skipping, after the AWS Lambda Developer Guide', () => {
    expect(getCells('When a record fails')['Amazon Kinesis']).toMatch(
      /KCL .* skips .* Lambda.* until the record expires/,
    );
    expect(streamSources['Amazon Kinesis']).toContain('AWS Lambda Developer Guide');
  });

  it('limits the loss of a plain .NET loop to one record, after librdkafka’s CONFIGURATION.md', () => {
    expect(getCells('When to commit')['Apache Kafka']).toMatch(/\.NET .* at most one record/);
    expect(streamSources['Apache Kafka']).toContain('CONFIGURATION.md');
  });
});
