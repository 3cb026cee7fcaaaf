import { type EvidenceOptions, RunEvidence } from '#engine/failures/evidence.ts';
import { getHarmRules } from '#worlds/registry/harms.ts';
import type { RunSummary } from './summary.ts';

export const toEvidence = ({ recorded, world, readMetric }: RunSummary, options?: EvidenceOptions): RunEvidence =>
  new RunEvidence(recorded, getHarmRules(world.id), readMetric, options);
