/** By program id, the real service that its adapter in `examples/` talks to. */
export const REAL_SERVICES: ReadonlyMap<string, string> = new Map([
  ['coordinator', 'a real etcd'],
  ['worker', 'an SQS emulator'],
]);
