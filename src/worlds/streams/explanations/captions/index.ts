import type { CaptionRule } from '#engine/narration/captionRule.ts';
import { createFaultRules } from '#engine/narration/faultCaptions.ts';
import type { Streams } from '../../model/types.ts';
import { commitRules, describeCrash } from './commits.ts';
import { describeResume, groupRules } from './group.ts';
import { leaseRules } from './leases.ts';
import { recordRules } from './records.ts';

export const captionRules: readonly CaptionRule[] = [
  ...createFaultRules<Streams>({ describeCrash, describeResume }),
  ...recordRules,
  ...commitRules,
  ...groupRules,
  ...leaseRules,
];
