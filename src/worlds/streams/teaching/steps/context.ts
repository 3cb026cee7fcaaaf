import type { Step } from '#engine/curriculum/step.ts';
import type { StreamsPresetId } from '../../library/index.ts';

/** Several records are in the log, and the offsets have not been reset yet. */
const FILLED_LOG = { preset: 'replay', atMs: 5_300 } as const;

export const context: readonly Step<StreamsPresetId>[] = [
  {
    kind: 'run',
    id: 'log',
    // It ends before a record is processed, because the bet asks what becomes of those.
    preview: { opensAtMs: 2_500, untilMs: 6_000, speed: 0.5, parameters: { processingMs: 6_000 } },
    title: 'Photos in a log',
    preset: 'replay',
    opensAtMs: 2_500,
    say: 'Each uploaded photo becomes a **record** in a Kafka **topic**, a [log](partitioned-logs) that’s split into **partitions** (the rows here). **Consumers** process the records and save them to an album. Each row’s marker, the **committed offset**, shows their progress.',
    minutes: 4,
    sections: ['replay'],
    notes:
      'Ask: *who uses Kafka, Kinesis or Event Hubs?* Any of them will do, because they share these ideas. The log is empty at first. Pause when a few records are there, and point at a partition, its marker and its consumer.',
    more: [
      {
        label: 'Why keep processed records?',
        steps: [
          {
            kind: 'ask',
            id: 'why-keep',
            title: 'Why keep processed records?',
            ...FILLED_LOG,
            question: 'A record has been processed. Why would anyone keep it in the log?',
            answer:
              'You might need to reprocess it after a bug or fill a new search index, or another consumer group might read it with its own offsets. But could your consumer cope with replaying last week’s records, or would it resend every email?',
            misconception: 'Kafka is a faster queue.',
            minutes: 3,
            sections: ['replay'],
          },
        ],
      },
    ],
  },
  {
    kind: 'read',
    id: 'three-words',
    title: 'Offset, lag, owner',
    ...FILLED_LOG,
    say: `- An [offset](offsets) is a record’s position in its partition. The **committed offset** says where to resume reading.
- The [lag](consumer-lag) counts all records from there on, even processed ones.
- In a [consumer group](consumer-groups), each partition is read by one consumer, its **owner**. Their colours match.`,
    minutes: 3,
    sections: ['three-words'],
    notes:
      'The number on a photo is its id, not its offset: offsets count from 0 in each partition. To **commit** is to move the marker. The group remembers just one number for each partition. That is cheap, and it is all that a new owner knows. Say that this is Kafka’s classic protocol, and ask who writes C#: the Implement stage has a run for them.',
    mentions: [{ of: ['dotnet'], text: ', and ask who writes C#: the Implement stage has a run for them' }],
    more: [
      {
        label: 'The same in Kinesis and Event Hubs',
        steps: [
          {
            kind: 'read',
            id: 'which-kafka',
            title: 'Which system is this?',
            ...FILLED_LOG,
            say: 'The simulation follows Kafka’s Java client and its **classic** group protocol, but with much shorter timings. Amazon Kinesis and Azure Event Hubs use the same ideas under other names: a partition may be called a *shard*, and a commit a *checkpoint*.',
            minutes: 1,
            sections: ['which-kafka'],
            notes:
              'If someone asks about Kafka’s newer protocol (KIP-848): it changes how partitions move between consumers. Offsets, commits and the max poll interval stay as they are here. An optional step about it follows “A rolling deploy”, at the recap.',
            mentions: [{ of: ['recap'], text: 'An optional step about it follows “A rolling deploy”, at the recap.' }],
          },
          {
            kind: 'read',
            id: 'other-names',
            title: 'Kinesis and Event Hubs',
            ...FILLED_LOG,
            say: 'Event Hubs also has a Kafka endpoint, so Kafka clients can connect to it. If yours does, use Kafka’s terms.',
            part: 'names',
            minutes: 2,
            sections: ['which-kafka'],
          },
        ],
      },
    ],
  },
];
