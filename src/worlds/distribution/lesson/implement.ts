import type { StageContent } from '../../../curriculum/lesson.ts';

export const implement: StageContent = {
  cards: [
    {
      id: 'rule',
      exercise: {
        id: 'choose-worker',
        sliders: [
          { say: 'Find one policy and one limit that survive all three days. You can’t change them halfway.' },
          {
            say: '**A slow worker.** *Nobody waits too long, and nobody is turned away.*',
            runs: [{ preset: 'one-slow-worker', label: 'See the slow worker again' }],
          },
          {
            say: '**Videos among the photos.** *Nobody waits too long, and nobody is turned away.*',
            runs: [{ preset: 'every-fourth-a-video', label: 'See the videos again' }],
          },
          {
            say: '**More jobs than capacity.** *Most photos that can be done arrive in time.*',
            runs: [{ preset: 'more-than-they-can-do', label: 'See the rush again' }],
            more: [
              {
                title: 'If you are stuck',
                cards: [
                  {
                    say: 'Start with the third day. Customers wait for {more-than-they-can-do.clientTimeoutMs}, and the workers finish two jobs a second. How long may the queue be? Then check whether your limit turns anyone away on the other two days.',
                  },
                ],
              },
            ],
          },
        ],
      },
    },
    {
      say: 'Work in pairs if you can. One of you types. Before each change the other one says which check will turn green. After each green check, swap.',
      more: [{ title: 'For quick pairs: let them in, or turn them away?', cards: [{ exercise: { id: 'admit' } }] }],
      notes: `The rule: nearly everybody writes the shortest queue, and it is right on the day with the slow worker. Let them watch the other day before they read a hint. The worker that fails every job at once has the shortest queue, so the clever rule gives it the most jobs of all. That is the sentence to hear from the room.

With the sliders these settings work: least busy first with a limit of 5 to 9; one shared queue with 5 to 8; work stealing with 7 to 9. Two random choices works with some seeds. Round robin and random never do. What people often try first: no limit at all, because the first two days are green.

In our C# programs, \`ChooseWorker\` and \`Admit\` make these two choices.

For those who finish early: least busy first takes the next in turn among equals. What happens if fifty dispatchers all choose the first of equals at the same moment?`,
    },
  ],
};
