import { expect, test } from 'vitest';
import { getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import { migrateBeatId } from '#engine/simulation/scenarios/migrations/tourBeats.ts';
import { openBeat } from '#engine/tours/path.ts';
import { getTargetName } from '#engine/tours/picture.ts';
import { entriesFrom } from '#worlds/raft/model/protocol/log.ts';
import type { Operation } from '#worlds/raft/model/protocol/operations.ts';
import type { ReplicatedQueue } from '#worlds/raft/model/types.ts';
import { tour } from '#worlds/raft/teaching/tour/tour.ts';
import { type Evidence, testTour } from '../../../support/tours.ts';

type Run = Evidence<ReplicatedQueue>;

const short = (address: string) => address.replace('server-', 'S');
const getServers = ({ view }: Run) => getProcesses(view, 'server');
const listAddresses = (list: readonly { address: string }[]) => list.map(({ address }) => address).toSorted();
const getDown = (run: Run) => listAddresses(getServers(run).filter(({ status }) => status === 'crashed'));
const getLeaders = (run: Run) =>
  listAddresses(getServers(run).filter(({ state, status }) => status === 'up' && state === 'leader'));
const getCopies = (run: Run) => getServers(run).map(({ data, disk }) => (data ?? disk) as unknown as number[]);

const getValue = (operation: Operation) => operation.op === 'write' && operation.value;

/** The prices on each server's disk. */
const getLogs = (run: Run) =>
  new Map(
    getServers(run).map(({ address, data, disk }) => [
      address,
      entriesFrom((data?.disk ?? disk)!.log, 1, 99).map(
        (entry) => entry.kind === 'command' && getValue(entry.command.operation),
      ),
    ]),
  );
const getHolders = (run: Run, price: number) =>
  [...getLogs(run)].filter(([, log]) => log.includes(price)).map(([address]) => address);

/** Whether some server has committed the write, and whether its client has had an OK. */
function getFate(run: Run, price: number) {
  const logs = getLogs(run);
  const invoked = run.all('operationInvoked').find(({ data }) => getValue(data.operation) === price)!;
  const isOwn = ({ address, data }: { address: string; data: { number: number } }) =>
    address === invoked.address && data.number === invoked.data.number;
  return {
    isCommitted: run.all('committed').some(({ address, data }) => logs.get(address)!.slice(0, data.to).includes(price)),
    isOk: run.all('operationReturned').some((entry) => isOwn(entry) && entry.data.status === 'ok'),
    hasGivenUp: run.all('operationUnknown').some(isOwn),
  };
}

const COMMITTED = { isCommitted: true, isOk: true, hasGivenUp: false };
const IN_DOUBT = { isCommitted: false, isOk: false, hasGivenUp: true };

function expectOneLog(run: Run, last: number) {
  const logs = [...getLogs(run)].filter(([address]) => !getDown(run).includes(address)).map(([, log]) => log);
  expect(new Set(logs.map(String)).size).toBe(1);
  expect(logs[0]!.at(-1)).toBe(last);
}

function expectNamedWinner(run: Run) {
  const { address, data } = run.inBeat('leaderElected').at(-1)!;
  expect(getLeaders(run)).toEqual([address]);
  expect(data.votes).toBeGreaterThanOrEqual(3);
  expect(run.text).toContain(short(address));
  return { address, term: data.term };
}

/** The last election, which nobody has won. */
function getLostElection(run: Run) {
  const { address: candidate, data } = run.all('electionStarted').at(-1)!;
  const votes = run.all('voteGranted').filter((vote) => vote.data.term === data.term && vote.address !== candidate);
  expect(getLeaders(run)).toEqual([]);
  return { candidate, supporters: listAddresses(votes) };
}

function expectTrueVoteTags(run: Run) {
  const { candidate, supporters } = getLostElection(run);
  for (const { address, tone } of run.screen.tags.filter((tag) => tag.address !== candidate)) {
    expect(tone === 'working').toBe(supporters.includes(address));
    expect(tone === 'failed').toBe(getHolders(run, 6).includes(address));
  }
}

const getTerm = (run: Run, address: string) => getProcess(run.view, 'server', address)!.data!.disk.currentTerm;

testTour<ReplicatedQueue>(tour, {
  crash: {
    ask: (run) => expect(getServers(run)[0]!.disk).toEqual([5]),
    result: (run) => expect([getDown(run), getCopies(run)]).toEqual([['server-1'], [[5]]]),
  },
  order: {
    result: (run) => expect(new Set(getCopies(run).map(String))).toEqual(new Set(['8,3', '3,8'])),
  },
  leader: {
    ask: (run) => expect(getLeaders(run)).toEqual(['server-1']),
    result(run) {
      const price = Number(/\$(\d)/.exec(run.text)![1]);
      expectOneLog(run, price);
      expect(getFate(run, price).isCommitted).toBe(true);
    },
  },
  majority: {
    ask: (run) => expect(getDown(run)).toHaveLength(2),
    result: (run) => expect([getHolders(run, 7).length, getFate(run, 7)]).toEqual([3, COMMITTED]),
    outcome: (run) => (getFate(run, 7).isOk ? 'Yes' : 'No'),
  },
  'catch-up': {
    ask: (run) => expect([getHolders(run, 9).length, getFate(run, 9)]).toEqual([2, IN_DOUBT]),
    result(run) {
      const [restarted] = run.inBeat('restarted');
      expect(run.text).toContain(short(restarted!.address));
      expect(getHolders(run, 9)).toHaveLength(3);
      expect(getLeaders(run)).toEqual(['server-1']);
      expect(getHolders(run, 9)).toContain(restarted!.address);
      expect(getFate(run, 9)).toEqual({ ...IN_DOUBT, isCommitted: true });
    },
    outcome: (run) => (getFate(run, 9).isCommitted ? 'It commits' : 'It’s dropped'),
  },
  heartbeats: {
    result: (run) => expect([getDown(run), run.inBeat('electionStarted')]).toEqual([[], []]),
  },
  candidate: {
    result(run) {
      const started = run.inBeat('electionStarted');
      expect(started).toHaveLength(1);
      expect(run.text).toContain(short(started[0]!.address));
      expect(getLeaders(run)).toEqual([]);
      expect(run.drawn().join()).not.toContain('term');
    },
  },
  election: { result: (run) => expect(expectNamedWinner(run).term).toBe(2) },
  terms: {
    result(run) {
      expect(run.text.match(/S\d|(?<=term | t)\d/g)).toEqual(
        run
          .all('leaderElected')
          .toReversed()
          .flatMap(({ address, data }) => [short(address), String(data.term)]),
      );
      expect(run.drawn().filter((text) => text === 't1')).toHaveLength(10);
      expect(run.drawn().filter((text) => text.endsWith('term 2'))).toHaveLength(4);
    },
  },
  tie: {
    ask(run) {
      expect(listAddresses(run.inBeat('restarted'))).toEqual(['server-1']);
      expect(run.view.parameters.randomisesTimeout).toBe(false);
    },
  },
  random: {
    ask(run) {
      expect(run.view.parameters.randomisesTimeout).toBe(true);
      expect(run.all('electionStarted').map(({ data }) => data.term)).toEqual([1, 2, 3, 3, 3, 3]);
      expect(
        run.all('voteGranted').filter(({ address, data }) => data.term === 3 && address !== data.candidate),
      ).toEqual([]);
      expect(getLeaders(run)).toEqual([]);
    },
    result(run) {
      const { address, term } = expectNamedWinner(run);
      const [first, ...rivals] = run.inBeat('electionStarted');
      expect(run.text).toContain(`term ${term}`);
      expect(run.text.startsWith(short(address))).toBe(first!.address === address && first!.data.term === term);
      if (!run.text.startsWith(short(address))) expect(rivals[0]!.data.term).toBe(first!.data.term);
    },
    outcome: (run) => getLeaders(run)[0]!,
  },
  'choose-timeout': {
    trial(run, timeoutMs) {
      const [crash] = run.all('crashed');
      const [, first, ...others] = run.all('electionStarted');
      const successor = run.all('leaderElected').find(({ atMicros }) => atMicros > crash!.atMicros);
      expect(run.view.parameters.electionTimeoutMinMs).toBe(timeoutMs);
      const isRestless = first !== undefined && first.atMicros < crash!.atMicros;
      expect(run.text.startsWith('Too short')).toBe(isRestless);
      if (isRestless) {
        expect(run.text).toContain(`term ${Math.max(...others.map(({ data }) => data.term))}`);
        return false;
      }
      const downtimeMs = ((successor?.atMicros ?? run.view.nowMicros) - crash!.atMicros) / 1_000;
      expect(run.text).toContain(`${Math.round(downtimeMs)} ms`);
      return downtimeMs < 250;
    },
  },
  'stale-candidate': {
    ask(run) {
      expect(getFate(run, 6)).toEqual(COMMITTED);
      const lacking = listAddresses(getServers(run)).filter((address) => !getHolders(run, 6).includes(address));
      expect(run.text.match(/S\d/g)).toEqual(lacking.map(short));
      expect(getDown(run)).toEqual(lacking);
    },
  },
  overlap: {
    ask(run) {
      expect(run.inBeat('restarted')).toHaveLength(2);
      expect(getHolders(run, 6)).not.toContain(getLostElection(run).candidate);
      expectTrueVoteTags(run);
    },
    result(run) {
      const { candidate, supporters } = getLostElection(run);
      expect(run.text).toContain(short(candidate));
      expect(supporters).toHaveLength(1);
      expectTrueVoteTags(run);
      const [holders, voters] = run.screen.patches.map(({ members }) => members);
      expect(holders).toEqual(getHolders(run, 6));
      expect(new Set(voters).size).toBe(3);
      expect(voters!.some((voter) => holders!.includes(voter))).toBe(true);
    },
  },
  'voting-rule': {
    result(run) {
      const writtenIn = run.all('leaderElected').at(-1)!.data.term;
      expect(run.text).toContain(`t${writtenIn} beats t1`);
      expect(run.drawn().filter((text) => text === `t${writtenIn}`)).toHaveLength(3);
    },
  },
  safety: {
    result(run) {
      const { address, term } = expectNamedWinner(run);
      const lostTerm = run.inBeat('electionStarted')[0]!.data.term - 1;
      expect(Number(/(\d+) failed election/.exec(run.text)?.[1] ?? 1)).toBe(term - lostTerm);
      const missed = listAddresses(run.all('restarted').slice(-2));
      expect(missed).not.toContain(address);
      expect(getHolders(run, 6)).toEqual(expect.arrayContaining(missed));
      expectOneLog(run, 6);
    },
  },
  partition: { ask: (run) => expect([getDown(run), getLeaders(run)]).toEqual([[], ['server-1']]) },
  'two-leaders': {
    ask(run) {
      const { address } = run.all('leaderElected').at(-1)!;
      expect(getLeaders(run)).toEqual(['server-1', address]);
      expect(getTerm(run, address)).toBe(getTerm(run, 'server-1') + 1);
      expect(run.text).toContain(short(address));
    },
    result(run) {
      expect([getFate(run, 2), getFate(run, 4)]).toEqual([IN_DOUBT, COMMITTED]);
      expect(getLeaders(run)).toContain('server-1');
    },
    outcome: (run) => (getFate(run, 2).isOk ? 'Both' : 'Client 2'),
  },
  'stale-read': {
    result(run) {
      const stale = ['server-1', 'server-5'];
      expect(run.screen.tags.map(({ address }) => address)).toEqual(stale);
      for (const address of stale) {
        const { commitIndex } = getProcess(run.view, 'server', address)!.data!;
        expect(getLogs(run).get(address)![commitIndex - 1]).toBe(6);
      }
      expect(getFate(run, 4)).toEqual(COMMITTED);
    },
  },
  heal: {
    result(run) {
      const terms = getLeaders(run).map((leader) => getTerm(run, leader));
      expect(run.text.match(/(?<=term )\d+/g)!.map(Number)).toEqual(terms);
      expect(terms[0]).toBeLessThan(terms[1]!);
      expect(
        run.view
          .inFlight()
          .filter(({ to }) => to === 'server-1')
          .map(({ message }) => 'term' in message && message.term),
      ).toContain(terms[1]);
    },
  },
  overwrite: {
    result(run) {
      expect(run.inBeat('steppedDown')).toMatchObject([{ address: 'server-1', data: { because: 'higherTerm' } }]);
      expect(listAddresses(run.all('entriesDiscarded'))).toEqual(['server-1', 'server-5']);
      expect(run.drawn().filter((text) => text === '$2')).toHaveLength(3);
      expect([getHolders(run, 2), getFate(run, 2)]).toEqual([[], IN_DOUBT]);
      expectOneLog(run, 4);
    },
  },
});

test('a link to any beat of 1.11.0 still opens a beat', () => {
  // biome-ignore format: a list
  const released = [
    'one-server', 'crash', 'order', 'leader', 'two-down', 'majority', 'limit',
    'catch-up', 'heartbeats', 'candidate', 'election', 'terms', 'tie', 'random',
    'three-copies', 'stale-candidate', 'overlap', 'voting-rule', 'safety', 'partition', 'two-leaders',
    'heal', 'overwrite', 'summary', 'at-work', 'checks', 'end',
  ];
  const opened = released.map((id) => migrateBeatId('raft', id));
  expect(tour.beats.map(({ id }) => id)).toEqual(expect.arrayContaining(opened));
});

test.each([
  ['one-server', 'client-1', 'the client'],
  ['crash', 'server-1', 'the server'],
  ['order', 'client-1', 'client 1'],
  ['candidate', 'server-1', 'S1'],
])('at %s, a hint calls %s what the picture does: %s', (beat, address, name) => {
  expect(getTargetName(tour, openBeat(tour, beat).at(-1)!, address)).toBe(name);
});
