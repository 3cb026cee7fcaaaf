import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Configuration } from '#worlds/raft/model/protocol/entry.ts';
import {
  getMajoritySize,
  isQuorum,
  quorumIndex,
  tallyVotes,
  type VoteOutcome,
} from '#worlds/raft/model/protocol/quorum.ts';

/*
 * Simple and joint quorums (dissertation §3.4, §3.6, §4.3): a table of cases, and a brute-force comparison with the
 * definition over all sets of servers.
 */

const joint = (voters: readonly string[], outgoing?: readonly string[]): Configuration => ({
  voters,
  learners: [],
  outgoing,
});

/** A majority by definition: more than half of the voters. */
const isMajority = (voters: readonly string[], members: ReadonlySet<string>) =>
  voters.length === 0 || 2 * voters.filter((voter) => members.has(voter)).length > voters.length;

const setsOf = (voters: readonly string[]): ReadonlySet<string>[] =>
  Array.from({ length: 2 ** voters.length }, (_, bits) => new Set(voters.filter((_, k) => (bits >> k) % 2 === 1)));

/** The highest index that every member of some quorum has reached. An unknown index counts as 0. */
function indexByDefinition({ voters, outgoing = [] }: Configuration, at: (voter: string) => number): number {
  const all = [...new Set([...voters, ...outgoing])];
  let best = -1;
  for (const members of setsOf(all)) {
    if (!isMajority(voters, members) || !isMajority(outgoing, members)) continue;
    best = Math.max(best, members.size === 0 ? Number.POSITIVE_INFINITY : Math.min(...[...members].map(at)));
  }
  return best;
}

/** Won: the yes votes are a quorum. Lost: no quorum is possible, even if all remaining voters said yes. */
function outcomeByDefinition(configuration: Configuration, yes: readonly string[], no: readonly string[]): VoteOutcome {
  const { voters, outgoing = [] } = configuration;
  const holds = (members: ReadonlySet<string>) => isMajority(voters, members) && isMajority(outgoing, members);
  if (holds(new Set(yes))) return 'won';
  const possible = [...voters, ...outgoing].filter((voter) => !no.includes(voter));
  return holds(new Set(possible)) ? 'pending' : 'lost';
}

const ids = (text: string): string[] => (text === '' ? [] : text.split(' ').map((n) => `server-${n}`));

describe('the quorum index', () => {
  it.each([
    // voters, outgoing, indexes of servers 1, 2, … (0 if unknown), committed
    { voters: '1', outgoing: undefined, indices: [0], committed: 0 },
    { voters: '1', outgoing: undefined, indices: [12], committed: 12 },
    { voters: '1 2', outgoing: undefined, indices: [12, 5], committed: 5 },
    { voters: '1 2', outgoing: undefined, indices: [0, 5], committed: 0 },
    { voters: '1 2 3', outgoing: undefined, indices: [12, 0, 0], committed: 0 },
    { voters: '1 2 3', outgoing: undefined, indices: [12, 5, 0], committed: 5 },
    { voters: '1 2 3', outgoing: undefined, indices: [12, 12, 0], committed: 12 },
    { voters: '1 2 3', outgoing: undefined, indices: [101, 103, 104], committed: 103 },
    { voters: '1 2 3 4', outgoing: undefined, indices: [101, 104, 103, 103], committed: 103 },
    { voters: '1 2 3 4', outgoing: undefined, indices: [101, 101, 103, 103], committed: 101 },
    { voters: '1 2 3 4 5', outgoing: undefined, indices: [101, 104, 103, 103, 100], committed: 103 },
    { voters: '1 2 3 4 5', outgoing: undefined, indices: [101, 0, 103, 103, 0], committed: 101 },
    // The members change, the indices stay (HC: commitment).
    { voters: '1 2 3', outgoing: undefined, indices: [10, 20, 30, 0, 40], committed: 20 },
    { voters: '3 4 5', outgoing: undefined, indices: [10, 20, 30, 0, 40], committed: 30 },
    { voters: '1 2 3 4', outgoing: undefined, indices: [30, 25, 10, 23], committed: 23 },
    // Two sets of voters: the slower one decides.
    { voters: '1 2 3', outgoing: '1 2 3', indices: [12, 5, 6], committed: 6 },
    { voters: '1 2 3', outgoing: '4 5 6', indices: [100, 101, 102, 0, 0, 0], committed: 0 },
    { voters: '1 2 3', outgoing: '4 5 6', indices: [100, 101, 102, 7, 8, 9], committed: 8 },
    { voters: '1 2 3', outgoing: '3 4 5', indices: [2, 9, 5, 4, 3], committed: 4 },
    { voters: '1', outgoing: '1 2', indices: [7, 3], committed: 3 },
    { voters: '1 2 3 4', outgoing: '1', indices: [1, 9, 9, 9], committed: 1 },
  ] as const)(
    'voters $voters, outgoing $outgoing: the match indexes $indices commit index $committed',
    ({ voters, outgoing, indices, committed }) => {
      const configuration = joint(ids(voters), outgoing === undefined ? undefined : ids(outgoing));
      const at = (voter: string) => indices[Number(voter.slice(7)) - 1]!;
      expect(quorumIndex(configuration, at)).toBe(committed);
      expect(indexByDefinition(configuration, at)).toBe(committed);
    },
  );

  it('is unbounded without voters', () => {
    expect(quorumIndex(joint([]), () => 3)).toBe(Number.POSITIVE_INFINITY);
    expect(quorumIndex(joint(ids('1'), []), () => 3)).toBe(3);
  });
});

