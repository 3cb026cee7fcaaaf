import { crash, pause, restart, resume, skew, slow, wipeDisk } from './faults.ts';
import { isKernelCommand, type KernelCommand } from './kernelCommand.ts';
import { delayMessage, dropMessage } from './mail.ts';
import { setParameter, tell } from './processes.ts';
import type { Run } from './run.ts';
import { microsOfMs } from './time.ts';
import type { Address, Command, Micros, Rule } from './types.ts';

type CommandWith<Verb> = Extract<KernelCommand, { do: Verb }>;

/** The address under which commands stand in the trace. */
export const SCRIPT_ADDRESS: Address = 'script';

/** Everyone who is not named on another side. */
const REST = 'rest';

/**
 * Carries out one command: the kernel's own verbs here, all others by the world.
 * Answers the reason where it missed; the run goes on in any case. Fields were checked when the scenario was read.
 */
export function performCommand(run: Run, command: Command, causeId: number): string | undefined {
  if (!isKernelCommand(command)) return byTheWorld(run, command, causeId);
  switch (command.do) {
    case 'set':
      setParameter(run, command.parameter, command.value, causeId, SCRIPT_ADDRESS);
      return undefined;
    case 'crash':
      return atTarget(run, command, (address) => crash(run, address, causeId));
    case 'restart':
      return atTarget(run, command, (address) => restart(run, address, causeId));
    case 'wipeDisk':
      return atTarget(run, command, (address) => wipeDisk(run, address, causeId));
    case 'pause':
      return atTarget(run, command, (address) => pause(run, address, optionalMicros(command.forMs), causeId));
    case 'resume':
      return atTarget(run, command, (address) => resume(run, address, causeId));
    case 'skew':
      return atTarget(run, command, (address) => skew(run, address, command.offsetMs, command.ratePpm, causeId));
    case 'slow':
      return atTarget(run, command, (address) =>
        slow(run, address, command.factor, optionalMicros(command.forMs), causeId),
      );
    case 'partition':
      return partition(run, command, causeId);
    case 'heal':
      return lift(run, causeId, (rule) =>
        command.id === undefined ? rule.kind === 'partition' : rule.id === command.id,
      );
    case 'cut':
    case 'slowLink':
      return changeLink(run, command, causeId);
    case 'mend':
      return mend(run, command, causeId);
    case 'drop':
      return command.message === undefined
        ? awaitMessage(run, command, causeId)
        : dropMessage(run, command.message, causeId);
    case 'delay':
      return command.message === undefined
        ? awaitMessage(run, command, causeId)
        : delayMessage(run, command.message, microsOfMs(command.byMs), causeId);
  }
}

function optionalMicros(ms: number | undefined): Micros | undefined {
  return ms === undefined ? undefined : microsOfMs(ms);
}

/** An address as it stands, or the one that a role means at this moment. */
function resolve(run: Run, target: string): Address | undefined {
  if (run.bodies.has(target)) return target;
  const resolved = run.world.resolveRole(target, run.view, () => commandDraw(run));
  return resolved !== undefined && run.bodies.has(resolved) ? resolved : undefined;
}

function commandDraw(run: Run): number {
  return run.nextDraw(run.streams.named(`command:${run.nowMicros}`));
}

function nobody(target: string): string {
  return `nobody is ${target} at this moment`;
}

function atTarget(
  run: Run,
  { target }: { readonly target: string },
  act: (address: Address) => string | undefined,
): string | undefined {
  const address = resolve(run, target);
  return address === undefined ? nobody(target) : act(address);
}

function partition(run: Run, command: CommandWith<'partition'>, causeId: number): string | undefined {
  const named = command.sides;
  const id = command.id ?? freeRuleId(run, 'partition');
  const others = run.rules.filter((rule) => rule.id !== id);
  // With the id of a partition the sides are drawn anew; any other rule is lifted by no mistake.
  if (run.rules.some((rule) => rule.id === id && rule.kind !== 'partition')) return `there is a rule ${id} already`;
  // Who is named by address is taken before any role chooses.
  const taken = new Set<Address>();
  for (const target of named.flat()) {
    if (!run.bodies.has(target)) continue;
    if (taken.has(target)) return `${target} is named twice`;
    taken.add(target);
  }
  const sides: (readonly Address[] | typeof REST)[] = [];
  for (const side of named) {
    if (side.includes(REST)) {
      sides.push(REST);
      continue;
    }
    const members: Address[] = [];
    for (const target of side) {
      const address = run.bodies.has(target) ? target : resolveFree(run, target, taken);
      if (address === undefined) return nobody(target);
      if (!run.bodies.has(target) && taken.has(address)) return `${target} is ${address}, which is named already`;
      taken.add(address);
      members.push(address);
    }
    sides.push(members);
  }
  const rest = run.addresses.filter((address) => !taken.has(address));
  const full = sides.map((side) => (side === REST ? rest : side));
  run.rules = [...others, { id, kind: 'partition', sides: full }];
  run.emit('partitioned', SCRIPT_ADDRESS, causeId, { id, sides: full });
  return undefined;
}

