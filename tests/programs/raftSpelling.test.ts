import { expect, test } from 'vitest';
import { spellRaftInCSharp } from '#runs/grader/programs/raftSpelling.ts';

test.each([
  { text: '`state.log.length - 1`', spelled: '`state.Log.Count - 1`' },
  { text: '`prevLogIndex + entries.length`', spelled: '`PrevLogIndex + Entries.Count`' },
  { text: 'rpc.requestVote and rpc.onRequestVote', spelled: 'rpc.RequestVoteAsync and rpc.OnRequestVote' },
  { text: "a `'follower'` with a `term`", spelled: 'a `Role.Follower` with a `Term`' },
  { text: 'role = leader', spelled: 'Role = Leader' },
  { text: 'timer.reset(2000)', spelled: 'timer.Reset(2000 ms)' },
  { text: 'the leader’s term, entries and `nextIndex`', spelled: 'the leader’s term, entries and `nextIndex`' },
])('spells $text in C#, and leaves C# alone', ({ text, spelled }) => {
  expect(spellRaftInCSharp(text)).toBe(spelled);
  expect(spellRaftInCSharp(spelled)).toBe(spelled);
});
