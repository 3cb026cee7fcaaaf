/** Like the library's scenarios, the examples open with server 1 as the leader. */
export const SERVER_1_LEADS = { atMs: 20, do: 'elect', target: 'server-1' } as const;

export const SLOW_MOTION = 0.1;
