import type { CaptionRule } from '#engine/narration/captionRule.ts';
import { createFaultRules } from '#engine/narration/faultCaptions.ts';
import type { SharedState } from '../../model/types.ts';
import { describeCrash, jobRules } from './jobs.ts';
import { likeRules } from './likes.ts';
import { replicaRules } from './replicas.ts';
import { rerunRules } from './reruns.ts';
import { statementRules } from './statements.ts';
import { stepRules } from './steps.ts';

export const captionRules: readonly CaptionRule[] = [
  ...createFaultRules<SharedState>({ describeCrash }),
  ...stepRules,
  ...statementRules,
  ...likeRules,
  ...jobRules,
  ...replicaRules,
  ...rerunRules,
];
