import type { StageContent } from '../../../curriculum/lesson.ts';

export const reflect: StageContent = {
  cards: [
    {
      id: 'policies',
      heading: 'Five days, no winner',
      say: 'Every policy, on every day of this workshop. The runs are made here, while you read.',
    },
    { part: 'policies' },
    {
      say: 'Each policy assumes something. Round robin assumes that all workers and all jobs are equal. Least busy first assumes that a worker with little to do is a good worker. A queue without a limit assumes that people wait for ever.',
    },
    {
      id: 'this-week',
      heading: 'One thing for this week',
      guessAgain: { id: 'your-limit', ask: 'Does anyone wait longer than they want to?' },
    },
    {
      say: 'Pick a load balancer or a queue at work. Look up two settings: its policy, and its limit. The page [In the cloud](#/cloud) has the defaults of the large providers.',
    },
    { guess: { id: 'what-they-assume', ask: 'What do your two settings assume, and is that true for you?' } },
    {
      say: 'Then copy the link of the run that you want to keep. It replays exactly what you saw, including what you did.',
      notes:
        'Three people read theirs aloud. Most will find round robin and no limit, because nobody ever chose. That alone is worth the workshop.',
    },
  ],
  deeper: [
    {
      title: 'what is still open, and what to read',
      cards: [
        {
          say: `- The dispatcher is one machine. If it crashes, nobody shares the work. That is Workshop 3, with [leader election](leader-election).
- How many workers should there be? See [auto-scaling](auto-scaling).
- This is a simulation, and only what we thought of can go wrong in it. The page [Not modelled](#/limits) lists the rest.`,
        },
        {
          say: `**To read:**

- [The Power of Two Choices in Randomized Load Balancing](https://www.eecs.harvard.edu/~michaelm/postscripts/mythesis.pdf), Michael Mitzenmacher: why looking at two workers is nearly as good as looking at all.
- [Addressing Cascading Failures](https://sre.google/sre-book/addressing-cascading-failures/), in Google’s “Site Reliability Engineering”: limits, queues and overload in practice.
- The page [Further reading](#/reading) has more, with the reason for each.`,
        },
      ],
    },
  ],
};
