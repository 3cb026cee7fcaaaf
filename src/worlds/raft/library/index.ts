import { capConsistent, capStale, capTwoSides, capWait } from './cap.ts';
import { chaosRaft } from './chaosRaft.ts';
import { cloudflare2020 } from './cloudflare2020.ts';
import { diskHangs, diskHangsNoHeartbeats } from './diskHangs.ts';
import { disruptive, disruptiveWithPreVote } from './disruptive.ts';
import { elect } from './elect.ts';
import { figure7 } from './figure7.ts';
import { figure8, figure8WithTheRule } from './figure8.ts';
import { killTheLeader, killTheLeaderNoPreVote, killTheLeaderScripted } from './killTheLeader.ts';
import { killTwoKillThree } from './killTwoKillThree.ts';
import { lostReply, lostReplyWithSessions } from './lostReply.ts';
import { membership, membershipSafe } from './membership.ts';
import { minorityWrites } from './minorityWrites.ts';
import { partition32 } from './partition32.ts';
import { playgroundPresets } from './playgrounds.ts';
import { serverJoins } from './serverJoins.ts';
import { serviceFabricFailover } from './serviceFabric.ts';
import { slowDisk, slowDiskDedicated } from './slowDisk.ts';
import { snapshot } from './snapshot.ts';
import { splitVote } from './splitVote.ts';
import { staleRead, staleReadIndex, staleReadLease, staleReadLeaseDrift } from './staleRead.ts';
import { threeContinents } from './threeContinents.ts';
import { atLeastOnce, atMostOnce, exactlyOnce } from './threeLosses.ts';
import { tooTight } from './tooTight.ts';
import { transfer } from './transfer.ts';
import { tuneElections } from './tuneElections.ts';
import { twoElections } from './twoElections.ts';
import { twoServers } from './twoServers.ts';
import { whoCanWin } from './whoCanWin.ts';

/** The replicated-queue scenarios, in front-page order. */
export const library = [
  killTheLeader,
  elect,
  killTheLeaderNoPreVote,
  twoServers,
  killTwoKillThree,
  serviceFabricFailover,
  splitVote,
  twoElections,
  partition32,
  minorityWrites,
  transfer,
  lostReply,
  lostReplyWithSessions,
  atMostOnce,
  atLeastOnce,
  exactlyOnce,
  staleRead,
  staleReadIndex,
  staleReadLease,
  staleReadLeaseDrift,
  capConsistent,
  capStale,
  capWait,
  disruptive,
  disruptiveWithPreVote,
  diskHangs,
  diskHangsNoHeartbeats,
  slowDisk,
  slowDiskDedicated,
  figure7,
  figure8,
  figure8WithTheRule,
  snapshot,
  serverJoins,
  membership,
  membershipSafe,
  threeContinents,
  tooTight,
  chaosRaft,
  cloudflare2020,
  killTheLeaderScripted,
  tuneElections,
  whoCanWin,
  capTwoSides,
  ...playgroundPresets,
] as const;

export type ReplicatedQueuePresetId = (typeof library)[number]['preset'];
