import type { Saved } from '#worlds/raft/teaching/program/server/state.ts';
import type { GuestLibrary, HandlerRequest, LibraryTools, Method } from './contract.ts';
import { createMessagePrototype } from './raftMessages.ts';
import { createState } from './raftState.ts';

type Constants = { readonly me: string; readonly peers: readonly string[]; readonly saved: Saved };

type Handler = { readonly run: Method; readonly line: number };

const REPLYING_HANDLERS = ['rpc.onRequestVote', 'rpc.onPreVote', 'rpc.onAppendEntries'];

/** The sandbox's half of a learner's Raft server. It is created again at every start. */
export default function createRaftLibrary({ me, peers, saved }: Constants, prelude: LibraryTools): GuestLibrary {
  const { call, send, refuse, crash, getCurrentLine, takeReturnPlace } = prelude;
  const { state, flush } = createState(saved, prelude);
  const requestPrototype = createMessagePrototype('request', prelude);
  const replyPrototype = createMessagePrototype('reply', prelude);
  const handlers = new Map<string, Handler>();
  const refuseThis = () =>
    refuse('A method loses its "this" when you pass it as a handler. Wrap it in an arrow function.');
  const missingThis = new Proxy({}, { get: refuseThis, set: refuseThis });

  // Each call first reports the edits of the log, so that the steps keep their order.
  const methods: { [name: string]: Method } = {};
  methods['timer.reset'] = (ms) => {
    flush();
    // Random fractions would be most of a compressed tape.
    send('timer.reset', [typeof ms === 'number' ? Math.round(ms) : ms]);
  };
  for (const name of ['timer.stop', 'disk.save'])
    methods[name] = () => {
      flush();
      send(name, []);
    };
  for (const name of ['rpc.requestVote', 'rpc.preVote', 'rpc.appendEntries'])
    methods[name] = (...args) => {
      flush();
      return call(name, args);
    };
  for (const name of ['timer.onTimeout', 'rpc.onSubmit', ...REPLYING_HANDLERS])
    methods[name] = (run) => {
      if (typeof run !== 'function') return refuse(`${name} needs a function.`);
      handlers.set(name, { run: run.bind(missingThis), line: getCurrentLine() });
    };

  function answer(id: number, { run, line }: Handler, [request, from]: readonly unknown[]) {
    function sendReply(reply: unknown) {
      flush();
      send('reply', [id, reply], takeReturnPlace(reply) ?? { line });
    }
    const result = run(Object.setPrototypeOf(request, requestPrototype), from);
    if (result instanceof Promise) result.then(sendReply);
    else sendReply(result);
  }

  function handle({ id, name, args }: HandlerRequest) {
    const handler = handlers.get(name);
    // Only this run fails, because the earlier levels may not need the handler.
    if (handler === undefined) crash(`A handler is missing. Call ${name}(handler) at the start`);
    else if (REPLYING_HANDLERS.includes(name)) answer(id, handler, args);
    else handler.run(...args);
  }

  const toStrictValue = (reply: unknown) => reply && Object.setPrototypeOf(reply, replyPrototype);
  return { constants: { me, peers, state }, methods, handle, flush, toStrictValue };
}
