/** What people observe. The index lists the pages under these titles, in this order. */
export const GROUP_TITLES = {
  lost: 'Work or data is lost',
  twice: 'Work is done twice',
  wrong: 'Data is wrong, stale or out of order',
  failing: 'Jobs or transactions fail',
  stuck: 'Work is stuck',
  backlog: 'A backlog grows',
  slow: 'Everything works, but slowly',
  errors: 'Requests fail',
  restarts: 'Instances restart or rebalance',
  leader: 'No leader, two leaders, or a changing leader',
} as const;

export type FailureGroup = keyof typeof GROUP_TITLES;

export const FAILURE_GROUPS = Object.keys(GROUP_TITLES) as readonly FailureGroup[];
