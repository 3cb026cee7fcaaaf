import type { MarkJob } from '../../../scene/jobTrace.ts';

export const markJob: MarkJob = ({ kind, data }) =>
  kind === 'itemCreated' ? { job: Number(data.itemId), begins: ['Created', 'waiting'] } : undefined;
