import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { ProcessEvent } from '#engine/simulation/kernel/types.ts';
import { programProcess, readDuration } from '#engine/simulation/programs/programProcess.ts';
import type { PendingCall } from '#engine/simulation/programs/protocol.ts';
import { update } from '../../../../common/programs/programCalls.ts';
import type { Params } from '../../../model/parameters.ts';
import { NEW_SERVER } from '../../../model/protocol/boot.ts';
import { type ClientRequest, initialConfiguration } from '../../../model/protocol/index.ts';
import { onClientRequest } from './runtime/clientRequests.ts';
import { getNotice } from './runtime/notices.ts';
import { onPeerMessage, sendReply, sendRequest } from './runtime/rpc.ts';
import {
  listPeers,
  type RpcMessage,
  runHandler,
  type ServerData,
  type ServerDisk,
  type ServerTurn,
  toDisk,
} from './runtime/serverData.ts';
import { settle } from './runtime/stateChanges.ts';
import { applyChange, NOTHING_SAVED, restore, toSaved } from './state.ts';

export type { ServerData, ServerDisk };

/** The picture draws the timer with this name as an arc. */
const ELECTION_TIMER = 'election';

/** A cut-off leader that sends four peers a heartbeat every 50 ms has 400 requests in flight. */
const MAX_PENDING_CALLS = 1_000;

function onCall(turn: ServerTurn, call: PendingCall): void {
  switch (call.name) {
    case 'set':
    case 'splice':
      update(turn, { state: applyChange(turn.data.state, call) });
      break;
    case 'disk.save':
      turn.emit({ kind: 'persist', disk: toDisk(turn.data.state, turn.data), then: [] });
      break;
    case 'timer.reset':
      turn.emit({
        kind: 'startTimer',
        name: ELECTION_TIMER,
        afterMicros: msToMicros(Math.max(1, readDuration(call, 0))),
      });
      break;
    case 'timer.stop':
      turn.emit({ kind: 'cancelTimer', name: ELECTION_TIMER });
      break;
    case 'reply':
      sendReply(turn, call);
      break;
    default:
      sendRequest(turn, call);
  }
}

function onEvent(turn: ServerTurn, event: ProcessEvent): void {
  if (event.type === 'message') {
    if (event.message.kind === 'request') onClientRequest(turn, event.from, event.message as ClientRequest);
    else onPeerMessage(turn, event.from, event.message as RpcMessage);
  } else if (event.type === 'timer' || (event.type === 'commanded' && event.command.do === 'elect')) {
    turn.emit({ kind: 'cancelTimer', name: ELECTION_TIMER });
    runHandler(turn, 'timer.onTimeout');
  }
}

/** Turns the calls of a learner's Raft server into the built-in server's messages, facts and data. */
export const serverDriver = programProcess<ServerData, Params>({
  pendingLimit: {
    count: MAX_PENDING_CALLS,
    advice: 'Look for a timer of only a few milliseconds, or a reply that leads to several new requests.',
  },
  boot({ address, parameters, elapsedMicros: bootMicros }, disk) {
    const state = restore((disk as ServerDisk | undefined)?.saved ?? NOTHING_SAVED);
    const builtIn = { ...NEW_SERVER, configuration: initialConfiguration(address, parameters), disk: toDisk(state) };
    return { ...builtIn, state, settled: state, bootMicros, lastRequestId: 0, requests: [], jobs: [] };
  },
  getConstants: ({ address }, data) => ({ me: address, peers: listPeers(address, data), saved: toSaved(data.state) }),
  getNotice,
  onCall,
  onTimer: (turn, call) => turn.resolve(call.id, null),
  onEvent,
  settle,
});
