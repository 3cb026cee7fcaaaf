import { addressOf } from '../../kernel/addresses.ts';
import type { Address, Message, TraceEntry } from '../../kernel/types.ts';
import type { Chronicle } from '../../telling/chronicle.ts';
import { DISPATCHER, getCopyId, toJobId } from './protocol/index.ts';

/** What one worker has at a moment. */
export type Has = {
  readonly worker: Address;
  /** Unfinished jobs as the dispatcher counts them: one more for each that it sends, one less for each answer. */
  readonly counted: number;
  /** When it started on the job in hand. */
  readonly working: TraceEntry | undefined;
  /** Jobs that it was given and has not started, in their order. */
  readonly waiting: readonly number[];
};

/** What each worker has just before an entry, or at a moment: worker 1 first. */
export function standing(run: Chronicle, isBefore: (entry: TraceEntry) => boolean): readonly Has[] {
  const holder = new Map<number, Address>();
  const open = new Map<number, Address>();
  const working = new Map<Address, TraceEntry>();
  const move = (jobs: Map<number, Address>, id: number, to: Address) => {
    jobs.delete(id);
    jobs.set(id, to);
  };
  let count = run.run.scenario.parameters.workers as number;
  for (const entry of run.run.entries) {
    if (entry.atMicros > run.untilMicros || !isBefore(entry)) break;
    const { kind, address, data } = entry;
    const copy = getCopyId(data);
    if (kind === 'jobDispatched') {
      move(holder, copy, data.to as Address);
      open.set(copy, data.to as Address);
    } else if (kind === 'jobStolen') move(holder, copy, address);
    else if (kind === 'jobLost') holder.delete(copy);
    else if (kind === 'workStarted') {
      holder.delete(copy);
      working.set(address, entry);
    } else if (kind === 'workFinished' || kind === 'workFailed' || kind === 'crashed') working.delete(address);
    else if (kind === 'parameterChanged' && data.name === 'workers') count = data.value as number;
    if (address !== DISPATCHER) continue;
    if (kind === 'crashed') open.clear();
    if (kind !== 'messageDelivered') continue;
    const message = data.message as Message;
    if (message.kind === 'finished') open.delete(getCopyId(message));
    if (message.kind === 'moved')
      for (const id of message.itemIds as readonly number[]) if (open.has(id)) open.set(id, data.from as Address);
  }
  return Array.from({ length: count }, (_, place) => {
    const worker = addressOf('worker', place + 1);
    const of = (jobs: ReadonlyMap<number, Address>) =>
      [...jobs].flatMap(([copy, at]) => (at === worker ? [toJobId(copy)] : []));
    return { worker, counted: of(open).length, working: working.get(worker), waiting: of(holder) };
  });
}
