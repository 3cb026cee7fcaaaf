/** What the page says that `etcd-lab.sh` prints. `tests/real/lab.test.ts` compares it with a real run. */
export const LAB_OUTPUT = `1. Start three servers, and write x=1.
OK
2. Kill the leader, and write x=2.
OK
3. Kill the last follower, and write x=3.
Error: context deadline exceeded
4. Read x with a quorum (linearizable).
Error: context deadline exceeded
5. Read x from one server (serializable).
2
6. Restart that follower. Is x now 2 or 3?
3
`;
