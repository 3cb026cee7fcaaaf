import type { StageContent } from '../../../curriculum/lesson.ts';

export const context: StageContent = {
  cards: [
    {
      heading: 'Who gets the next job?',
      say: 'Photos and videos arrive, about one a second. Pick one of your {workers} workers for each of them.',
      runs: [{ preset: 'be-the-dispatcher' }],
    },
    { waits: 'After the round', question: 1 },
    {
      waits: 'After the round',
      say: 'Play round two, in which all cards look alike. Is your score as good?',
      notes:
        'Let everyone play once before you explain anything. Then name on the picture who is who: the **dispatcher** accepts every job and picks a worker, each **worker** has its own queue, and the rule that picks is the **policy**.',
    },
    {
      id: 'all-day',
      heading: 'You ask for this all day',
      say: 'When you open a web page, a load balancer picks one of many servers for you. When you upload a video, a service picks the computer that converts it. When a team deploys its software, Kubernetes picks a machine. Someone always has to decide what you have just decided again and again.',
    },
    {
      id: 'fair',
      heading: 'Let’s be fair',
      say: 'The rule that picks a worker is called a **policy**, and the one that follows it is the **dispatcher**. The simplest policy is **round robin**: the workers take turns. Everyone gets the same number of jobs. NGINX, Envoy and the Application Load Balancer of AWS all do this unless you tell them otherwise.',
    },
    { say: 'It is easy to explain, it needs no information, and it sounds fair. Next, we give it one slow worker.' },
  ],
  deeper: [{ title: 'the words, and the names in C#', cards: [{ part: 'names' }] }],
};
