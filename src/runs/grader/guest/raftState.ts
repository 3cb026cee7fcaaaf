import type { LogEntry, Saved } from '#worlds/raft/teaching/program/server/state.ts';
import type { Fields, LibraryTools, Place } from './contract.ts';

type Log = Saved['log'];

const UNKNOWN_PLACE = { line: 0 };

/** One edit of the log is many writes to the array, so `flush` reports them together. */
function watchLog(savedLog: Log, { send, refuse, crash, getCurrentPlace }: LibraryTools) {
  const copy = ({ term, command }: LogEntry) => ({ term, command });
  const reported = savedLog.map(copy);
  let entries: Log;
  let watched: Log;
  let firstEditPlace: Place | undefined;

  function onWrite(target: Log & Fields, key: string | symbol, value: LogEntry | undefined) {
    const old = target[key] as LogEntry | undefined;
    const isChange = key === 'length' ? old !== value : old?.term !== value?.term || old?.command !== value?.command;
    if (isChange || value === undefined) firstEditPlace ??= getCurrentPlace();
    target[key] = value;
    return true;
  }
  function onDelete(target: Log & Fields, key: string | symbol) {
    firstEditPlace ??= getCurrentPlace();
    return delete target[key];
  }
  function watch(log: Log) {
    entries = log;
    watched = new Proxy(log, { set: onWrite, deleteProperty: onDelete });
  }
  function set(log: Log) {
    if (!Array.isArray(log)) refuse('state.log must be an array.');
    firstEditPlace ??= getCurrentPlace();
    if (log !== watched) watch(log);
  }

  /** Compares every entry, because code can change one without writing to the array. */
  function countUnchanged() {
    let index = 1;
    for (const end = reported.length; index < end; index++) {
      const entry = entries[index];
      const old = reported[index]!;
      if (entry?.term !== old.term || entry.command !== old.command) break;
    }
    return index;
  }
  const hasMisplacedJob = (entry: LogEntry) =>
    typeof entry.command !== 'string' && /"job \d+"/.test(JSON.stringify(entry));
  const isInvalid = (entry: LogEntry) => !Number.isInteger(entry?.term) || hasMisplacedJob(entry);

  function flush() {
    const place = firstEditPlace ?? UNKNOWN_PLACE;
    firstEditPlace = undefined;
    if (entries[0]?.term !== 0)
      return crash('state.log[0] must stay { term: 0 }, because the first entry has index 1', place.line);
    const from = countUnchanged();
    if (from === entries.length && from === reported.length) return;
    const tail = entries.slice(from);
    const offset = tail.findIndex(isInvalid);
    if (offset >= 0)
      return crash(`state.log[${from + offset}] is ${JSON.stringify(tail[offset])}, not { term, command }`, place.line);
    reported.splice(from, Infinity, ...tail.map(copy));
    send('splice', [from, tail], place);
  }

  watch(savedLog);
  return { get: () => watched, set, flush };
}

/** Creates `state`. It reports each change with its line, so the picture needs nothing from the learner. */
export function createState(saved: Saved, prelude: LibraryTools) {
  const { send, refuse, createStrictPrototype } = prelude;
  const log = watchLog(saved.log, prelude);
  const values: Fields = { role: 'follower', currentTerm: saved.currentTerm, votedFor: saved.votedFor, commitIndex: 0 };

  function refuseNewField(_: object, key: string | symbol): never {
    return refuse(
      `There is no state.${String(key)}. You can use ${Object.keys(state).join(', ')}. Keep anything else in your own variables.`,
    );
  }
  function setField(field: string, value: unknown) {
    if (value === undefined || Number.isNaN(value)) {
      const advice =
        field === 'votedFor'
          ? 'For no vote, use null.'
          : 'Does the value come from a field that your code hasn’t set or sent?';
      refuse(`state.${field} can’t be ${value}. ${advice}`);
    }
    if (value === values[field]) return;
    values[field] = value;
    log.flush();
    send('set', [field, value]);
  }

  const state: object = Object.create(new Proxy(createStrictPrototype('state.'), { set: refuseNewField }));
  for (const field of Object.keys(values))
    Object.defineProperty(state, field, {
      enumerable: true,
      get: () => values[field],
      set: (value) => setField(field, value),
    });
  Object.defineProperty(state, 'log', { enumerable: true, get: log.get, set: log.set });
  return { state, flush: log.flush };
}
