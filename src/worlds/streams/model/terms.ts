import type { Terms } from '#engine/simulation/scenarios/types.ts';
import { type Params, usesLeases } from './parameters.ts';

/** The words that Event Hubs and Kinesis share. */
const LEASE_TERMS: Terms = {
  coordinator: 'lease store',
  'committed offset': 'checkpoint',
  commit: 'checkpoint',
  committed: 'checkpointed',
  committing: 'checkpointing',
  uncommitted: 'uncheckpointed',
  'auto-commit': 'auto-checkpoint',
};

const KINESIS_TERMS: Terms = {
  ...LEASE_TERMS,
  partition: 'shard',
  'network partition': 'network partition',
};

/** Event Hubs has partitions, and no setting tells it from Kinesis. Only the scenario does. */
const KINESIS_PRESET = 'lease-stolen';

export function getTerms(parameters: Params, preset: string | undefined): Terms | undefined {
  if (!usesLeases(parameters)) return undefined;
  return preset === KINESIS_PRESET ? KINESIS_TERMS : LEASE_TERMS;
}
