import type { Detour, RunStep, Step } from '#engine/curriculum/step.ts';
import type { LeaderElectionPresetId } from '../../library/index.ts';
import { refuseStaleWrites } from '../choices.ts';
import { landAStaleWrite } from '../goals.ts';
import { checkIsEnough, twoCrowns } from './questions.ts';

const checkFirst: RunStep<LeaderElectionPresetId> = {
  kind: 'run',
  id: 'check-first',
  title: 'Check, then write',
  preset: 'check-before-write',
  minutes: 2.5,
  sections: ['check-before-write'],
  say: 'This leader asks the lock service before each write. Soon it freezes. Watch storage when the leader wakes up.',
  notes:
    'The lease can end between the check and the write. This race is known as time of check to time of use (TOCTOU).',
};

const fencingGap: Detour<LeaderElectionPresetId> = {
  label: 'What if the old leader writes first?',
  isInVerdict: true,
  steps: [
    {
      kind: 'run',
      id: 'old-leader-first',
      title: 'The old leader writes first',
      preset: 'old-leader-first',
      minutes: 2.5,
      sections: ['old-leader-first'],
      say: 'Storage checks fencing tokens, and the leader freezes again. This time it wakes up just after it’s been replaced, before the new leader has written anything.\n\nWatch the highest token in storage.',
      notes:
        'Ask what storage knew when the old write arrived: only the old token. Fencing has kept its promise, because no write was accepted after a newer leader’s. The job is still done twice, so jobs should be idempotent too.',
    },
    {
      kind: 'fix',
      id: 'check-revisions',
      title: 'Storage checks revisions',
      preset: 'old-leader-first-revision',
      minutes: 2,
      sections: ['old-leader-first'],
      notes:
        'This is the setting *Storage checks revisions*. Ask where their own lease is kept. If it’s in the same database as the data, one transaction can check the lease and write.',
    },
  ],
};

const badDayFenced: Step<LeaderElectionPresetId> = {
  kind: 'run',
  id: 'bad-day-fenced',
  title: 'A really bad day',
  preset: 'fencing-on-chaos',
  minutes: 3,
  sections: ['fencing-off-chaos'],
  say: 'Now crashes, freezes, slow clocks and network partitions all strike at random. The leaders follow the lease rules, and storage checks fencing tokens.\n\nWatch which writes storage accepts.',
  more: [
    {
      label: 'The same day without fencing',
      steps: [
        {
          kind: 'run',
          id: 'bad-day',
          title: 'A bad day without fencing',
          preset: 'fencing-off-chaos',
          minutes: 2,
          sections: ['fencing-off-chaos'],
          say: `Crashes, freezes, slow clocks and network partitions come at random. The leaders follow the lease rules, but storage doesn’t check fencing tokens.

Watch which writes storage accepts.`,
          notes:
            'We searched for a seed on which this goes wrong. Try another seed in *Details › What if*, and another: most days are good. That is why it takes so long until someone notices.',
        },
      ],
    },
  ],
  notes:
    '“A new leader comes soon” is *liveness*: it depends on settings and on luck. “No write is accepted after a newer leader’s” is *safety*: with fencing it holds whatever the timing. It says nothing about a replaced leader that writes first, so a job can still be assigned twice. You want the lease, so that there is rarely anything to refuse, and fencing for when there is.',
};

/** For a plan without the time for *Isolated*. The main path has this level in `last-level`. */
const addToken: Step<LeaderElectionPresetId> = {
  kind: 'program',
  id: 'add-token',
  title: 'Your own leader freezes',
  preset: 'kill-the-coordinator',
  program: 'coordinator',
  task: 'build',
  levels: ['frozen'],
  minutes: 6,
  needs: ['build'],
  notes:
    'Pairs keep their code, and first watch its leader freeze. Ask which line does the damage: the write, which storage accepts from anyone. The fix is to pass `lease.token` with it.\n\nWith a token but no deadline, *Isolated* still breaks the code, and quick pairs can play that level. Ask why the token doesn’t help there: the old leader writes before the new one has, so storage hasn’t seen a higher token yet. A leader also has to step down before its lease ends.',
  ifRunningLate: 'Add the token together on the screen.',
  sections: [],
};

