import type { StageContent } from '../../../curriculum/lesson.ts';
import type { Params } from '../parameters.ts';

export const context: StageContent = {
  cards: [
    {
      heading: 'Kill the leader',
      say: 'At the end of Workshop 1 everything depended on one queue, on one machine. Here {servers} servers keep the same queue, and one of them leads. A client submits one job after another. Choose a moment and press *Kill the leader*. How long will nobody be in charge? And is any job lost?',
      runs: [{ preset: 'kill-the-leader', label: 'Five servers' }],
    },
    {
      waits: true,
      say: 'Nobody told the others. They just stopped hearing from the leader. The ring around each server is its *election timeout*: how long it waits for news. The server whose timer ends first becomes a *candidate*. It asks the others for their votes, and with more than half of them it leads.',
    },
    {
      waits: true,
      say: 'Look at the number beside the crown. It is the **term**, and each attempt to elect a leader raises it. A server that hears of a newer term knows that it is out of date.',
    },
    {
      waits: true,
      say: 'Now press the old leader and restart it. It follows the new one and copies what it has missed. Nothing that a client was told is lost.',
      notes:
        'Pause before the vote. Ask who will win, and why. Two things decide it: whose timer ends first, and whether its log is up to date. A server doesn’t vote for a candidate if its own last entry has a newer term, or the same term and a higher index ([Raft paper, section 5.4.1](https://raft.github.io/raft.pdf)).',
    },
    {
      id: 'two-copies',
      heading: 'Why two copies are not enough',
      say: 'Take two copies, and break the connection between them. Both are healthy. Should they carry on? Then both may promise the same thing to different people. Should they stop? Then two copies fail more often than one.',
    },
    {
      say: 'The solution is **more than half**. Count something as done only when more than half of the servers have it. However the network splits, at most one side has more than half. And any two majorities share at least one server, which remembers the last decision. Such a majority is called a [quorum](quorums). Reaching agreement like this, although machines fail and messages get lost, is called [consensus](consensus).',
      notes:
        'Let the room find it: draw two boxes and a broken cable, and ask what each box should do. Someone will say “a third one decides”. Good: ask what the third one does, if not vote. Someone will say “the later timestamp wins”. Ask what you tell the client that heard “done”.',
    },
    {
      id: 'safe',
      heading: 'When is a job safe?',
      say: 'The servers agree on **one list of commands, in one order**: the *log*. If all of them carry out the same commands in the same order, they all end up with the same queue. The algorithm here is called **Raft**.',
    },
    {
      say: 'A client submits a job. The leader adds it to the end of its log and sends it to the others. As soon as a majority has it on disk, the entry is **committed**, and the client is told “done”. From then on it must never be lost, whatever crashes. On the stage, an entry is filled when its server knows that it is committed. Before that, it is dashed.',
    },
    {
      id: 'server-states',
      heading: 'Follower, candidate, leader',
      say: 'A running server is always in one of these states. The *States* view shows them as Figure 4 of the [Raft paper](https://raft.github.io/raft.pdf) does, and each circle is a server. Press *Kill the leader*, and follow the server whose ring runs out first. Which arrows does it take?',
      runs: [
        {
          preset: 'kill-the-leader',
          parameters: { preVote: false } satisfies Partial<Params>,
          view: 'states',
          label: 'The servers’ states',
        },
      ],
      notes:
        'This run has no pre-vote, like the paper. With pre-vote the chart has one more state, the pre-candidate. *Down* is not in the paper’s figure: crashed servers wait there. Ask why no arrow leads from follower straight to leader.',
    },
  ],
  deeper: [
    {
      title: 'one machine, the first election, and the words',
      cards: [
        {
          id: 'one-machine',
          say: '**A queue on one machine.** It crashes after {kill-the-leader-scripted.script.crash.atMs}.',
          runs: [
            {
              preset: 'kill-the-leader-scripted',
              parameters: { servers: 1 } satisfies Partial<Params>,
              label: 'A queue on one machine',
            },
          ],
        },
        { say: '**Five servers that start together.** Who will lead?', runs: [{ preset: 'elect' }] },
        {
          say: '**The words**, and what the Raft paper calls them. What carries out the commands is the *state machine*; here it is the queue. Together with the log it is a [replicated state machine](replicated-state-machines).',
          part: 'names',
        },
      ],
    },
  ],
};