/** `any-follower` twice in one partition means two different ones: while it means one who is taken, it is asked again. */
function resolveFree(run: Run, role: string, taken: ReadonlySet<Address>): Address | undefined {
  let address = resolve(run, role);
  for (let attempt = 1; attempt < 64 && address !== undefined && taken.has(address); attempt++)
    address = resolve(run, role);
  return address;
}

/** Both ends of a link as they are now, or the reason why there is none. */
function endsOf(
  run: Run,
  command: CommandWith<'cut' | 'slowLink' | 'mend'>,
): { readonly from: Address; readonly to: Address } | string {
  const from = resolve(run, command.from);
  if (from === undefined) return nobody(command.from);
  const to = resolve(run, command.to);
  return to === undefined ? nobody(command.to) : { from, to };
}

function changeLink(run: Run, command: CommandWith<'cut' | 'slowLink'>, causeId: number): string | undefined {
  const ends = endsOf(run, command);
  if (typeof ends === 'string') return ends;
  const { from, to } = ends;
  if (from === to) return `both ends of the link are ${from} at this moment`;
  const bothWays = command.bothWays !== false;
  const id = freeRuleId(run, command.do);
  if (command.do === 'cut') {
    run.rules = [...run.rules, { id, kind: 'cut', from, to, bothWays }];
    run.emit('linkCut', SCRIPT_ADDRESS, causeId, { id, from, to, bothWays });
  } else {
    const byMicros = microsOfMs(command.byMs);
    run.rules = [...run.rules, { id, kind: 'slowLink', from, to, byMicros, bothWays }];
    run.emit('linkSlowed', SCRIPT_ADDRESS, causeId, { id, from, to, byMicros, bothWays });
  }
  return undefined;
}

/** Lifts what was done to a link: cuts and slow-downs. */
function mend(run: Run, command: CommandWith<'mend'>, causeId: number): string | undefined {
  const ends = endsOf(run, command);
  if (typeof ends === 'string') return ends;
  const { from, to } = ends;
  const both = command.bothWays !== false;
  return lift(
    run,
    causeId,
    (rule) =>
      (rule.kind === 'cut' || rule.kind === 'slowLink') &&
      ((rule.from === from && rule.to === to) || (both && rule.from === to && rule.to === from)),
  );
}

/** Waits for the next message of a kind from one to another; who is meant by a role is decided now. */
function awaitMessage(run: Run, command: CommandWith<'drop' | 'delay'>, causeId: number): string | undefined {
  const ends: { from?: Address; to?: Address } = {};
  for (const end of ['from', 'to'] as const) {
    const target = command[end];
    if (target === undefined) continue;
    ends[end] = resolve(run, target);
    if (ends[end] === undefined) return nobody(target);
  }
  const id = freeRuleId(run, command.do);
  const messageKind = command.kind;
  const byMicros = command.do === 'delay' ? microsOfMs(command.byMs) : undefined;
  run.rules = [...run.rules, { id, kind: 'awaitedMessage', messageKind, ...ends, byMicros }];
  run.emit('messageAwaited', SCRIPT_ADDRESS, causeId, { id, messageKind, ...ends, byMicros });
  return undefined;
}

/** What the trace says when a rule of a kind is lifted by hand. */
const LIFTED: { readonly [kind in Rule['kind']]: 'healed' | 'linkMended' | 'messageNotAwaited' } = {
  partition: 'healed',
  cut: 'linkMended',
  slowLink: 'linkMended',
  awaitedMessage: 'messageNotAwaited',
};

function lift(run: Run, causeId: number, concerns: (rule: Rule) => boolean): string | undefined {
  const lifted = run.rules.filter(concerns);
  if (lifted.length === 0) return 'there is nothing to lift';
  run.rules = run.rules.filter((rule) => !lifted.includes(rule));
  for (const rule of lifted) run.emit(LIFTED[rule.kind], SCRIPT_ADDRESS, causeId, { id: rule.id });
  return undefined;
}

function freeRuleId(run: Run, kind: string): string {
  let number = 1;
  while (run.rules.some((rule) => rule.id === `${kind}-${number}`)) number++;
  return `${kind}-${number}`;
}

function byTheWorld(run: Run, command: Command, causeId: number): string | undefined {
  const outcome = run.world.perform(command, run.view, () => commandDraw(run));
  if ('missed' in outcome) return outcome.missed;
  for (const { to, command: told } of outcome.deliver) {
    const body = run.bodies.get(to);
    if (body === undefined) return nobody(to);
    if (body.status === 'crashed') return `${to} is down`;
    tell(run, body, { type: 'commanded', command: told }, 'commanded', causeId, { command: told });
  }
  return outcome.thenCrash === undefined ? undefined : crash(run, outcome.thenCrash, causeId);
}