export const test: readonly Step<LeaderElectionPresetId>[] = [
  {
    kind: 'run',
    id: 'pause',
    title: 'Clocks and network are fine',
    preset: 'paused-zombie',
    minutes: 5,
    sections: ['paused-zombie'],
    say: 'This leader steps down when it sees that its deadline has passed. Every second, it takes a job, spends {prepareMs} preparing a write and sends it.',
    goal: landAStaleWrite,
    notes:
      'This step and the next matter most: the deadline that they have just written doesn’t prevent this. After the verdict, name real freezes: garbage collection, a moved virtual machine, a throttled container. Then collect fixes from the room and write them all down: check first, shorter leases, better garbage collection. Ask for each: “When would the freeze have to come to defeat it?” Between the leader’s last check and its write.',
    mentions: [
      {
        of: ['lease', 'slow-clock', 'build-deadline'],
        text: 'its deadline has passed',
        otherwise: 'its [lease](leases) is running out',
      },
      { of: ['fencing'], text: 'This step and the next matter most', otherwise: 'This step matters most' },
      {
        of: ['build-deadline'],
        text: 'the deadline that they have just written',
        otherwise: 'stepping down at a deadline',
      },
    ],
  },
  {
    kind: 'fix',
    id: 'fencing',
    title: 'A zombie’s write',
    preset: 'paused-zombie-fenced',
    minutes: 6,
    sections: ['paused-zombie-fenced'],
    notes:
      'Nearly everyone wants to check first, but that leaves a race, known as time of check to time of use (TOCTOU). The sentence to leave in the room: **the lock service can’t protect storage. Storage can.** For a moment two coordinators still act as leader. That does no harm here, because the new leader wrote first. For the other order, open “What if the old leader writes first?”. The classic text is [How to do distributed locking](https://martin.kleppmann.com/2016/02/08/how-to-do-distributed-locking.html), by Martin Kleppmann.',
    choice: refuseStaleWrites,
    replaces: [checkFirst],
    more: [
      fencingGap,
      { label: 'Add the token to your coordinator', isPlanOnly: true, steps: [addToken] },
      {
        label: 'A look inside, and a really bad day',
        steps: [
          {
            kind: 'run',
            id: 'coordinator-states',
            title: 'Inside a coordinator',
            preset: 'paused-zombie-fenced',
            view: 'states',
            skipsBet: true,
            minutes: 2,
            sections: ['coordinator-states'],
            say: `Watch a leader freeze in the *State machine* view. Each box is a state, and each circle is a coordinator. Messages and timers move a coordinator between states, unless it’s frozen.

Count the circles in the *Leader* box.`,
            after:
              'Two coordinators were in the *Leader* state at the same time. A state is only what a process believes about itself, which is why storage has to check each write.',
            notes:
              'The run stops by itself while two coordinators are in the state *Leader*. Play on, and read aloud the arrow by which the old leader leaves.',
          },
          {
            kind: 'run',
            id: 'no-step-down',
            title: 'A leader that carries on',
            preset: 'two-leaders',
            minutes: 2,
            sections: ['two-leaders'],
            say: `This leader ignores its renew deadline, and storage checks nothing. Soon the leader is cut off from the lock service and the standbys, but it can still reach storage and the waiting jobs.

Watch for a second crown, and watch storage.`,
          },
          twoCrowns,
          checkIsEnough,
          badDayFenced,
        ],
      },
    ],
  },
  {
    kind: 'program',
    id: 'last-level',
    title: 'Test your coordinator',
    preset: 'kill-the-coordinator',
    program: 'coordinator',
    task: 'build',
    levels: ['frozen', 'bad-day'],
    minutes: 7,
    notes:
      '*Frozen*, 2 minutes: pass `lease.token` with the write.\n\n*Bad day*, 5 minutes: only the old leader survives, so it must become a candidate again. After a `return`, its timer keeps it alive without working. Throwing is the shortest fix, because the process restarts with nothing left over.',
    ifRunningLate: 'Leave *Bad day* as homework.',
    sections: [],
  },
  {
    kind: 'program',
    id: 'break-it',
    title: 'Break your coordinator',
    preset: 'kill-the-coordinator',
    program: 'coordinator',
    task: 'break',
    tool: 'freeze',
    levels: ['free-play'],
    minutes: 3,
    say: 'Freeze the leader. Once another coordinator is assigning jobs, press the frozen leader to wake it, and watch what it does. Then switch to *Kill* and kill the lock service. Are jobs assigned twice, or not at all?',
    notes:
      'Pairs swap laptops. With our solution, the frozen leader wakes up and assigns nothing twice. Without the lock service, the leader stops at its deadline, and nobody can take over: jobs wait, but none is assigned twice. To survive a crash, a lock service needs a quorum itself.',
    ifRunningLate: 'Try one fault, on the screen only.',
    sections: [],
  },
];
