import type { CaptionRule } from '../../narration/captionRule.ts';
import { createFaultRules } from '../../narration/faultCaptions.ts';
import { commitRules, describeCrash } from './captions/commits.ts';
import { describeResume, groupRules } from './captions/group.ts';
import { leaseRules } from './captions/leases.ts';
import { photoRules } from './captions/photos.ts';
import type { Streams } from './types.ts';

export const captionRules: readonly CaptionRule[] = [
  ...createFaultRules<Streams>({ describeCrash, describeResume }),
  ...photoRules,
  ...commitRules,
  ...groupRules,
  ...leaseRules,
];