describe('an election', () => {
  it.each([
    // voters, outgoing, yes, no, outcome
    { voters: '1', outgoing: undefined, yes: '', no: '', outcome: 'pending' },
    { voters: '1', outgoing: undefined, yes: '', no: '1', outcome: 'lost' },
    { voters: '1', outgoing: undefined, yes: '1', no: '', outcome: 'won' },
    { voters: '1 2', outgoing: undefined, yes: '1', no: '', outcome: 'pending' },
    { voters: '1 2', outgoing: undefined, yes: '1', no: '2', outcome: 'lost' },
    { voters: '1 2', outgoing: undefined, yes: '1 2', no: '', outcome: 'won' },
    { voters: '1 2 3', outgoing: undefined, yes: '1', no: '2', outcome: 'pending' },
    { voters: '1 2 3', outgoing: undefined, yes: '', no: '1 2', outcome: 'lost' },
    { voters: '1 2 3', outgoing: undefined, yes: '2 3', no: '1', outcome: 'won' },
    { voters: '1 2 3 4', outgoing: undefined, yes: '1 2', no: '3', outcome: 'pending' },
    { voters: '1 2 3 4', outgoing: undefined, yes: '1 2', no: '3 4', outcome: 'lost' },
    { voters: '1 2 3 4', outgoing: undefined, yes: '1 2 3', no: '4', outcome: 'won' },
    { voters: '1 2 3 4 5', outgoing: undefined, yes: '1 2', no: '3 4', outcome: 'pending' },
    { voters: '1 2 3 4 5', outgoing: undefined, yes: '1 2 5', no: '3 4', outcome: 'won' },
    { voters: '1 2 3', outgoing: '4 5 6', yes: '1 2 3', no: '', outcome: 'pending' },
    { voters: '1 2 3', outgoing: '4 5 6', yes: '1 2 3', no: '4 5', outcome: 'lost' },
    { voters: '1 2 3', outgoing: '4 5 6', yes: '1 2 4 5', no: '3 6', outcome: 'won' },
    { voters: '1 2 3', outgoing: '3 4 5', yes: '1 2 3', no: '', outcome: 'pending' },
    { voters: '1 2 3', outgoing: '3 4 5', yes: '2 3 4', no: '1 5', outcome: 'won' },
    { voters: '2 3 4', outgoing: '1 2 3 4', yes: '2 3', no: '1', outcome: 'pending' },
  ] as const)(
    'voters $voters, outgoing $outgoing: with yes from $yes and no from $no, the vote is $outcome',
    ({ voters, outgoing, yes, no, outcome }) => {
      const configuration = joint(ids(voters), outgoing === undefined ? undefined : ids(outgoing));
      expect(tallyVotes(configuration, ids(yes), ids(no))).toBe(outcome);
      expect(outcomeByDefinition(configuration, ids(yes), ids(no))).toBe(outcome);
    },
  );

  it('is won if there are no voters', () => {
    expect(tallyVotes(joint([]), [], [])).toBe('won');
  });

  it('ignores duplicates and non-voters', () => {
    expect(tallyVotes(joint(ids('1 2 3')), ids('1 1 1'), [])).toBe('pending');
    expect(tallyVotes(joint(ids('1 2 3')), ids('1 4 5 6'), [])).toBe('pending');
    expect(tallyVotes(joint(ids('1 2 3')), [], ids('4 5 6'))).toBe('pending');
  });
});

