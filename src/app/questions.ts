/** A question on the front page, and the preset that answers it. */
export type FrontQuestion = { readonly preset: string; readonly text: string };

/** The front page's questions, grouped by topic in the order of the workshops. */
export const frontQuestions: readonly { readonly title: string; readonly questions: readonly FrontQuestion[] }[] = [
  {
    title: 'Where did my job go?',
    questions: [
      { preset: 'naive', text: 'Where is wedding-1.jpg?' },
      { preset: 'worker-dies', text: 'A worker crashes with a job. Who notices?' },
      { preset: 'poison', text: 'One file is broken. What happens to the next one?' },
    ],
  },
  {
    title: 'Why was it done twice?',
    questions: [
      { preset: 'visibility-too-short', text: 'Why was this job done twice?' },
      { preset: 'two-grab-one', text: 'Two workers are free. Who gets the job?' },
      { preset: 'at-most-once', text: 'Three messages get lost. How many jobs get done?' },
    ],
  },
  {
    title: 'Why is everything slow?',
    questions: [
      { preset: 'retry-at-once', text: 'The photo store is down. Do five retries help?' },
      { preset: 'one-slow-worker', text: 'One worker is slow. Who waits for it?' },
      { preset: 'broken-worker', text: 'Why does the broken worker get the most jobs?' },
    ],
  },
  {
    title: 'Who is in charge?',
    questions: [
      { preset: 'naive-heartbeat', text: 'Three healthy servers. Why are there two leaders?' },
      { preset: 'paused-zombie', text: 'The leader was only paused. What does it do when it wakes up?' },
      { preset: 'kill-the-leader', text: 'Kill the leader. How long is nobody in charge?' },
    ],
  },
  {
    title: 'Can I trust the answer?',
    questions: [
      { preset: 'partition-3-2', text: 'The network is split. Are two leaders a bug?' },
      { preset: 'stale-read', text: 'Can a read be wrong?' },
      { preset: 'chaos-raft', text: 'Can you break it?' },
    ],
  },
  {
    title: 'Real outages',
    questions: [
      { preset: 'github-2018', text: 'GitHub 2018: 43 seconds apart. Who writes?' },
      { preset: 'github-2018-webhooks', text: 'GitHub 2018: where are 200,000 webhooks?' },
      { preset: 'aws-2015', text: 'AWS 2015: the network is back. Why isn’t the service?' },
      { preset: 'aws-2025', text: 'AWS 2025: can an old plan replace a new one?' },
      { preset: 'cloudflare-2020', text: 'Cloudflare 2020: one link fails. Who notices?' },
      { preset: 'gmail-2009', text: 'Gmail 2009: some servers are busy. Why do all fail?' },
      { preset: 'square-2017', text: 'Square 2017: the store is slow. Do 50 attempts help?' },
      { preset: 'twilio-2013', text: 'Twilio 2013: why is a card charged again and again?' },
      { preset: 'on-call-github-2018', text: 'You are on call. Can you stop an outage?' },
    ],
  },
];
