import { formatChecklist } from '#engine/curriculum/checklist.ts';
import type { Check, Detour, Step } from '#engine/curriculum/step.ts';
import { createFixLookup } from '#engine/curriculum/verdict.ts';
import { fixTexts } from '../../explanations/failures/fixTexts.ts';
import type { StreamsPresetId } from '../../library/index.ts';
import { deployWithoutRebalances } from '../choices.ts';

const { getFix } = createFixLookup(fixTexts);

/** A group that keeps up, after its deploy. */
const HEALTHY = { preset: 'static-members', atMs: 22_400 } as const;

const newerProtocol: Detour<StreamsPresetId> = {
  label: 'Kafka’s newer protocol, KIP-848',
  steps: [
    {
      kind: 'read',
      id: 'newer-protocol',
      title: 'Kafka’s newer protocol',
      preset: 'one-more-joins',
      atMs: 9_500,
      say: 'In the classic protocol, shown here, a rebalance waits for every consumer. In the newer one, [KIP-848](https://kafka.apache.org/43/operations/consumer-rebalance-protocol/), the broker assigns the partitions, and reading stops only on the ones that move. Commits, hot keys and the max poll interval work as before.',
      minutes: 1,
      sections: ['newer-protocol'],
    },
    {
      kind: 'read',
      id: 'switch-protocol',
      title: 'Switching to KIP-848',
      ...HEALTHY,
      say: 'The newer protocol has been generally available since Kafka 4.0. A consumer opts in with `group.protocol=consumer`. The session timeout and the heartbeat interval then become broker settings. Kafka plans to retire the classic protocol (KIP-1274).',
      minutes: 1,
      sections: ['newer-protocol'],
      hidesRun: true,
    },
  ],
};

const retention: Detour<StreamsPresetId> = {
  label: 'Retention: a long weekend',
  steps: [
    {
      kind: 'run',
      id: 'retention',
      title: 'A long weekend',
      preset: 'overtaken',
      say: 'A real log doesn’t keep its records forever. Here the [retention period](retention) is {retentionMs}, and all consumers are stopped for longer than that.',
      minutes: 3,
      sections: ['ordinary-days'],
    },
    {
      kind: 'ask',
      id: 'zero-lag',
      title: 'No lag',
      preset: 'overtaken',
      atMs: 20_000,
      question: 'The lag is zero. Has every record been processed?',
      answer:
        'No. If unread records expire, consumers skip to the end of the log by default, which clears the lag. With `auto.offset.reset=earliest` they only skip the expired records, and with `none` you get an error. Alert well before the oldest waiting record expires.',
      misconception: 'No lag means that all is well.',
      minutes: 3,
      sections: ['ordinary-days'],
    },
  ],
};

const furtherReading: Detour<StreamsPresetId> = {
  label: 'The series so far, and what to read',
  steps: [
    {
      kind: 'read',
      id: 'series',
      title: 'You have seen it all before',
      ...HEALTHY,
      say: `- **Workshop 1:** a crash repeats work, so [exactly once](exactly-once) needs the receiver’s help.
- **Workshop 2:** the assignor balances load, by partition.
- **Workshop 3:** heartbeats detect crashes, and generations block a replaced consumer’s commits.
- **Workshop 4:** replication keeps the log itself safe.`,
      minutes: 2,
      sections: ['series'],
      hidesRun: true,
      notes:
        'Ask before you show this: *what did you recognise today from the other workshops?* Replication is not simulated here: the broker is one machine.',
    },
    {
      kind: 'read',
      id: 'kafka-transactions',
      title: 'Kafka’s transactions',
      ...HEALTHY,
      say: 'Kafka’s **transactions** save results and offsets in one step, if the results go to Kafka too. They don’t cover your database or an email.',
      minutes: 1,
      hidesRun: true,
    },
    {
      kind: 'read',
      id: 'not-modelled',
      title: 'What the model leaves out',
      ...HEALTHY,
      say: 'The client libraries of Kinesis and Event Hubs have no coordinator to assign partitions. Instead, their consumers claim partitions with [leases](leases) in a shared store. Also, a simulation can only fail in ways we thought of. [Not modelled](#/limits) lists what else is left out.',
      minutes: 1,
      hidesRun: true,
    },
    {
      kind: 'read',
      id: 'reading',
      title: 'What to read',
      ...HEALTHY,
      say: `- [Consumer Rebalance Protocol](https://kafka.apache.org/43/operations/consumer-rebalance-protocol/), in Kafka’s documentation: what KIP-848 changes, and how to migrate.
- [Designing Data-Intensive Applications](https://dataintensive.net/), by Martin Kleppmann and Chris Riccomini: the chapter on stream processing.
- [Further reading](#/reading) has more.`,
      minutes: 1,
      hidesRun: true,
    },
  ],
};

