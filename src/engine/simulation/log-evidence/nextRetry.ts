/** Whether a retry follows a failed attempt. A log states `announced` and `ruledOut`. Only a replay has `assumed`. */
export type NextRetry = 'announced' | 'assumed' | 'ruledOut';

export const isRetryPending = (nextRetry: NextRetry | undefined): boolean =>
  nextRetry === 'announced' || nextRetry === 'assumed';
