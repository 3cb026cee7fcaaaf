import { comparePolicies, distributionScenario, SETTLED_MS } from './define.ts';

const EVERY_FOURTH_JOB = { processingMs: 800, bigJobEvery: 4, bigJobFactor: 5 };
/** Round robin's longest wait when the goal's run ends. The comparison follows that goal, and stops at the same number. */
const LONGEST_WAIT_MS = 14_000;

export const everyFourthAVideo = distributionScenario('every-fourth-a-video', {
  title: 'Videos among the photos',
  watch: 'Watch worker 4 and its neighbours.',
  parameters: EVERY_FOURTH_JOB,
  compare: comparePolicies('roundRobin', 'workStealing'),
  actions: ['jobs', 'add-worker', 'slow-worker'],
  shownWhen: { figure: 'longestWaitMs', min: LONGEST_WAIT_MS },
  question: 'There are four workers. Every fourth job is a video. Does round robin balance the load?',
  answers: [
    {
      text: 'No: one worker gets all the videos.',
      right: true,
      because: 'Each worker gets the same number of jobs, but every video happens to arrive on the same worker’s turn.',
    },
    { text: 'Yes: each worker gets the same number of jobs.' },
    { text: 'Not at first, but it evens out after a while.' },
  ],
  expects: [
    { side: 'first', figure: 'longestWaitMs', atMs: SETTLED_MS, min: 6_500 },
    { figure: 'longestWaitMs', atMs: SETTLED_MS, firstOverSecond: 1.5 },
    { side: 'second', figure: 'steals', atMs: SETTLED_MS, min: 5 },
  ],
});

/** The solution of a goal, which chooses how often a video comes before the run begins. */
export const videoRhythm = distributionScenario('video-rhythm', {
  title: 'Photos and videos',
  watch: 'Watch which worker gets each video.',
  parameters: EVERY_FOURTH_JOB,
  opensAtMs: 0,
  untilMs: 30_000,
  speed: 3,
  question: 'Four workers take turns, and every fourth job is a video. Who gets the videos?',
  answers: [
    { text: 'Each worker gets one in turn.' },
    {
      text: 'Always the same worker.',
      right: true,
      because: 'With four workers, every fourth job arrives on the same worker’s turn.',
    },
    { text: 'The worker with the shortest queue.' },
  ],
  expects: [{ figure: 'longestWaitMs', atMs: 30_000, min: LONGEST_WAIT_MS, max: LONGEST_WAIT_MS }],
});