describe('quorum properties, over all sets of up to five servers', () => {
  const five = ids('1 2 3 4 5');
  const someVoters = fc.subarray(five, { minLength: 1 });
  const someIndices = fc.array(fc.nat(12), { minLength: 5, maxLength: 5 });
  const answers = fc.array(fc.constantFrom('yes', 'no', 'silent'), { minLength: 5, maxLength: 5 });
  const at = (indices: readonly number[]) => (voter: string) => indices[five.indexOf(voter)]!;

  it('match the definition, for indexes and for votes', async () => {
    await fc.assert(
      fc.property(
        someVoters,
        fc.option(someVoters, { nil: undefined }),
        someIndices,
        answers,
        (a, b, indices, said) => {
          const configuration = joint(a, b);
          expect(quorumIndex(configuration, at(indices))).toBe(indexByDefinition(configuration, at(indices)));
          const yes = five.filter((_, k) => said[k] === 'yes');
          const no = five.filter((_, k) => said[k] === 'no');
          expect(tallyVotes(configuration, yes, no)).toBe(outcomeByDefinition(configuration, yes, no));
          const members = new Set(yes);
          const isBoth = isMajority(a, members) && isMajority(b ?? [], members);
          expect(isQuorum(configuration, (voter) => members.has(voter))).toBe(isBoth);
        },
      ),
      { numRuns: 400 },
    );
  });

  it('joint quorums are symmetric in the old and new sets', async () => {
    await fc.assert(
      fc.property(someVoters, someVoters, someIndices, answers, (a, b, indices, said) => {
        expect(quorumIndex(joint(a, b), at(indices))).toBe(quorumIndex(joint(b, a), at(indices)));
        const yes = five.filter((_, k) => said[k] === 'yes');
        const no = five.filter((_, k) => said[k] === 'no');
        expect(tallyVotes(joint(a, b), yes, no)).toBe(tallyVotes(joint(b, a), yes, no));
      }),
    );
  });

  it('two quorums of one configuration always intersect, and no smaller size does', () => {
    for (const voters of setsOf(five)) {
      const all = [...voters];
      const quorums = setsOf(all).filter((members) => isQuorum(joint(all), (voter) => members.has(voter)));
      for (const one of quorums) {
        expect(one.size).toBeGreaterThanOrEqual(getMajoritySize(all.length) * Math.sign(all.length));
        for (const other of quorums) {
          if (all.length > 0) expect([...one].some((voter) => other.has(voter))).toBe(true);
        }
      }
    }
  });

  it('quorums of configurations that differ by one server intersect (dissertation §4.1), but those of siblings may not (Ongaro 2015)', () => {
    const meet = (a: readonly string[], b: readonly string[]) => {
      const quorums = (voters: readonly string[]) => setsOf(voters).filter((members) => isMajority(voters, members));
      return quorums(a).every((one) => quorums(b).every((other) => [...one].some((voter) => other.has(voter))));
    };
    for (let size = 1; size <= 6; size++) {
      const voters = ids('1 2 3 4 5 6').slice(0, size);
      const added = [...voters, 'server-9'];
      expect(meet(voters, added)).toBe(true);
      // One leader adds a server; the next, unaware of that, removes one. The quorums intersect only if the original
      // size was odd.
      if (size > 1) expect(meet(added, voters.slice(1))).toBe(size % 2 === 1);
    }
  });
});
