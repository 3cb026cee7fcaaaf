import type { StageContent } from '../../../curriculum/lesson.ts';

export const implement: StageContent = {
  cards: [
    {
      id: 'rule',
      exercise: {
        id: 'after-failure',
        sliders: [
          { say: 'Find one set of settings that works in both situations. You can’t change it halfway.' },
          {
            say: '**The outage.** The photo store is down for {retry-at-once.script.outage..recover}. *No job may be lost, and all must be done.*',
          },
          {
            say: '**The broken file.** Job {poison.poisonItems} can never succeed. *It must end in the [dead-letter queue](dead-letter-queues), with its reason, and all other jobs must be done.*',
          },
          {
            say: `You decide four things:

- **Retries.** Does the same worker try again at once, or does the job go back to the queue and wait?
- **Attempts.** How many does each job get?
- **Delays.** How long is the first wait, how fast do the waits grow, where do they stop growing, and how random are they? See [backoff](exponential-backoff) and [jitter](jitter).
- **Dead letters.** After how many deliveries does a job go to the dead-letter queue?`,
            more: [
              {
                title: 'If you are stuck',
                cards: [
                  {
                    say: '**The attempts must outlast the outage.** Look at the sum of your waits, below the settings. If it is shorter than the outage, the last attempt can still fail. With jitter the waits are shorter on average, so allow one or two attempts more.',
                  },
                  {
                    say: 'Now think of the broken file. It uses up every attempt that you allow, and each one takes a worker’s time. No setting is best in both situations, but one can be good enough for both.',
                  },
                  {
                    say: 'You could send every job that meets the outage to the dead-letter queue. Then none is lost, but none is done either, and someone has to send them all back by hand. The dead-letter queue is for jobs that a person must look at.',
                  },
                  {
                    say: 'Careful: the limit counts *deliveries*, not failures. If it is lower than your number of attempts, a job goes to the dead letters before all its attempts are used.',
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
      more: [
        { title: 'For quick pairs: has this one been saved already?', cards: [{ exercise: { id: 'on-result' } }] },
      ],
      notes: `The first success takes one word: \`retryAfter(2000)\` in the place of \`retryNow()\`. Then all jobs come back together, which is the next lesson. The way to all three checks: wait longer each time, make the wait random, allow more attempts.

What people often try first. *50 attempts at once*: survives nothing, and tries the broken file for ever. *No end*: survives the outage, but the broken file never leaves. *Five attempts with random waits up to four seconds*: green in all three runs, and breaks in some of the hundred in the next stage. Let that pair find out there.

With the sliders these settings work: backoff from a base of about half a second, doubled each time, with a cap above the length of the outage; one or two attempts more than in the scenario *Retry with backoff*; full jitter; and as many deliveries as attempts.`,
    },
    {
      id: 'designed',
      heading: 'What you have just designed',
      say: 'This is called a retry policy. In your own code, too, keep it in *one* place: a small function that is asked after each failure, and says whether to try again, and when. Where is it in your system? If it is in several places, the attempts multiply.',
    },
  ],
};
