import type { StageContent } from '../../../curriculum/lesson.ts';

export const context: StageContent = {
  cards: [
    {
      heading: 'Where is wedding-1.jpg?',
      say: 'Customers upload {itemCount} photos. {workers} computers, called workers, make a thumbnail (a small preview) of each. About {failureProbability} of the attempts fail: a dropped connection here, a late answer there. How many thumbnails will the customers get?',
      runs: [{ preset: 'naive', label: 'Upload the photos' }],
    },
    {
      waits: true,
      say: 'Did you see `wedding-1.jpg`? It was the very first photo. The attempt failed, and nobody tried again. No alarm went off. The queue was soon empty, the workers were idle, and everything looked healthy. Who is going to tell the couple?',
    },
    {
      waits: true,
      say: 'Press its torn card on the floor, and read its story. Each sentence is a button that takes you to that moment. The worker had deleted the job from the queue before it started on it. So when the attempt failed, the job existed nowhere else.',
      notes:
        'Play first, explain afterwards. Read the story aloud: submitted, delivered, deleted, failed, and then no more sentences. Then ask who at their work would have noticed. Nearly always someone outside complains first. Come back to this in Reflect.',
    },
    { id: 'a-photo', heading: 'What happens to a photo', part: 'photo' },
    {
      say: 'The server that received your photo did not shrink it. It wrote a **job**, “make a thumbnail of this photo”, put it into a **queue** and told you “upload complete”. A moment later a **worker** took the job, fetched the photo, made the thumbnail and saved it.',
    },
    {
      say: 'So several machines stand between your tap and your thumbnail, and they have to agree on one thing: **who does this job, and is it done?** Reaching that agreement is called coordination. It is easy as long as nothing fails.',
    },
    {
      heading: 'Two workers, one job',
      say: 'Two workers are idle. One job arrives. Who gets it?',
      runs: [{ preset: 'two-grab-one' }],
    },
    {
      waits: true,
      say: 'Both of them. Neither did anything wrong: each looked, saw a free job, and took it. The trouble is the gap between *looking* and *taking*. If the outcome depends on who is faster, you have a [race condition](race-conditions).',
    },
    {
      waits: true,
      say: 'A queue can prevent this: after delivering a job, it hides it for a while. That while is the [visibility timeout](visibility-timeouts). If the worker has not deleted the job by then, the queue delivers it to another one. You will need this all day.',
      notes:
        'If someone says “so use a lock”: good. Ask what happens when the worker that holds the lock crashes. That question is Workshop 3.',
    },
  ],
  deeper: [
    {
      title: 'one worker, and a race',
      cards: [
        {
          say: '**One worker is not enough.** A photo arrives every second. One worker needs {processingMs} for the thumbnail, and a little more to fetch the photo and save the result. What happens to the queue?',
          runs: [{ preset: 'one-is-not-enough', label: 'One worker' }],
        },
        {
          say: '**A race that you may not see.** Here are two runs with the same settings. The queue hides a job for {visibilityTimeoutMs}. Only the *seed* differs: a number that decides everything that happens by chance.',
          runs: [
            { preset: 'race', seed: 1, label: 'One seed' },
            { preset: 'race', seed: 5, label: 'Another seed' },
          ],
        },
        {
          say: 'In one run the worker finishes in time. In the other the photo is larger, the time runs out, and the job is done twice. If you test your own code only once, you may get the first run and think that all is well.',
        },
        {
          say: '**For C# developers.** [This page](#/csharp) shows how to write a rule in C#, and which part of the simulation is which interface.',
        },
      ],
    },
  ],
};
