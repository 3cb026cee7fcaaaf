import type { RunStep, Step } from '#engine/curriculum/step.ts';
import type { SharedStatePresetId } from '../../library/index.ts';
import { loseALike } from '../goals.ts';

const twoLikes: RunStep<SharedStatePresetId> = {
  kind: 'run',
  id: 'two-likes',
  title: 'Two simultaneous likes',
  preset: 'lose-a-like-scripted',
  say: 'When the result depends on the order of the steps, you have a [race condition](race-conditions). Now the apps run by themselves, without the version check. An update **locks** its row until the commit. Watch the second update.',
  minutes: 3,
  sections: ['two-likes'],
  notes: 'Pause while app 2 waits, and ask: *there is a lock, so why doesn’t it help?* The read came before it.',
  ifRunningLate: 'Take the bet by a show of hands.',
};

const isolation: Step<SharedStatePresetId> = {
  kind: 'run',
  id: 'isolation',
  title: 'A stricter isolation level',
  preset: 'repeatable-read',
  say: 'So far, each statement has seen the latest commits. That’s **read committed**, PostgreSQL’s default isolation level. With **repeatable read**, a whole transaction sees one snapshot of the data. Two apps now each add a like at that level, without a version check.',
  minutes: 3,
  more: [
    {
      label: 'And with replicas?',
      steps: [
        {
          kind: 'read',
          id: 'replicas',
          title: 'And with replicas?',
          preset: 'repeatable-read',
          atMs: 6_000,
          say: 'This database runs on one machine. A copy on another machine, a **replica**, can lag behind, so reading from it may miss even a committed row. To avoid that, read from the original, the primary. Other workshops show [a stale read](#/play?s=stale-read), and [a failover that leaves writes behind](#/play?s=github-2018).',
          minutes: 2,
          hidesRun: true,
          notes:
            'Leave the two runs for later. In PostgreSQL, even a synchronous replica has by default only stored a confirmed commit, and may not show it yet.',
        },
      ],
    },
  ],
  notes:
    'Ask: *does your code retry a failed transaction?* It has to, from the first read on. At this level, even the atomic update can fail. This is PostgreSQL’s behaviour: check what the level means in your own database. Serializable is not simulated.',
};

export const context: readonly Step<SharedStatePresetId>[] = [
  {
    kind: 'run',
    id: 'lose-a-like',
    title: 'Two apps, one counter',
    preset: 'lose-a-like',
    say: 'Two people like a photo at the same time. Each **app** adds one like in a **transaction**: it reads the counter’s **row** from the database, writes the new count and commits. You choose which app runs its next line.',
    minutes: 4.5,
    sections: ['by-hand'],
    goal: loseALike,
    notes:
      'Ask: *who runs more than one instance against one database?* Even one instance has this race, if it serves two requests at the same time. Everyone tries it on their own phone. In the solution, the primary button steps the apps in turn. Stop after the second read, and ask: *what will each app write?* The same number, because both have read the same count.',
  },
  {
    kind: 'fix',
    id: 'version-check',
    title: 'A version column',
    preset: 'version-check',
    minutes: 3.5,
    sections: ['by-hand'],
    notes:
      'Use the order that lost the like, then let people try their own with “On my own”. Point at the update that matches no row. That isn’t an error, so code that ignores the row count still loses the like.',
    more: [{ label: 'Or raise the isolation level', steps: [isolation] }],
  },
  {
    kind: 'run',
    id: 'atomic-update',
    title: 'The database adds one',
    preset: 'atomic-update',
    minutes: 3,
    sections: ['two-likes'],
    replaces: [twoLikes],
    say: 'When the result depends on the order of the steps, you have a [race condition](race-conditions). Instead of reading first, the apps now let the database add the like. Watch the second update.',
    notes:
      'Ask: *the first run had a row lock too, so why didn’t it help?* The read came before it. An update locks its row until the commit. Prefer this for counters and stock. Use a version when your code or a person decides the new value, as in an edit form.',
    ifRunningLate: 'Take the bet by a show of hands.',
    mentions: [
      {
        of: ['lose-a-like'],
        text: 'the apps now let the database add the like',
        otherwise: 'two apps each let the database add a like',
      },
      {
        of: ['lose-a-like'],
        text: 'Ask: *the first run had a row lock too, so why didn’t it help?* The read came before it.',
      },
    ],
  },
];