const rollingDeploy: Detour<StreamsPresetId> = {
  label: 'A rolling deploy',
  steps: [
    {
      kind: 'run',
      id: 'deploy',
      title: 'A deploy',
      preset: 'rolling-deploy',
      say: 'It doesn’t take a crash to disturb a group. In a rolling deploy, each consumer stops cleanly and comes back, one after another. Watch the group’s generation number, which rises with each rebalance.',
      minutes: 2.5,
      sections: ['ordinary-days'],
    },
    {
      kind: 'fix',
      id: 'static-members',
      title: 'A calm deploy',
      preset: 'static-members',
      minutes: 3,
      sections: ['ordinary-days'],
      notes:
        'The id must be unique in the group, and survive a restart. A pod’s name survives in a StatefulSet, but not in a Deployment.',
      choice: deployWithoutRebalances,
      more: [newerProtocol],
    },
  ],
};

const checklist: readonly Check[] = [
  {
    of: ['crash', 'commit-first', 'which-offset', 'dotnet'],
    text: '**At-least-once:** do you commit only after processing?',
    whereToLook:
      'Look for `enable.auto.commit`, and for the line that stores or commits the offset. It must come after the work.',
  },
  {
    of: ['idempotent-consumer'],
    text: '**Idempotent consumer:** can you safely repeat a record?',
    whereToLook: 'Look for a stable id that is saved in the same transaction as the record’s effect.',
  },
  {
    of: ['hot-key'],
    text: '**Hot partition:** do you monitor lag for each partition?',
    whereToLook:
      'Look for the query behind your lag alert. A sum or an average can hide one partition that falls behind.',
  },
  {
    of: ['poison-message'],
    text: '**Poison message:** does your consumer ever give up on a record?',
    whereToLook:
      'Look for a limit on the attempts in your error handler, and for the topic that gets the failed record.',
  },
  {
    of: ['zombie'],
    text: '**Fencing:** would your database reject a zombie’s write?',
    whereToLook:
      'Look for an offset or a version in the write’s own condition. Kafka only rejects a replaced consumer’s commit.',
  },
  {
    of: ['rebalance-loop'],
    text: '**Rebalance loop:** can your slowest batch miss the next poll?',
    whereToLook:
      'Look for `max.poll.interval.ms`, and compare it with the batch size times your slowest record’s duration.',
  },
];

export const reflect: readonly Step<StreamsPresetId>[] = [
  {
    kind: 'read',
    id: 'recap',
    title: 'Check these on Monday',
    ...HEALTHY,
    hidesRun: true,
    part: 'takeaways',
    checks: checklist,
    moreFixes: [
      // A .NET consumer has no batch to shrink.
      { ...getFix('longer-poll-interval'), of: ['rebalance-loop'] },
      // The zombie's verdict names it, but only an optional step plays it.
      { ...getFix('offset-with-result'), of: ['zombie'] },
    ],
    say: formatChecklist(checklist),
    minutes: 2.5,
    notes:
      'Everyone names the check that they will do first. With five minutes to spare, press *Tools* and open “A rolling deploy”.',
    mentions: checklist,
    more: [rollingDeploy, retention, furtherReading],
  },
];
