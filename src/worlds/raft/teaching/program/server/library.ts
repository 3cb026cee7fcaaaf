import type { Library } from '../../../../common/programs/program.ts';
import { describeRequest } from './runtime/notices.ts';

export const library: Library = {
  guestFile: 'raftLibrary',
  callNames: ['set', 'splice', 'reply'],
  routineCalls: ['sleep', 'timer.reset', 'disk.save', 'rpc.appendEntries', 'reply'],
  describeCall: describeRequest,
};
