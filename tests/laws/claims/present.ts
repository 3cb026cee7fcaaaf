import type { Simulation } from '../../../src/simulation/kernel/simulation.ts';
import type { Address } from '../../../src/simulation/kernel/types.ts';
import type { Band } from '../../../src/simulation/metrics/metric.ts';
import type { World } from '../../../src/simulation/scenarios/types.ts';
import { entriesFrom } from '../../../src/worlds/replicated-queue/protocol/log.ts';
import { stages } from '../../support/stages.ts';
import { acting, followed } from './headlines.ts';
import { isMiscounted } from './miscounted.ts';
import type { Truth } from './truth.ts';

/** On whom the work of a world depends, and who does it. */
const DEPENDS: { readonly [world: string]: readonly [kind: string, needs: Address] } = {
  'work-queue': ['worker', 'broker'],
  distribution: ['worker', 'dispatcher'],
  'leader-election': ['coordinator', 'storage'],
};

/** The signs of a partition's sides that are not so. */
export function falseSides(world: World, { view }: Simulation, truth: Truth): string[] {
  const rule = view.rules().find((one) => one.kind === 'partition');
  const fold = (): never => {
    throw new Error('a side needs no fold');
  };
  return (rule?.sides ?? []).flatMap((side) => {
    if (side.length === 0) return [];
    const said = stages[world.id]!.describeSide!(side, { view, fold });
    const right =
      world.id === 'replicated-queue' ? sideOfCluster(side, truth) : sideOfKind(DEPENDS[world.id]!, side, truth);
    const isSo = Object.entries(right).every(([name, value]) => said[name as keyof typeof said] === value);
    return isSo ? [] : [`side ${side.join(' ')}: “${said.words[0]}”, and right is ${JSON.stringify(right)}`];
  });
}

function sideOfKind([kind, needs]: readonly [string, Address], side: readonly Address[], truth: Truth) {
  const all = truth.all(kind).map(({ address }) => address);
  const here = all.filter((one) => side.includes(one));
  const up = here.filter(truth.isUp);
  const isAble = truth.isUp(needs) && up.some((one) => truth.talk(one, needs));
  return { all: all.length, here: here.length, up: up.length, isAble };
}

function sideOfCluster(side: readonly Address[], truth: Truth) {
  const servers = truth.all('server').filter(({ address }) => truth.isUp(address) && side.includes(address));
  const isAble = servers.some(({ address, data }) => {
    const { voters, outgoing } = (data as { configuration: { voters: Address[]; outgoing?: Address[] } }).configuration;
    const reaches = (one: Address): boolean => truth.isUp(one) && (one === address || truth.talk(one, address));
    return (
      voters.length > 0 && [voters, outgoing ?? voters].every((set) => set.filter(reaches).length > set.length / 2)
    );
  });
  return { isAble };
}

const wasShutDown = (address: Address, truth: Truth): boolean => {
  const { causeId } = truth.noted('crashed', { address }).at(-1)!;
  const command = truth.noted('commandGiven').find(({ id }) => id === causeId)?.data.command;
  return (command as { do?: string } | undefined)?.do === 'stop';
};

/** What is said of somebody's body and is not so. */
export function falseNodes(world: World, simulation: Simulation, truth: Truth): string[] {
  const { view } = simulation;
  const fold = <State>(id: string): State => simulation.foldState(id) as State;
  return view.addresses().flatMap((address) => {
    const { state, holds } = stages[world.id]!.describeNode(address, { view, fold });
    const { status } = truth.process(address);
    const isDown = /crashed|was leader|^down/.test(state);
    // One that was shut down cleanly has not crashed.
    const isStopped = world.id === 'leader-election' && status === 'crashed' && wasShutDown(address, truth);
    const isSo =
      isDown === (status === 'crashed') &&
      /paused/.test(state) === (status === 'paused') &&
      !(isStopped && /crashed/.test(state)) &&
      !isMiscounted(state) &&
      !isMiscounted(holds) &&
      !/^jobs \d+$/.test(holds);
    return isSo ? [] : [`${address} “${state}”, “${holds}”, and it is ${status}`];
  });
}

