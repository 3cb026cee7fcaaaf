import { describe, expect, it } from 'vitest';
import { getTextAboutSide } from '#engine/narration/comparison.ts';
import { findMentions } from '#engine/scene/mentions.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

const NAMES = [
  ...['Server 1', 'Server 2', 'Server 4', 'Server 12', 'Client 1', 'Worker 2', 'App 1', 'App 3'],
  ...['Queue', 'Dead-letter queue', 'Load balancer', 'Storage', 'Web app', 'Relay', 'Database'],
  ...['partition 0', 'partition 1', 'partition 2', 'retry topic'],
];
const JOB_IDS = Array.from({ length: 20 }, (_, id) => id);
const streams = getWorld('streams')!;

describe('a sentence mentions', () => {
  it.each([
    { text: 'Server 12 crashes.', names: ['Server 12'] },
    { text: 'Server 1’s reply to client 1 gets lost.', names: ['Server 1', 'Client 1'] },
    { text: 'Servers 1, 2 and 4 and client 1 are cut off.', names: ['Server 1', 'Server 2', 'Server 4', 'Client 1'] },
    { text: 'It asked servers 2 and 4, 12 ms later.', names: ['Server 2', 'Server 4'] },
    { text: 'Server 4 times out, 1 of 2 votes.', names: ['Server 4'] },
    { text: 'Jobs 3 to 5 go to worker 2.', names: ['Worker 2'], jobs: [3, 4, 5] },
    { text: 'Job 3 goes to the dead-letter queue.', names: ['Dead-letter queue'], jobs: [3] },
    { text: 'The queue gives each worker 2 jobs, and the job 3 more tries.', names: ['Queue'] },
    { text: 'The queue of worker 2 grew. Its queue has 4 jobs.', names: ['Worker 2'] },
    { text: 'The load balancer rejects 3 jobs 2 seconds later.', names: ['Load balancer'] },
    { text: 'Storage refuses job 1 (wedding-1.jpg) and cat-12.jpg.', names: ['Storage'], jobs: [1, 12] },
    { text: 'Record 7 is at offset 3 of partition 1.', names: ['partition 1'], jobs: [7] },
    { text: 'It reads partitions 0, 2 and the retry topic.', names: ['partition 0', 'partition 2', 'retry topic'] },
    { text: 'The partition is over. During the partition 2 servers led.' },
    { text: 'Photo 3 reaches the web app 3 times.', names: ['Web app'], jobs: [3] },
    { text: 'App 1 writes to the database, to relay the event later.', names: ['App 1', 'Database'] },
    { text: 'The relay crashes.', names: ['Relay'] },
  ])('only what it names: $text', ({ text, names = [], jobs = [] }) => {
    const { has, hasJob } = findMentions(text, streams);
    expect({ names: NAMES.filter(has), jobs: JOB_IDS.filter(hasJob) }).toEqual({ names, jobs });
  });

  it('a process by its label in the world, where the picture has another name', () => {
    const { findProcess } = findMentions('The producer crashes.', streams);
    expect(findProcess('producer', ['Uploads'])).toBe(0);
    expect(findProcess('broker', ['Broker'])).toBeUndefined();
  });
});

describe('a caption of a comparison', () => {
  const sides = { first: { label: 'Random' }, second: { label: 'Random (two choices)' } };

  it.each([
    { text: 'Worker 1 crashes.', first: ['worker 1'], second: ['worker 1'] },
    { text: 'Worker 1 gets a random job.', first: ['worker 1'], second: ['worker 1'] },
    { text: 'Random: Worker 1 crashes. Job 2 is lost.', first: ['worker 1', 'job 2'], second: [] },
    { text: 'Random (two choices): Worker 1 gets a random job 2.', first: [], second: ['worker 1', 'job 2'] },
    { text: 'Random: Job 1 fails. Random (two choices): Job 2 fails.', first: ['job 1'], second: ['job 2'] },
    {
      text: 'Job 7 goes different ways. Random: to worker 3. Random (two choices): to worker 4.',
      first: ['job 7', 'worker 3'],
      second: ['job 7', 'worker 4'],
    },
  ])('gives each side its part: $text', ({ text, ...expected }) => {
    const getNames = (side: 'first' | 'second') =>
      getTextAboutSide(text, sides, side)
        .toLowerCase()
        .match(/\w+ \d/g) ?? [];
    expect({ first: getNames('first'), second: getNames('second') }).toEqual(expected);
  });
});
