export { NEW_DISK } from './boot.ts';
export { client, clientMachine } from './client.machine.ts';
export {
  canDecide,
  getRunningServer,
  isFollowed,
  listLeaders,
  listServers,
  reachedBy,
} from './clusterStatus.ts';
export type * from './entry.ts';
export type { Configuration } from './entry.ts';
export type * from './facts.ts';
export { contentInWords, entryInWords } from './inspect.ts';
export { append, EMPTY_LOG, entriesFrom, entryAt, type Log, matches, termAt } from './log.ts';
export { getPeers, initialConfiguration, isVoter } from './membership.ts';
export type * from './messages.ts';
export type * from './operations.ts';
export { getMajoritySize, isQuorum, quorumValue } from './quorum.ts';
export { leaseEndMicros } from './reads.ts';
export { server, serverMachine } from './server.machine.ts';
export type * from './server.ts';
export type { SnapshotRow } from './snapshotRows.ts';
export { queueCounts, readKey, type StateMachine } from './stateMachine.ts';
export { raftWorker, workerMachine as raftWorkerMachine } from './worker.machine.ts';