/** Without idempotency keys, a client that asks again adds its job a second time: then there are two of it. */
const isQueuedTwice = (jobId: number, truth: Truth): boolean =>
  truth.all('server').some(({ address }) => {
    const { log } = truth.kept(address).disk;
    const submits = entriesFrom(log, log.shift + 1, log.lastIndex).filter(
      (entry) =>
        entry.kind === 'command' && entry.command.operation.op === 'submit' && entry.command.operation.jobId === jobId,
    );
    return submits.length > 1;
  });

/** Jobs that stand in two lists, or in none. */
export function falsePlaces(world: World, simulation: Simulation, truth: Truth): string[] {
  const places = world.measures.flatMap(
    (measure) => measure.jobPlaces?.(simulation.view, simulation.foldState(measure.id)) ?? [],
  );
  const listed = places.flatMap(({ title, jobs }) => jobs.map(({ id }) => ({ id, title })));
  const twice = listed.filter(
    ({ id }, k) =>
      listed.findIndex((one) => one.id === id) < k && !(world.id === 'replicated-queue' && isQueuedTwice(id, truth)),
  );
  const found = twice.map(({ id, title }) => `job ${id} is in “${title}” and in another list`);
  const arrived = { 'work-queue': 'itemEnqueued', distribution: 'itemCreated' }[world.id];
  if (arrived === undefined) return found;
  // A producer knows of those that it had to submit again.
  const pending: { item: { id: number }; tries: number }[] = truth
    .all('producer')
    .flatMap(({ data }) => (data as { pending?: typeof pending } | undefined)?.pending ?? []);
  const refused = pending.flatMap(({ item, tries }) => (tries > 1 ? [item.id] : []));
  const count = places.reduce((sum, one) => sum + one.count, 0);
  const right = new Set([...truth.jobs(arrived), ...refused]).size;
  return count === right ? found : [...found, `${count} jobs are in lists, and there are ${right}`];
}

/** Those who can do what a leader does. */
const leadersOf = ({ id }: World, truth: Truth): readonly Address[] =>
  id === 'leader-election' ? acting(truth) : followed(truth);

/** Bands of the timeline that go on, and are not so, and faults that have none. */
export function falseBands(world: World, simulation: Simulation, truth: Truth): string[] {
  const bands = world.measures.flatMap((measure) => measure.bands?.(simulation.foldState(measure.id)) ?? []);
  const now = bands.filter(({ toMicros }) => toMicros === undefined);
  const isSo = ({ kind, words }: Band): boolean => {
    const [who] = words.split(' ') as [Address];
    const rules = simulation.view.rules();
    switch (kind) {
      case 'down':
        return truth.view.process(who)?.status === 'crashed' || truth.view.process(who)?.state === 'outage';
      case 'paused':
        if (words.startsWith('the disk of ')) return truth.kept(words.split(' ')[3]!).heldWrites !== undefined;
        return truth.view.process(who)?.status === 'paused';
      case 'split':
        return rules.some((rule) => rule.kind === 'partition');
      case 'cut':
        return rules.some((rule) => rule.kind === 'cut');
      case 'leader':
        return leadersOf(world, truth).includes(who);
      case 'nobody':
        return leadersOf(world, truth).length === 0;
      case 'two':
      case 'lost':
        return true;
    }
  };
  const wrong = now.filter((band) => !isSo(band)).map(({ words }) => `the timeline says “${words}”`);
  const lacks = simulation.view.addresses().filter((address) => {
    const { status } = truth.process(address);
    const kind = status === 'crashed' ? 'down' : status;
    return status !== 'up' && !now.some((band) => band.kind === kind && band.words.startsWith(`${address} `));
  });
  return [...wrong, ...lacks.map((address) => `the timeline doesn’t say that ${address} is not up`)];
}
